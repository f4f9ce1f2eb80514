/** Our parser gives other rules no code, so their reports are wrong and their fixes destroy it. This processor discards both. */
import { name, version } from '../base/tool.ts';

interface Message {
  readonly ruleId: string | null;
  readonly message: string;
  fix?: unknown;
}

/** A processor as ESLint takes it. */
export interface Processor {
  readonly meta: { readonly name: string; readonly version: string };
  readonly supportsAutofix: boolean;
  preprocess(text: string): string[];
  postprocess<M extends Message>(messages: M[][]): M[];
}

/** A later config may replace either the parser or the processor. ESLint calls both synchronously, for one file at a time. */
let current: { readonly path: string | undefined; isFiltered: boolean } | undefined;

/** Asks for the messages of the file being linted to be filtered. False if the processor is not running on it. */
export function requestFiltering(path: string): boolean {
  if (current?.path !== path) return false;
  current.isFiltered = true;
  return true;
}

/** `ruleIds` have no prefix, since a config may register the plugin under any name. */
export function createProcessor(ruleIds: readonly string[]): Processor {
  const isOwn = (id: string): boolean => id.startsWith('fallacies/') || ruleIds.some((own) => id.endsWith(`/${own}`));

  function isReliable({ ruleId, message }: Message): boolean {
    if (ruleId !== null) return isOwn(ruleId);
    if (!message.startsWith('Unused eslint-')) return true;
    // A directive that also covers another rule may be in use under a full parser.
    return message.match(/'[^']+'/g)?.every((quoted) => isOwn(quoted.slice(1, -1))) === true;
  }

  return {
    meta: { name: `${name}/processor`, version },
    // Without it, ESLint drops suggestions too.
    supportsAutofix: true,
    preprocess(text: string, path?: string): string[] {
      current = { path, isFiltered: false };
      return [text];
    },
    postprocess<M extends Message>(messages: M[][]): M[] {
      const isFiltered = current?.isFiltered !== false;
      current = undefined;
      if (!isFiltered) return messages.flat();
      const kept = messages.flat().filter(isReliable);
      for (const message of kept) delete message.fix;
      return kept;
    },
  };
}
