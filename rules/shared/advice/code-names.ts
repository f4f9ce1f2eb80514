/** How a message names the code that it is about. */
import type { FanOut, LeavingCall } from '../../../src/link/program-facts.ts';

/** A name from the code, in backticks. A description in words, which may have its own, stays as it is. */
export function quoted(name: string): string {
  return /[\s`]/.test(name) ? name : `\`${name}\``;
}

/** What a call waits for. The library is named only where a helper hides it. */
export function targetOf({ reaches, path }: LeavingCall): string {
  return path.length > 0 ? reaches.library.title : 'another service';
}

/** What the calls of a fan-out are started for. */
export function elementsOf({ list, collection }: FanOut): string {
  if (list === undefined) return collection;
  return `each element of ${list.includes('…') ? 'a list' : quoted(list)}`;
}

/** Like `quoted`, for the start of a sentence. */
export function quotedFirst(name: string): string {
  return quoted(name).replace(/^[a-z]/, (letter) => letter.toUpperCase());
}
