/** Decides whether a method may be called through a computed name: `provider[request.method](…)`. */
import { oncePerObject } from '../base/memoise-by-key.ts';
import type { Declaration } from './declarations.ts';
import type { LinkedProgram } from './input.ts';
import type { Modules } from './modules.ts';
import { perFile, type Source } from './syntax/source.ts';
import { isCodeAt, matchesOutsideComments } from './syntax/views.ts';

const COMPUTED = /(?<![\w$])([\w$]{1,100})(?: as \w{1,60}\))?\[[a-zA-Z_`][^[\]\n]{0,100}\](?:\?\.)?\(/g;

export function mayBeCalledDynamically(
  program: LinkedProgram,
  modules: Modules,
  { path, name, span: [start], nonPublic }: Declaration,
): boolean {
  const declaringFile = modules.user(path);
  if (declaringFile !== undefined && receiversIn(declaringFile).some((receiver) => receiver.name === 'this' && isInCode(receiver)))
    return true;
  const owner = program.sources.file(path)?.facts.classes.find(({ span }) => span[0] <= start && start < span[1])?.name;
  if (owner === undefined || nonPublic === true) return false;
  const { names, lastWords } = allReceivers(modules);
  if (names.get(owner.toLowerCase())?.some(isInCode) === true) return true;
  // A generic receiver, such as `provider` for `MailProvider`, counts only if client code has the method name as a string.
  const quoted = ["'", '"', '`'].map((quote) => `${quote}${name}${quote}`);
  return (
    lastWords.get(lastWord(owner))?.some(isInCode) === true &&
    modules.clientFiles.some((file) => quoted.some((literal) => matchesOutsideComments(file, literal)))
  );
}

/** A match in the raw text. Its file is tokenised only if the name fits. */
interface Receiver {
  readonly file: Source;
  readonly name: string;
  readonly at: number;
}

function isInCode({ file, at }: Receiver): boolean {
  return isCodeAt(file, at);
}

const receiversIn = perFile((file): readonly Receiver[] =>
  /\](?:\?\.)?\(/.test(file.text) ? [...file.text.matchAll(COMPUTED)].map(({ 1: name = '', index: at }) => ({ file, name, at })) : [],
);

type Receivers = Readonly<Record<'names' | 'lastWords', ReadonlyMap<string, readonly Receiver[]>>>;

const allReceivers = oncePerObject((modules: Modules): Receivers => {
  const all = modules.users.flatMap(receiversIn);
  return {
    names: Map.groupBy(all, ({ name }) => name.replace(/^_/, '').toLowerCase()),
    lastWords: Map.groupBy(all, ({ name }) => lastWord(name)),
  };
});

function lastWord(name: string): string {
  return (name.split(/(?=[A-Z])|_/).at(-1) ?? name).toLowerCase();
}
