/** The prompts and messages of a session. All text is escaped here, since much of it comes from the repository. */
import * as clack from '@clack/prompts';
import { visible, wrap } from '../../../report/index.ts';
import type { Terminal } from '../../io.ts';

/** Ends the session: Quit, Escape, Ctrl-C or Ctrl-D. */
export class Quit extends Error {}

export interface Choice<Value extends string> {
  readonly value: Value;
  readonly label: string;
}

interface TextOptions {
  readonly optional?: boolean;
  /** What is wrong with the text, if anything. */
  readonly check?: (text: string) => string | undefined;
}

/** Columns that the prompt library draws to the left of a message, and one spare. */
const MARGIN = 4;

export class Dialog {
  readonly #terminal: Terminal;
  readonly #width: number;

  constructor(terminal: Terminal, columns = 80) {
    this.#terminal = terminal;
    this.#width = columns - MARGIN;
    // Ctrl-D would otherwise end the process in mid-prompt, with the cursor hidden.
    clack.updateSettings({ aliases: { '\u0004': 'cancel' } });
  }

  async choose<Value extends string>(message: string, choices: readonly Choice<Value>[]): Promise<Value> {
    const options = choices.map(({ value, label }) => ({ value, label: visible(label) }));
    return answered(await clack.select<string>({ ...this.#terminal, message: visible(message), options, maxItems: 10 })) as Value;
  }

  /** A choice from a long list, which typing filters. */
  async search(message: string, choices: readonly Choice<string>[]): Promise<string> {
    const validate = (value: unknown): string | undefined => (value === undefined ? 'Choose one from the list.' : undefined);
    return answered(await clack.autocomplete<string>({ ...this.#terminal, message, options: [...choices], maxItems: 8, validate }));
  }

  /** Empty if it is optional and was left out. */
  async text(message: string, { optional = false, check }: TextOptions = {}): Promise<string> {
    const validate = (typed = ''): string | undefined => {
      if (typed.trim() === '') return optional ? undefined : 'This is required.';
      const problem = check?.(typed.trim());
      return problem && visible(problem);
    };
    return answered(await clack.text({ ...this.#terminal, message: optional ? `${message} (optional)` : message, validate })).trim();
  }

  say(kind: 'step' | 'success' | 'warn' | 'error' | 'message', lines: readonly string[]): void {
    if (lines.length > 0) clack.log[kind](lines.map((line) => wrap(visible(line), this.#width)).join('\n'), this.#terminal);
  }

  /** Long lines are cut, since wrapped code is hard to read. */
  code(heading: string, lines: readonly string[]): void {
    const fitted = lines.map(visible).map((line) => (line.length > this.#width ? `${line.slice(0, this.#width - 1)}…` : line));
    clack.log.message([visible(heading), ...fitted], this.#terminal);
  }

  open(message: string): void {
    clack.intro(message, this.#terminal);
  }

  close(message: string): void {
    clack.outro(message, this.#terminal);
  }
}

function answered(value: string | symbol): string {
  if (typeof value === 'symbol') throw new Quit();
  return value;
}
