import { escapeLogCommands } from '../base/log-commands.ts';
import { visible } from '../report/index.ts';

/** ESLint prints text from the checked code as it is, with its control characters, line breaks and commands for a CI runner. */
export function escaped(text: string): string {
  return escapeLogCommands(visible(text));
}

/** The values of a message or of a suggestion's description, each `escaped`. */
export function visibleData(data: Readonly<Record<string, string | number>>): Record<string, string> {
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, escaped(String(value))]));
}
