/** The calls that may invoke a function. They are found by name, since the gate has no linked program. */
import { posix } from 'node:path';
import { directoryOf } from '../../base/directory-of.ts';
import type { FunctionFacts, SourceFile, ValueId } from '../../extract/file-facts.ts';
import { Describer, moduleName } from '../describe/call-target.ts';
import type { FileAt } from '../describe/finding-calls.ts';
import { declarationAt } from '../describe/fingerprint.ts';
import { referenceName, referencesIn, type Caller } from '../describe/sends.ts';
import { stemOf } from '../match/identity.ts';

interface Parsed {
  readonly path: string;
  readonly file: SourceFile;
}

export interface Declared extends Parsed {
  readonly fn: FunctionFacts & { readonly name: string };
}

export interface Reference extends Caller {
  /** More than the name agrees: `slack.send()` may be a call of `Slack.send`, while `res.send()` shows nothing. */
  readonly isLikely: boolean;
}

/** Where to look for calls. */
export interface Files {
  readonly paths: readonly string[];
  readonly fileAt: FileAt;
  /** Tells without parsing which files cannot call a function. */
  readonly textOf: (path: string) => string | undefined;
  /** Asked of other files than the function's own. */
  readonly mayKnow?: (text: string, declared: Declared) => boolean;
}

export function referencesTo(declared: Declared, { paths, textOf, fileAt, mayKnow }: Files): readonly Reference[] {
  const { fn } = declared;
  const mentioning = (words: readonly string[]): readonly Parsed[] =>
    paths.flatMap((path) => {
      const text = (path === declared.path ? undefined : textOf(path)) ?? '';
      const file = words.some((word) => text.includes(word)) && mayKnow?.(text, declared) !== false ? fileAt(path) : undefined;
      return file ? { path, file } : [];
    });
  const aliases = [declared, ...mentioning([fn.name])].flatMap(({ path, file }) =>
    aliasesIn(file, fn.name).map((name) => ({ path, name })),
  );
  const names = new Set([fn.name, ...aliases.map(({ name }) => name)]);
  const homes = [declared, ...aliases].map(({ path }) => path);
  const words = [...names].map((name) => (name === 'default' ? stemOf(declared.path) : name));
  return [declared, ...mentioning(words)].flatMap(({ path, file }) =>
    [...names]
      .flatMap((name) => (name === 'default' ? defaultImportsIn({ path, file }, declared) : name))
      .flatMap((name, index, all) => (all.indexOf(name) === index ? (referencesIn(file).get(name) ?? []) : []))
      .filter(({ call }) => path !== declared.path || call.span[0] < fn.span[0] || fn.span[1] < call.span[1])
      .filter(({ call, isInvoked }) => !isInvoked || !isForeign(declared, { path, file }, call.callee))
      .map(({ call, isInvoked }) => ({
        path,
        file,
        call,
        invokes: isInvoked ? fn : undefined,
        isLikely: !isInvoked || comesFrom(declared, homes, { path, file }, call.callee),
      })),
  );
}

/** The names under which a file passes the function on: `export default getJson`, `export { getJson as load }`, `{ get: getJson }`. */
function aliasesIn(file: SourceFile, name: string): readonly string[] {
  const isIt = (id: ValueId): boolean => file.facts.values[id]?.kind !== 'member' && referenceName(file, id) === name;
  const members = file.facts.values.flatMap((value) => (value.kind === 'object' ? value.members : []));
  return [
    ...file.facts.exports.flatMap((one) => {
      if (one.kind === 'module') return isIt(one.value) ? 'default' : [];
      return (one.kind === 'value' && isIt(one.value)) || (one.kind === 're-export' && one.from === name) ? one.name : [];
    }),
    ...members.flatMap((member) => (member.kind === 'property' && isIt(member.value) ? member.key : [])),
  ];
}

/** `load` for `import load from './http.js'`. */
function defaultImportsIn({ path, file }: Parsed, declared: Declared): readonly string[] {
  return file.facts.values.flatMap((value, id) => {
    const isDefault = value.kind === 'module' || (value.kind === 'import' && value.name === 'default');
    return isDefault && moduleName(value.specifier) === stemOf(declared.path) && mayName(value.specifier, path, declared.path)
      ? (referenceName(file, id) ?? [])
      : [];
  });
}

/** A package's method, as in `axios.get` or `router.get`, is no `get` of the project. Nor is one that another file declares for itself. */
function isForeign(declared: Declared, { path, file }: Parsed, callee: ValueId): boolean {
  if (file.facts.values[callee]?.kind === 'function') return path !== declared.path;
  const [root] = new Describer(file).value(callee).split(/[.(]/, 1);
  return file.facts.imports.some(({ specifier }) => specifier === root);
}

/** Whether an import names one of the function's `homes` or their folders, or a receiver is named after its file, class or object. */
function comesFrom({ path: home, file: own, fn }: Declared, homes: readonly string[], { path, file }: Parsed, callee: ValueId): boolean {
  const { values, classes } = file.facts;
  const value = values[callee];
  if (value?.kind === 'import') return homes.some((one) => mayName(value.specifier, path, one));
  if (value?.kind !== 'member') return true;
  const receiver = values[value.object];
  if (receiver?.kind === 'this' || receiver?.kind === 'super') {
    const { methods = [], extends: base } = classes[receiver.class ?? -1] ?? {};
    const isInherited = base !== undefined && (receiver.kind === 'super' || !methods.some(({ name }) => name === fn.name));
    return (path === home && receiver.class === fn.class) || isInherited;
  }
  const owners = [...homes.map(stemOf), ...declarationAt(own.facts, fn.span[0]).split('.').slice(0, -1)];
  const written = new Describer(file).value(value.object);
  // `private readonly client: Slack` and `this.client = new Slack()` say what `this.client` is.
  const declaration = new RegExp(
    `\\b${RegExp.escape(/[\w$]+(?=>?$)/.exec(written)?.[0] ?? written)}[?!]?\\s*[:=]\\s*(?:new )?([\\w$]+)`,
    'g',
  );
  const words = plain([written, ...[...file.text.matchAll(declaration)].map(([, type]) => type)].join(' '));
  return owners.some((owner) => words.includes(plain(owner)));
}

/** Whether an import in `from` names the file or a folder around it. Of an alias or a workspace package, only the last name is known. */
function mayName(specifier: string, from: string, path: string): boolean {
  const bare = (name: string): string => name.replace(/\.[cm]?[jt]sx?$/, '').replace(/(?:^|\/)index$|\/$/, '');
  if (!specifier.startsWith('.'))
    return bare(path)
      .split('/')
      .includes(posix.basename(bare(specifier)).replace(/^[#~]/, ''));
  const target = bare(posix.join(directoryOf(from), specifier));
  return target === '' || target === '.' || `${bare(path)}/`.startsWith(`${target}/`);
}

function plain(name: string): string {
  return name.toLowerCase().replace(/[-_.]/g, '');
}

/** `getJson` belongs to few objects, and `get` to many. */
export function isDistinctive(name: string): boolean {
  return /[a-z][A-Z]/.test(name);
}

/** Whether a text imports the function's file or folder, or the function or its class by name, as from a workspace package. */
export function mayImport(text: string, { path, file, fn }: Declared): boolean {
  const anyOf = (words: readonly string[]): string => `(?:${words.map((word) => RegExp.escape(word)).join('|')})`;
  const module = anyOf([path, directoryOf(path)].map(stemOf));
  const name = anyOf([fn.name, ...declarationAt(file.facts, fn.span[0]).split('.')]);
  return isDistinctive(fn.name) || new RegExp(`\\b${module}(?:/index)?(?:\\.\\w+)?['"]|[{,]\\s*${name}\\s*(?:[,}:]|as\\s)`).test(text);
}
