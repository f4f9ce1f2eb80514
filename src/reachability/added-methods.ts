/**
 * Recognises a method that a subclass adds and that its library base class therefore never calls:
 * `class Registry extends Service { async withModel() {} }`.
 */
import type { ClassFacts, FileFacts } from '../extract/index.ts';
import type { Modules } from './modules.ts';
import { matchesOutsideComments } from './syntax/views.ts';

/** If this many other files extend the same base class and none declares the method, it is not part of the base class's contract. */
const MIN_OTHER_SUBCLASSES = 8;

/** Names that may be optional hooks of the base class: `willSendRequest`, `alarm`, `canActivate`. */
const POSSIBLE_HOOK = /^(?:(?:will|did|should|can|is|has|get|set|transform|validate|process|resolve)[A-Z]\w*|[a-z]+)$/;

export function isAddedMethod(modules: Modules, path: string, facts: FileFacts, owner: ClassFacts, name: string): boolean {
  const parent = owner.extends === undefined ? undefined : facts.values[owner.extends];
  if (parent?.kind !== 'import' || parent.name === 'default' || owner.implements.length > 0 || POSSIBLE_HOOK.test(name)) return false;
  const extended = new RegExp(`\\bextends\\s{1,5}${parent.name.replaceAll('$', '\\$')}(?![\\w$.])`);
  const subclasses = [...modules.usersContaining(parent.name)].filter(
    (file) => file.path !== path && matchesOutsideComments(file, extended),
  );
  const declared = new RegExp(
    `^[ \\t]*(?:(?:public|protected|private|override|static|async|abstract|readonly)\\s{1,5}){0,5}\\*?${name.replaceAll('$', '\\$')}\\s{0,5}[(<=:?]`,
    'm',
  );
  return (
    subclasses.length >= MIN_OTHER_SUBCLASSES &&
    !subclasses.some((file) => file.text.includes(name) && matchesOutsideComments(file, declared))
  );
}
