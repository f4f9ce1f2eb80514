/** Treats the functions of `export const couriers = { order() {} }` like methods, unless some code uses the object as a whole. */
import type { FileFacts, Span, ValueId } from '../extract/index.ts';
import type { UserFile } from './input.ts';
import type { Modules } from './modules.ts';
import { importAliasesOf } from './syntax/module-links.ts';
import { usesOf } from './syntax/uses.ts';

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
  return undefined;
}

function functionIn({ values, functions }: FileFacts, id: ValueId, offset: number): Member | undefined {
  const object = values[id];
  const member = object?.kind === 'object' ? object.members.find(({ span: [start, end] }) => start <= offset && offset < end) : undefined;
  if (member?.kind !== 'property') return undefined;
  const value = values[member.value];
  const facts = value?.kind === 'function' ? functions[value.function] : undefined;
  return facts && { name: member.key, span: facts.span };
}

/** The files that use each object name. The list is empty if any file uses the object as a whole. */
const known = new WeakMap<Modules, Map<string, readonly UserFile[]>>();

/** Another file must use the object. An unreferenced object may be autoloaded and used as a whole. */
function isUsedOnlyByMember(modules: Modules, path: string, name: string): boolean {
  const byName = known.get(modules) ?? new Map<string, readonly UserFile[]>();
  let users = byName.get(name);
  if (users === undefined) {
    const naming = [...modules.usersContaining(name)];
    users = naming.some((file) => usesWholeObject(file, name)) ? [] : naming.filter((file) => usesOf(file, name).length > 0);
    known.set(modules, byName.set(name, users));
  }
  return users.some((file) => file.path !== path);
}

/** The text after the name in `register(couriers)` or `couriers[key]`, but not in `couriers.order` or in prose. */
const AFTER_WHOLE_OBJECT = /^!?(?:\s{0,40}(?:[,)}\];[|&]|\?(?!\.[\w$])|$)|[ \t]{0,40}\r?\n(?!\s{0,40}\??\.)| (?::|as |satisfies ))/;

function usesWholeObject(file: UserFile, name: string): boolean {
  return (
    importAliasesOf(file, name).length > 0 ||
    file.text.includes(`${name} as `) ||
    usesOf(file, name).some((at) => AFTER_WHOLE_OBJECT.test(file.text.slice(at + name.length, at + name.length + 100)))
  );
}
