/** Works out the texts and paths in a configuration file from its facts. Nothing is run. */
import { posix } from 'node:path';
import type { CallEvent, FileFacts, FunctionFacts, Value, ValueId } from '../../extract/index.ts';

/** Stands for the repository's root in an absolute path, so that a path which leaves the repository can be told. */
const ROOT = '/<repository>';
/** For one text. It also ends recursion. */
const MAX_STEPS = 200;

export interface ConfigFile {
  readonly path: string;
  readonly facts: FileFacts;
  /** The directory in which the tool is taken to run. */
  readonly home: string;
}

interface Reading extends ConfigFile {
  /** The arguments of the file's own helpers that are being followed, by parameter. */
  readonly given: ReadonlyMap<ValueId, string | undefined>;
  readonly budget: { steps: number };
}

/** Resolves `path` against a directory of the repository. */
export function absolutePath(directory: string, ...path: readonly string[]): string {
  return posix.resolve(ROOT, directory, ...path);
}

/** An absolute path as one from the repository's root. Undefined if it is outside. */
export function inRepository(absolute: string): string | undefined {
  const path = posix.resolve('/', absolute);
  return path === ROOT || path.startsWith(`${ROOT}/`) ? path.slice(ROOT.length + 1) : undefined;
}

/** The value of a property of an object literal. */
export function propertyOf(object: Value | undefined, key: string): ValueId | undefined {
  const members = object?.kind === 'object' ? object.members : [];
  return members.filter((member) => member.kind === 'property').findLast((member) => member.key === key)?.value;
}

/** The elements of an array literal, or else the value itself. */
export function itemsAt({ facts }: ConfigFile, id: ValueId): readonly ValueId[] {
  const value = facts.values[id];
  return value?.kind === 'array' ? value.elements.map((element) => element.value) : [id];
}

/** Undefined unless the value is one known text. */
export function textAt(file: ConfigFile, id: ValueId | undefined): string | undefined {
  return read({ ...file, given: new Map(), budget: { steps: MAX_STEPS } }, id);
}

function read(reading: Reading, id: ValueId | undefined): string | undefined {
  const { facts, path, given, budget } = reading;
  if (id === undefined || --budget.steps < 0) return undefined;
  const value = facts.values[id];
  const name = nameOf(facts, id);
  if (name === '__dirname' || name === 'import.meta.dirname') return absolutePath(path, '..');
  if (name === '__filename' || name === 'import.meta.filename' || name === 'import.meta.url') return absolutePath(path);
  if (value?.kind === 'constant') return typeof value.value === 'string' ? value.value : undefined;
  if (value?.kind === 'binary' && value.operator === '+') return readAll(reading, [value.left, value.right])?.join('');
  if (value?.kind === 'template') return readAll(reading, value.parts)?.reduce(withPart(value.quasis), value.quasis[0] ?? '');
  if (value?.kind === 'member' && typeof value.property === 'string') {
    return read(reading, value.property === 'pathname' ? value.object : propertyOf(facts.values[value.object], value.property));
  }
  const call = value?.kind === 'result' ? facts.calls[value.call] : undefined;
  return call === undefined ? given.get(id) : readCall(reading, call);
}

function withPart(quasis: readonly string[]): (text: string, part: string, at: number) => string {
  return (text, part, at) => text + part + (quasis[at + 1] ?? '');
}

function readAll(reading: Reading, ids: readonly ValueId[]): readonly string[] | undefined {
  const texts = ids.map((id) => read(reading, id));
  return texts.every((text) => text !== undefined) ? texts : undefined;
}

function readCall(reading: Reading, call: CallEvent): string | undefined {
  const { facts, home, path } = reading;
  const ids = call.arguments.map(({ value }) => value);
  const texts = call.arguments.some(({ spread }) => spread) ? undefined : readAll(reading, ids);
  if (texts === undefined) return undefined;
  const [first = '', second] = texts;
  const callee = facts.values[call.callee];
  if (callee?.kind === 'function') return readResult(reading, facts.functions[callee.function], texts);
  switch (nameOf(facts, call.callee)) {
    case 'path.resolve':
      return absolutePath(home, ...texts);
    case 'path.join':
      return posix.join(...texts);
    case 'path.dirname':
      return posix.dirname(first);
    case 'process.cwd':
      return absolutePath(home);
    case 'url.fileURLToPath':
      return first;
    case 'URL':
    case 'url.URL':
      return second === undefined ? undefined : posix.resolve('/', second, '..', first);
    case 'require.resolve':
      return first.startsWith('.') ? absolutePath(path, '..', first) : first;
    default:
      return undefined;
  }
}

/** Follows a helper such as `(folder) => path.join(__dirname, folder)`, if it has no branches. */
function readResult(reading: Reading, helper: FunctionFacts | undefined, texts: readonly string[]): string | undefined {
  const exit = helper?.body.find(({ kind }) => kind !== 'call' && kind !== 'write');
  if (helper === undefined || exit?.kind !== 'return') return undefined;
  const given = new Map(helper.parameters.map(({ value }, at) => [value, texts[at]]));
  return read({ ...reading, given }, exit.value);
}

/** `path.join` for that function, however it was imported, and `__dirname` for that global. */
function nameOf(facts: FileFacts, id: ValueId, depth = 2): string | undefined {
  const value = facts.values[id];
  if (value?.kind === 'global') return value.name;
  if (value?.kind === 'unknown') return value.what;
  if (value?.kind === 'module' || value?.kind === 'import') {
    const module = value.specifier.replace(/^node:/, '');
    return value.kind === 'module' || value.name === 'default' || value.name === '*' ? module : `${module}.${value.name}`;
  }
  if (value?.kind !== 'member' || typeof value.property !== 'string' || depth === 0) return undefined;
  const owner = nameOf(facts, value.object, depth - 1);
  return owner === undefined ? undefined : `${owner}.${value.property}`;
}
