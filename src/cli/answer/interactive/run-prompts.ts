/** The interactive session. It keeps no state of its own: each decision is saved at once, and the next run starts from the file. */
import type { Answer } from '../../../../checklist/index.ts';
import { idForTitle } from '../../../answers/index.ts';
import { InputError } from '../../../base/input-error.ts';
import type { Terminal } from '../../io.ts';
import { openEntries, type OpenEntry } from '../open-entries.ts';
import { countOf, describeOutcome } from '../output.ts';
import type { Recorder } from '../recorder.ts';
import { ANSWER_CHOICES, choicesFor, promptFor, type Decision } from './decisions.ts';
import { Dialog, Quit } from './dialog.ts';
import { Forms, type Fields } from './forms.ts';
import { showEntry, showMoreCode } from './show-entry.ts';

interface Part {
  readonly title: string;
  readonly kinds: readonly OpenEntry['kind'][];
}

const PARTS: readonly Part[] = [
  { title: 'Drafts and entries to recheck', kinds: ['draft', 'stale', 'invalid'] },
  { title: 'Hotspots', kinds: ['hotspot'] },
  { title: 'Risks to assign or dismiss', kinds: ['risk'] },
  { title: 'Checklist items', kinds: ['item'] },
];

type Next = 'continue' | 'menu';

/** `flags` holds `--by` and `--proposed`. */
export async function runPrompts(recorder: Recorder, flags: Fields, terminal: Terminal, columns: number | undefined): Promise<void> {
  // The analysis prints its progress and warnings before the first prompt is drawn.
  await recorder.review();
  const dialog = new Dialog(terminal, columns);
  dialog.open('Each answer is saved at once. Ctrl-C quits.');
  try {
    const by = flags.by ?? recorder.author() ?? (await dialog.text('Your name or team'));
    recorder.signAs(by);
    dialog.say('message', [`${flags.proposed ? 'Drafting' : 'Answering'} as ${by}.`]);
    await new Walkthrough(recorder, dialog, flags.proposed === true).menu();
  } catch (error) {
    if (!(error instanceof Quit)) throw error;
  }
  dialog.close('`fallacies review` shows the result, and `fallacies answer` resumes.');
}

class Walkthrough {
  readonly #recorder: Recorder;
  readonly #dialog: Dialog;
  readonly #forms: Forms;
  readonly #proposed: boolean;

  constructor(recorder: Recorder, dialog: Dialog, proposed: boolean) {
    this.#recorder = recorder;
    this.#dialog = dialog;
    this.#forms = new Forms(dialog, recorder);
    this.#proposed = proposed;
  }

  async menu(): Promise<void> {
    for (;;) {
      const open = openEntries(await this.#recorder.review());
      const parts = PARTS.filter((part) => entriesOf(part, open).length > 0);
      const choice = await this.#dialog.choose(open.length > 0 ? 'What next?' : 'Nothing is open.', [
        ...(parts.length > 1 ? [{ value: 'all', label: `Everything that is open (${open.length})` }] : []),
        ...parts.map((part) => ({ value: part.title, label: `${part.title} (${countOf(entriesOf(part, open))})` })),
        { value: 'add', label: 'Add a risk that you found' },
        { value: 'quit', label: 'Quit' },
      ]);
      if (choice === 'quit') return;
      if (choice === 'add') await this.#addRisk();
      else await this.#walkParts(PARTS.filter(({ title }) => choice === 'all' || choice === title));
    }
  }

  /** Each part is listed when it starts, since answers to hotspots can settle items. */
  async #walkParts(parts: readonly Part[]): Promise<void> {
    for (const part of parts) {
      const entries = entriesOf(part, openEntries(await this.#recorder.review()));
      if ((await this.#walk(entries)) === 'menu') return;
    }
  }

  async #walk(entries: readonly OpenEntry[]): Promise<Next> {
    for (const [index, entry] of entries.entries()) {
      showEntry(entry, `${index + 1} of ${entries.length}`, this.#dialog, this.#recorder.code);
      if ((await this.#ask(entry)) === 'menu') return 'menu';
    }
    return 'continue';
  }

  /** Asks again after a decision that was refused. */
  async #ask(entry: OpenEntry): Promise<Next> {
    for (;;) {
      const decision = await this.#dialog.choose(promptFor(entry), choicesFor(entry));
      if (decision === 'quit') throw new Quit();
      if (decision === 'menu') return 'menu';
      if (decision === 'split') return this.#walk(oneByOne(entry));
      if (decision === 'code') showMoreCode(entry, this.#dialog, this.#recorder.code);
      else if (decision === 'skip' || (await this.#decide(entry, decision))) return 'continue';
    }
  }

  async #decide(entry: OpenEntry, decision: Exclude<Decision, 'quit' | 'menu' | 'split' | 'code' | 'skip'>): Promise<boolean> {
    switch (decision) {
      case 'confirm':
        return this.#save(entry.ids, { confirm: true });
      case 'relocate':
        return this.#save(entry.ids, { confirm: true, ...(await this.#forms.places({ optional: false })) });
      case 'remove':
        return this.#save(entry.ids, { remove: true });
      case 'assign':
        return this.#save(entry.ids, await this.#forms.assignment({ optional: false }));
      case 'dismiss':
        return this.#save(entry.ids, await this.#forms.dismissal());
      case 'change':
        return this.#answer(entry, await this.#dialog.choose('Your answer', ANSWER_CHOICES));
      case 'yes':
      case 'no':
      case 'n/a':
      case 'accepted':
        return this.#answer(entry, decision);
    }
  }

  /** The optional questions come after the save, so that quitting at one of them keeps the answer. */
  async #answer({ ids, section }: OpenEntry, answer: Answer['answer']): Promise<boolean> {
    if (!(await this.#save(ids, await this.#forms.answer(answer)))) return false;
    const canCiteCode = section === 'answers' && (answer === 'yes' || answer === 'no');
    if (canCiteCode) await this.#save(ids, await this.#forms.places({ optional: true }));
    if (answer === 'no') await this.#save(ids, await this.#forms.assignment({ optional: true }));
    return true;
  }

  async #addRisk(): Promise<void> {
    const risk = await this.#forms.risk();
    if (!(await this.#save([], risk))) return;
    const ids = [idForTitle(risk.title, this.#recorder.file().risks ?? [])];
    await this.#save(ids, await this.#forms.fix());
    await this.#save(ids, await this.#forms.assignment({ optional: true }));
  }

  /** False if it was refused, after saying why. */
  async #save(ids: readonly string[], fields: Fields): Promise<boolean> {
    if (Object.keys(fields).length === 0) return true;
    try {
      const outcomes = await this.#recorder.record([{ ...fields, ids, proposed: this.#proposed }]);
      this.#dialog.say('success', outcomes.map(describeOutcome));
      this.#dialog.say(
        'warn',
        outcomes.flatMap(({ problem }) => problem ?? []),
      );
      return true;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.#dialog.say('error', `Not saved: ${error.message}`.split('\n'));
      return false;
    }
  }
}

function entriesOf({ kinds }: Part, open: readonly OpenEntry[]): readonly OpenEntry[] {
  return open.filter(({ kind }) => kinds.includes(kind));
}

function oneByOne({ kind, section, members = [] }: OpenEntry): readonly OpenEntry[] {
  return members.map(({ id, title, place }) => ({ kind, section, ids: [id], title, details: [], places: [place] }));
}
