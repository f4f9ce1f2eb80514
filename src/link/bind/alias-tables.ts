/** Reads the import aliases in one configuration file of webpack or Babel. */
import { extract, lineOf, nodesIn, type Span, type Value, type ValueId } from '../../extract/index.ts';
import { absolutePath, inRepository, itemsAt, propertyOf, textAt, type ConfigFile } from './config-values.ts';
import { directoryOf } from './paths.ts';

export interface Alias {
  /** With at most one `*`. */
  readonly pattern: string;
  /** Absolute paths or other specifiers, in the order in which they are tried. Undefined if they cannot be read. */
  readonly targets: readonly string[] | undefined;
  readonly line: number;
  /** Babel's `root`, which claims only the names that it has a file for. */
  readonly isRoot?: true;
}

export interface AliasTable {
  readonly path: string;
  /** The first that matches applies. */
  readonly aliases: readonly Alias[];
  /** The first line that may define aliases whose names cannot be read. */
  readonly unreadLine: number | undefined;
  /** The folders of the entries, if webpack builds them for a browser. The aliases apply only there. */
  readonly browserFolders: readonly string[];
  /** The webpack file has no Node target, and no entries that show which code it builds. */
  readonly mayBeForBrowser?: boolean;
}

type Tool = 'webpack' | 'babel';

/** A key of an `alias` object. Without a name, it stands for any number of keys that cannot be read. */
interface Entry {
  readonly name: string | undefined;
  readonly value: ValueId;
  readonly line: number;
}

const NODE_TARGET = /^(?:async-)?node/;
const BABEL_PLUGIN = /^(?:babel-plugin-)?module-resolver$/;
/** Such as `^@app/(.+)$`: literal text, and at most one group that takes the rest. No other expression is evaluated. */
const SIMPLE_EXPRESSION = /^\^?((?:[\w@~#:/-]|\\\W)*)(\(\.[+*]\))?(\$)?$/;
const LITERAL_START = /^\^([\w@~#:/-]*)/;

export function readAliasTable(tool: Tool, path: string, home: string, text: string): AliasTable {
  // Babel's data files are JSON5, which is an expression of JavaScript.
  const isData = !/\.[cm]?[jt]s$/.test(path);
  const code = isData ? `module.exports = ${text}` : text;
  const file = { path, home, facts: extract({ text: code, language: path.endsWith('ts') ? 'ts' : 'js' }) };
  const [error] = file.facts.syntaxErrors;
  const hasNoData = isData && !file.facts.values.some(({ kind }) => kind === 'object');
  if (error !== undefined || hasNoData) return { path, aliases: [], unreadLine: lineAt(file, error?.span), browserFolders: [] };
  return tool === 'webpack' ? webpackTable(file) : babelTable(file);
}

/** By https://webpack.js.org/configuration/resolve/#resolvealias. */
function webpackTable(file: ConfigFile): AliasTable {
  const { values, calls } = file.facts;
  const objects = values.filter(({ kind }) => kind === 'object');
  const settings = objects.flatMap((object) => propertyOf(object, 'resolve') ?? []);
  const entries = [...new Set([...settings, ...looseSettings(values)])].flatMap((id) => entriesOfSetting(file, id));
  const callees = new Set(calls.map(({ callee }) => callee));
  // `config.resolve.alias.Lib = …`, as opposed to `path.resolve(…)`.
  const changed = values.find((value, id) => value.kind === 'member' && value.property === 'resolve' && !callees.has(id));
  const browserFolders = browserFoldersOf(file, objects);
  const targets = objects.flatMap((build) => propertyOf(build, 'target') ?? []).flatMap((id) => textsAt(file, id) ?? []);
  return {
    path: file.path,
    aliases: entries.flatMap((entry) => webpackAliases(file, entry)),
    unreadLine: entries.find(({ name }) => name === undefined)?.line ?? (changed && lineAt(file, changed.span)),
    browserFolders,
    mayBeForBrowser: browserFolders.length === 0 && !targets.some((target) => NODE_TARGET.test(target)),
  };
}

/** Objects with an `alias` that are no part of another literal, as in `config.resolve = { alias }`. */
function looseSettings(values: readonly Value[]): readonly ValueId[] {
  const parts = values.flatMap((value): readonly ValueId[] => {
    if (value.kind === 'array') return value.elements.map((element) => element.value);
    return value.kind === 'object' ? value.members.flatMap((member) => (member.kind === 'accessor' ? [] : [member.value])) : [];
  });
  const nested = new Set(parts);
  return values.flatMap((value, id) => {
    const alias = propertyOf(value, 'alias');
    return alias !== undefined && values[alias]?.kind !== 'constant' && !nested.has(id) ? [id] : [];
  });
}

function webpackAliases(file: ConfigFile, { name, value, line }: Entry): readonly Alias[] {
  if (name === undefined) return [];
  const written = file.facts.values[value];
  const isIgnoredModule = written?.kind === 'constant' && written.value === false;
  const targets = isIgnoredModule ? [] : textsAt(file, value);
  if (name.endsWith('$')) return [{ pattern: name.slice(0, -1), targets, line }];
  return name.includes('*') ? [{ pattern: name, targets, line }] : withSubpaths(name, targets, line);
}

/** Empty unless every build in the file is for a browser, which is webpack's default, and has known entries. */
function browserFoldersOf(file: ConfigFile, objects: readonly Value[]): readonly string[] {
  const folders = objects.flatMap((build) => {
    const [entry, target, context] = ['entry', 'target', 'context'].map((key) => propertyOf(build, key));
    if (entry === undefined) return [];
    const isForBrowser = target === undefined || textsAt(file, target)?.some((text) => /^(?:web|browserslist)/.test(text)) === true;
    const base = context === undefined ? '' : textAt(file, context);
    if (!isForBrowser || base === undefined) return [undefined];
    const named = entriesOf(file, entry).flatMap(({ value }) => itemsAt(file, value));
    const paths = named.map((id) => textAt(file, id)).filter((text) => text === undefined || /^[./]/.test(text));
    return paths.map((text) => (text === undefined ? undefined : inRepository(absolutePath(file.home, base, text))));
  });
  return folders.every((path) => path !== undefined) ? folders.map((path) => (/\.\w+$/.test(path) ? directoryOf(path) : path)) : [];
}

/** By the DOCS.md of babel-plugin-module-resolver. Aliases come before `root`. Those of `env.test` lead to mocks. */
function babelTable(file: ConfigFile): AliasTable {
  const { values } = file.facts;
  const forTests = values.flatMap((value) => {
    const env = propertyOf(value, 'env');
    const test = env === undefined ? undefined : propertyOf(values[env], 'test');
    return test === undefined ? [] : (values[test] ?? []);
  });
  const uses = values.flatMap((value) => {
    if (forTests.some(({ span }) => span[0] <= value.span[0] && value.span[1] <= span[1])) return [];
    const [plugin, options] = value.kind === 'array' ? value.elements : [];
    return options !== undefined && BABEL_PLUGIN.test(textAt(file, plugin?.value) ?? '') ? [babelOptions(file, options.value)] : [];
  });
  return {
    path: file.path,
    aliases: uses.flatMap(({ aliases }) => aliases),
    unreadLine: uses.find(({ unreadLine }) => unreadLine !== undefined)?.unreadLine,
    browserFolders: [],
  };
}

function babelOptions(file: ConfigFile, id: ValueId): Pick<AliasTable, 'aliases' | 'unreadLine'> {
  const options = file.facts.values[id];
  const line = lineAt(file, options?.span);
  const [cwd, root, custom] = ['cwd', 'root', 'resolvePath'].map((key) => propertyOf(options, key));
  const directory = cwd === undefined ? '' : textAt(file, cwd)?.replace(/^(?:babelrc|packagejson)$/, '');
  if (directory === undefined || custom !== undefined) return { aliases: [], unreadLine: line };
  const placed = (path: string): string => absolutePath(file.home, directory, path);
  const entries = entriesOfSetting(file, id);
  const aliases = entries.flatMap(({ name, value, line: at }) => {
    const targets = textsAt(file, value)?.map((target) => (/^\.\.?(?:\/|$)/.test(target) ? placed(target) : target));
    return name === undefined ? [] : babelAliases(name, targets, at);
  });
  const roots = root === undefined ? [] : textsAt(file, root);
  const hasUnreadRoot = roots === undefined || roots.some((path) => path.includes('*'));
  const targets = (roots ?? []).filter((path) => !path.includes('*')).map((path) => `${placed(path)}/*`);
  return {
    aliases: [...aliases, { pattern: '*', targets, line, isRoot: true }],
    unreadLine: entries.find(({ name }) => name === undefined)?.line ?? (hasUnreadRoot ? line : undefined),
  };
}

function babelAliases(name: string, targets: readonly string[] | undefined, line: number): readonly Alias[] {
  if (!name.startsWith('^') && !name.endsWith('$')) return withSubpaths(name, targets, line);
  const [, start, group, end] = SIMPLE_EXPRESSION.exec(name) ?? [];
  if (start === undefined) return [{ pattern: `${LITERAL_START.exec(name)?.[1] ?? ''}*`, targets: undefined, line }];
  const pattern = start.replaceAll(/\\(\W)/g, '$1') + (group === undefined && end !== undefined ? '' : '*');
  const whole = group === undefined ? pattern.replace('*', '') : pattern;
  const rest = group === undefined ? '' : '*';
  return [{ pattern, targets: targets?.map((target) => target.replaceAll('\\0', () => whole).replaceAll('\\1', rest)), line }];
}

function withSubpaths(name: string, targets: readonly string[] | undefined, line: number): readonly Alias[] {
  return [
    { pattern: name, targets, line },
    { pattern: `${name}/*`, targets: targets?.map((target) => `${target}/*`), line },
  ];
}

/** The entries of `alias` in an object of settings. Settings that are not written out may have any. */
function entriesOfSetting(file: ConfigFile, id: ValueId): readonly Entry[] {
  const alias = propertyOf(file.facts.values[id], 'alias');
  if (alias === undefined) return entriesOf(file, id).filter(({ name }) => name === undefined);
  return itemsAt(file, alias).flatMap((table) => [...entriesOf(file, table), ...assignedEntries(file, table)]);
}

/** `alias.Lib = …` may depend on a condition, so it is not read. */
function assignedEntries(file: ConfigFile, table: ValueId): readonly Entry[] {
  return file.facts.functions
    .flatMap(({ body }) => nodesIn(body))
    .filter((node) => node.kind === 'write' && node.target.kind === 'member' && node.target.object === table)
    .map(({ span }) => ({ name: undefined, value: table, line: lineAt(file, span) }));
}

function entriesOf(file: ConfigFile, id: ValueId): readonly Entry[] {
  const object = file.facts.values[id];
  if (object?.kind !== 'object') return [{ name: undefined, value: id, line: lineAt(file, object?.span) }];
  return object.members.map((member) => {
    const line = lineAt(file, member.span);
    if (member.kind === 'accessor') return { name: member.key, value: id, line };
    if (member.kind === 'spread') return { name: undefined, value: member.value, line };
    return { name: member.kind === 'property' ? member.key : textAt(file, member.key), value: member.value, line };
  });
}

/** For a setting that takes a text or a list of them. */
function textsAt(file: ConfigFile, id: ValueId): readonly string[] | undefined {
  const texts = itemsAt(file, id).map((item) => textAt(file, item));
  return texts.every((text) => text !== undefined) ? texts : undefined;
}

function lineAt({ facts }: ConfigFile, span: Span | undefined): number {
  return lineOf(facts.lineStarts, span?.[0] ?? 0) + 1;
}
