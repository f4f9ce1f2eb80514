/**
 * Treats the functions of an exported object like methods, unless some code uses the object as a whole:
 * `export const couriers = { order() {} }`, or `couriers.order = () => {}; module.exports = couriers`.
 */
import { memoByOwner } from '../base/memoise-by-key.ts';
import { nameOf } from '../contexts/index.ts';
import { spansAround, type FileFacts, type Span, type ValueId } from '../extract/index.ts';
import type { UserFile } from './input.ts';
import type { Modules } from './modules.ts';
import { importsOf } from './syntax/imports.ts';
import { exportsName, importAliasesOf } from './syntax/module-links.ts';
import { usesOf } from './syntax/uses.ts';
import { codeAfter, codeBefore, matchesOutsideComments } from './syntax/views.ts';

export interface Member {
  readonly name: string;
  /** The span of the function, which may be declared elsewhere in the file. */
  readonly span: Span;
}

/** The member of an exported object that contains the offset. */
export function memberAround(modules: Modules, path: string, facts: FileFacts, offset: number): Member | undefined {
  for (const exported of facts.exports) {
    if (exported.kind !== 'value' || exported.name === 'default') continue;
    const member = functionIn(facts, exported.value, offset);
    if (member !== undefined) return isUsedOnlyByMember(modules, path, exported.name) ? member : undefined;
  }
  const [only, ...others] = facts.exports;
  return only?.kind === 'module' && others.length === 0 ? assignedMember(modules, path, facts, only.value, offset) : undefined;
}

function functionIn({ values, functions }: FileFacts, id: ValueId, offset: number): Member | undefined {
  const object = values[id];
  const member = object?.kind === 'object' ? object.members.find(({ span: [start, end] }) => start <= offset && offset < end) : undefined;
  if (member?.kind !== 'property') return undefined;
  const value = values[member.value];
  const facts = value?.kind === 'function' ? functions[value.function] : undefined;
  return facts && { name: member.key, span: facts.span };
}

/** The start of a top-level statement, up to its function: `couriers.order = `. */
const ASSIGNMENT = /(?:^|\n)([\w$]{1,100})\.([\w$]{1,100}) ?= ?$/;

/** A function that is assigned to a member of the object in `module.exports`. */
function assignedMember(modules: Modules, path: string, facts: FileFacts, id: ValueId, offset: number): Member | undefined {
  const file = modules.user(path);
  const span = spansAround(facts.functions, offset).find(({ kind }) => kind !== 'module')?.span;
  if (file === undefined || span === undefined || facts.values[id]?.kind !== 'object') return undefined;
  const [, object, name] = ASSIGNMENT.exec(codeBefore(file, span[0])) ?? [];
  const variables = facts.bindings.filter(({ writes }) => writes.some(({ value }) => value === id));
  if (name === undefined || object === undefined || variables.length !== 1 || variables[0]?.name !== object) return undefined;
  const escapes = wholeUsesOf(file, object).some((at) => !/^module\.exports ?= ?$/.test(codeBefore(file, at).split('\n').at(-1) ?? ''));
  const importers = modules.importersOf(path).map((importer) => modules.user(importer));
  const isUsedByMember = importers.length > 0 && importers.every((importer) => importer !== undefined && readsOnlyMembers(importer, path));
  return !escapes && isUsedByMember ? { name, span } : undefined;
}

/** Each import of the module is `const couriers = require(…)`, and that variable is neither used as a whole nor exported. */
function readsOnlyMembers(file: UserFile, path: string): boolean {
  const imports = importsOf(file).filter(({ specifier }) => nameOf(specifier) === nameOf(path));
  return (
    imports.length > 0 &&
    imports.every(
      ({ namespace, span: [start, end] }) =>
        namespace !== undefined &&
        /(?<!export )\b(?:const|let|var) [\w$]{1,100} {0,40}= ?$/.test(codeBefore(file, start)) &&
        /^ ?\) ?[;\n]/.test(codeAfter(file, end)) &&
        !usesWholeObject(file, namespace) &&
        !exportsName(file, namespace),
    )
  );
}

/** The files that use each object name. The list is empty if any file uses the object as a whole. */
const usersByName = memoByOwner<readonly UserFile[]>();

/** Another file must use the object. An unreferenced object may be autoloaded and used as a whole. */
function isUsedOnlyByMember(modules: Modules, path: string, name: string): boolean {
  const users = usersByName(modules, name, () => {
    const naming = [...modules.usersContaining(name)];
    return naming.some((file) => usesWholeObject(file, name)) ? [] : naming.filter((file) => usesOf(file, name).length > 0);
  });
  return users.some((file) => file.path !== path);
}

/** The text after the name in `register(couriers)` or `couriers[key]`, but not in `couriers.order` or in prose. */
const AFTER_WHOLE_OBJECT = /^!?(?:\s{0,40}(?:[,)}\];[|&]|\?(?!\.[\w$])|$)|[ \t]{0,40}\r?\n(?!\s{0,40}\??\.)| (?::|as |satisfies ))/;

function usesWholeObject(file: UserFile, name: string): boolean {
  return importAliasesOf(file, name).length > 0 || matchesOutsideComments(file, `${name} as `) || wholeUsesOf(file, name).length > 0;
}

function wholeUsesOf(file: UserFile, name: string): readonly number[] {
  return usesOf(file, name).filter((at) => AFTER_WHOLE_OBJECT.test(codeAfter(file, at + name.length)));
}
