/** Decides whether a method may be called through a computed name: `provider[request.method](…)`. */
import type { Declaration } from './declarations.ts';
import type { LinkedProgram, UserFile } from './input.ts';
import type { Modules } from './modules.ts';

const COMPUTED = /(?<![\w$])([\w$]{1,100})(?: as \w{1,60}\))?\[[a-zA-Z_`][^[\]\n]{0,100}\](?:\?\.)?\(/g;

export function mayBeCalledDynamically(
  program: LinkedProgram,
  modules: Modules,
  { path, name, span: [start], nonPublic }: Declaration,
): boolean {
  const declaringFile = modules.user(path);
  if (declaringFile !== undefined && receiversIn(declaringFile).includes('this')) return true;
  const owner = program.sources.file(path)?.facts.classes.find(({ span }) => span[0] <= start && start < span[1])?.name;
  if (owner === undefined || nonPublic === true) return false;
  const { names, lastWords } = allReceivers(modules);
  if (names.has(owner.toLowerCase())) return true;
  // A generic receiver, such as `provider` for `MailProvider`, counts only if client code has the method name as a string.
  const quoted = ["'", '"', '`'].map((quote) => `${quote}${name}${quote}`);
  return lastWords.has(lastWord(owner)) && modules.clientFiles.some(({ text }) => quoted.some((literal) => text.includes(literal)));
}

type Receivers = Readonly<Record<'names' | 'lastWords', ReadonlySet<string>>>;

const byModules = new WeakMap<Modules, Receivers>();

function allReceivers(modules: Modules): Receivers {
  let found = byModules.get(modules);
  if (found === undefined) {
    const all = modules.users.flatMap(receiversIn);
    found = { names: new Set(all.map((receiver) => receiver.replace(/^_/, '').toLowerCase())), lastWords: new Set(all.map(lastWord)) };
    byModules.set(modules, found);
  }
  return found;
}

const known = new WeakMap<UserFile, readonly string[]>();

function receiversIn(file: UserFile): readonly string[] {
  let receivers = known.get(file);
  if (receivers === undefined)
    known.set(
      file,
      (receivers = /\](?:\?\.)?\(/.test(file.text) ? [...file.text.matchAll(COMPUTED)].flatMap(([, receiver]) => receiver ?? []) : []),
    );
  return receivers;
}

function lastWord(name: string): string {
  return (name.split(/(?=[A-Z])|_/).at(-1) ?? name).toLowerCase();
}
