/** Every kind of field of the review's page, with the different answers that people can give to one subject. */
import type { Page } from 'playwright-core';
import type { Review } from '../../checklist/index.ts';

export interface Answer {
  readonly give: (page: Page) => Promise<unknown>;
  readonly isIn: (review: Review) => boolean;
  /** What a conflict with it shows, on the page and in the import's output. */
  readonly words: RegExp;
}

export interface Subject {
  /** The arguments of the `answer` commands that are run before the page is written. */
  readonly recorded?: readonly (readonly string[])[];
  /** What the first person then records through the page, which makes it theirs. */
  readonly raised?: Answer;
  readonly answers: Readonly<Record<string, Answer>>;
}

const LINE = 'orders/src/main.js:6';
const PLACE = '.place:has-text("POST /member") [data-field]';
const DAY = '2099-01-31';
const WITHDRAWN = /withdrawn/i;

/** The first field whose key starts so. */
async function keyOf(page: Page, start: string, index = 0): Promise<string> {
  return page
    .locator(start === 'place' ? PLACE : `[data-field^="${start}"]`)
    .nth(index)
    .getAttribute('data-field');
}

/** Ticks a box, or presses Edit or Withdraw, and then fills in the inputs. */
function gives(start: string, control: string, inputs: Record<string, string> = {}, index = 0): Answer['give'] {
  return async (page) => {
    const key = await keyOf(page, start, index);
    const field = page.locator(`[data-field="${key}"]`).first();
    await field
      .getByRole('checkbox', { name: control, exact: true })
      .or(field.getByRole('button', { name: control }))
      .click();
    await fills(key, inputs)(page);
  };
}

function fills(start: string, inputs: Record<string, string>): Answer['give'] {
  return async (page) => {
    for (const [name, value] of Object.entries(inputs)) {
      const input = page.locator(`[data-inputs^="${start}"] [name=${name}]`).first();
      await (name === 'severity' ? input.selectOption(value) : input.fill(value));
    }
  };
}

const has = (found: object | undefined, wanted: object): boolean =>
  found !== undefined && Object.entries(wanted).every(([key, value]) => (found as Record<string, unknown>)[key] === value);
const wordsOf = (values: object): RegExp => new RegExp(Object.values(values).join('|'), 'i');
const openRisk = (wanted: object) => (review: Review) => (review.reviewerRisks ?? []).some((risk) => has(risk, wanted));
const noOpenRisk = (review: Review): boolean => review.reviewerRisks === undefined;
const placeOf = (review: Review) => review.pageQuestions.flatMap(({ places }) => places).find(({ at }) => at.line === 6);

const fine = (why: string, control = 'Fine'): Answer => ({
  give: gives('place', control, { why }),
  isIn: (review) => has(review.hotspotAnswers?.[0], { why }),
  words: wordsOf({ why }),
});

const raised = (title: string, inputs: Record<string, string> = {}): Answer => ({
  give: gives('place', 'Risk', { title, ...inputs }),
  isIn: openRisk({ what: title, ...inputs }),
  words: wordsOf({ title, ...inputs }),
});

const unanswered = (control: string): Answer => ({
  give: gives('place', control),
  isIn: (review) => review.hotspotAnswers === undefined && placeOf(review).state === 'open',
  words: WITHDRAWN,
});

/** A rating or an outcome. Without a choice, it edits the reason. */
function judged(key: string, read: (review: Review) => object | undefined, name: string) {
  return {
    to: (choice: string, why: string): Answer => ({
      give: gives(key, choice, { why }),
      isIn: (review) => has(read(review), { why, ...(choice !== 'Edit' && { [name]: choice.toLowerCase() }) }),
      words: wordsOf({ why }),
    }),
    withdrawn: { give: gives(key, 'Withdraw'), isIn: (review: Review) => read(review) === undefined, words: WITHDRAWN },
  };
}
const rating = judged('rating G4', (review) => review.guidelines[3].rating, 'rating');
const outcome = judged('outcome', (review) => review.conclusion?.meeting, 'verdict');

const closed = (control: string, status: string, inputs: Record<string, string>): Answer => ({
  give: gives('risk ', control, inputs),
  isIn: (review) => noOpenRisk(review) && (review.closedRisks ?? []).some((risk) => has(risk.outcome, { status, ...inputs })),
  words: wordsOf(inputs),
});

const corrected = (inputs: { title?: string; severity?: string }): Answer => ({
  give: gives('risk ', 'Edit', inputs),
  isIn: openRisk(inputs.title ? { what: inputs.title } : inputs),
  words: wordsOf(inputs),
});

const assignedRisk = (inputs: Record<string, string>): Answer => ({
  give: async (page) => {
    const slot = page.locator('#actions [data-kind=risk] [data-inputs]').first();
    await fills(await slot.getAttribute('data-inputs'), inputs)(page);
  },
  isIn: openRisk(inputs),
  words: wordsOf(inputs),
});

const RISK_ANSWERS = {
  withdraws: { give: gives('risk ', 'Withdraw'), isIn: noOpenRisk, words: WITHDRAWN },
  fixes: closed('Fixed', 'fixed', { why: 'It has a lock now' }),
  accepts: closed('Accepted', 'accepted', { why: 'It is rare', expires: DAY }),
  dismisses: closed('Dismissed', 'rejected', { why: 'It is untrue' }),
  retitles: corrected({ title: 'Seats are sold twice' }),
  assigns: assignedRisk({ owner: 'ops' }),
};

const reopenedRisk = (inputs: Record<string, string>): Answer => ({
  give: gives('closure', 'Reopen', inputs),
  isIn: openRisk(inputs),
  words: wordsOf(inputs),
});

const added = (title: string): Answer => ({
  give: async (page) => {
    await page.locator('[data-adds="3"]').click();
    await fills('added', { title, location: LINE })(page);
  },
  isIn: openRisk({ what: title }),
  words: wordsOf({ title }),
});

/** The places of `plaintext` share one entry, and those of `no-timeout` have a fingerprint and an entry each. */
function problem(id: string) {
  const isOpen = (review: Review) => review.pageProblems.some((one) => one.id === id);
  const says = (why: string) => (review: Review) =>
    (review.triage ?? []).some(({ dismissed, status }) => status === 'applied' && dismissed?.split('; ').includes(why));
  const isAssigned = (inputs: object) => (review: Review) =>
    isOpen(review) && (review.actions ?? []).some((one) => has(one, { id, ...inputs }));
  const dismissed = (give: Answer['give'], why: string, isWhole = false): Answer => ({
    give,
    isIn: (review) => says(why)(review) && !(isWhole && isOpen(review)),
    words: wordsOf({ why }),
  });
  return {
    whole: (why: string) => dismissed(gives(`dismiss dismiss:${id}`, 'Dismiss', { why }), why, true),
    place: (index: number, why: string) => dismissed(gives(`dismiss dismiss:${id}@`, 'Dismiss', { why }, index), why),
    edited: (why: string) => dismissed(gives('dismissal', 'Edit', { why }), why),
    assigned: (inputs: Record<string, string>): Answer => ({
      give: fills(`assignment ${id}`, inputs),
      isIn: isAssigned(inputs),
      words: wordsOf(inputs),
    }),
    unassigned: {
      give: fills(`assignment ${id}`, { owner: '' }),
      isIn: (review: Review) => !(review.triage ?? []).some(({ owner }) => owner !== undefined),
      words: WITHDRAWN,
    },
    reopened: (inputs: Record<string, string> = {}): Answer => ({
      give: async (page) => {
        await gives('dismissal', 'Reopen')(page);
        await fills(`assignment ${id}`, inputs)(page);
      },
      isIn: (review) => !(review.triage ?? []).some(({ dismissed: why }) => why) && (!inputs.owner || isAssigned(inputs)(review)),
      words: wordsOf({ ...inputs, also: 'withdrawn' }),
    }),
  };
}
const [plaintext, timeout] = [problem('plaintext'), problem('no-timeout')];

const dismissals = ({ whole, place, assigned }: typeof timeout) => ({
  'dismisses it': whole('The mesh handles it'),
  'dismisses it otherwise': whole('It is test code'),
  'dismisses a place': place(0, 'It is public'),
  'dismisses that place otherwise': place(0, 'It is local'),
  'dismisses another place': place(1, 'It has a tunnel'),
  assigns: assigned({ owner: 'ops' }),
});

const corrections = ({ edited, reopened }: typeof timeout) => ({
  edits: edited('The mesh handles it'),
  'edits it otherwise': edited('It is test code'),
  reopens: reopened(),
});

const RISK = ['--risk', 'No backup', '--severity', 'high', '--reason', 'Never restored'];

export const SUBJECTS: Readonly<Record<string, Subject>> = {
  'an open hotspot': {
    answers: {
      'finds it fine': fine('One writer'),
      'finds it fine otherwise': fine('A sweep repairs it'),
      'raises a risk': raised('Seats are oversold', { owner: 'ops' }),
      'raises another': raised('Half is done', { severity: 'critical' }),
    },
  },
  'a hotspot that is fine': {
    recorded: [[LINE, '--dismiss', 'It was tested']],
    answers: {
      edits: fine('One writer', 'Edit'),
      'edits it otherwise': fine('A sweep repairs it', 'Edit'),
      withdraws: unanswered('Withdraw'),
      'raises a risk': raised('Seats are oversold'),
    },
  },
  "a hotspot's risk": {
    recorded: [[LINE, '--risk', 'Seats are oversold']],
    answers: { 'finds it fine': fine('One writer'), 'clears its box': unanswered('Risk'), ...RISK_ANSWERS },
  },
  'a recorded risk': {
    recorded: [RISK],
    answers: {
      ...RISK_ANSWERS,
      'fixes it otherwise': closed('Fixed', 'fixed', { why: 'It was rewritten' }),
      'accepts it longer': closed('Accepted', 'accepted', { why: 'It is rare', expires: '2099-12-31' }),
      'dismisses it otherwise': closed('Dismissed', 'rejected', { why: 'The host has one' }),
      'retitles it otherwise': corrected({ title: 'No restore drill' }),
      lowers: corrected({ severity: 'low' }),
      'assigns it otherwise': assignedRisk({ owner: 'web' }),
      dates: assignedRisk({ due: DAY }),
    },
  },
  'a risk that its author can delete': { raised: added('No runbook'), answers: RISK_ANSWERS },
  'a closed risk': {
    recorded: [[...RISK, '--fixed']],
    answers: {
      reopens: reopenedRisk({}),
      'reopens it for ops': reopenedRisk({ owner: 'ops' }),
      'reopens it for web': reopenedRisk({ owner: 'web' }),
    },
  },
  'a risk that is not listed': { answers: { adds: added('No runbook'), 'adds another': added('No alert') } },
  'an open rating': {
    answers: {
      met: rating.to('Met', 'Ids order the rows'),
      'met otherwise': rating.to('Met', 'There is one clock'),
      partly: rating.to('Partly', 'A cursor uses time'),
    },
  },
  'a recorded rating': {
    recorded: [['G4', '--rating', 'met', '--why', 'It was read']],
    answers: {
      edits: rating.to('Edit', 'Ids order the rows'),
      partly: rating.to('Partly', 'A cursor uses time'),
      withdraws: rating.withdrawn,
    },
  },
  'an open outcome': {
    answers: {
      approves: outcome.to('Approved', 'Good enough'),
      'approves otherwise': outcome.to('Approved', 'Nothing is urgent'),
      rejects: outcome.to('Changes required', 'Too many gaps'),
    },
  },
  'a recorded outcome': {
    recorded: [['--meeting', 'approved', '--why', 'It was read']],
    answers: {
      edits: outcome.to('Edit', 'Good enough'),
      rejects: outcome.to('Changes required', 'Too many gaps'),
      withdraws: outcome.withdrawn,
    },
  },
  'a problem of lines': {
    answers: {
      ...dismissals(plaintext),
      'assigns it otherwise': plaintext.assigned({ owner: 'web' }),
      dates: plaintext.assigned({ due: DAY }),
    },
  },
  'a problem of findings': { answers: dismissals(timeout) },
  'an assigned problem': {
    recorded: [['plaintext', '--owner', 'billing']],
    answers: {
      reassigns: plaintext.assigned({ owner: 'ops' }),
      'clears the owner': plaintext.unassigned,
      'dismisses it': plaintext.whole('The mesh handles it'),
    },
  },
  'a dismissed problem': {
    recorded: [['plaintext', '--dismiss', 'It was read']],
    answers: { ...corrections(plaintext), 'reopens it for ops': plaintext.reopened({ owner: 'ops' }) },
  },
  'a dismissed finding': { recorded: [['orders/src/main.js:17', '--dismiss', 'It was read']], answers: corrections(timeout) },
};
