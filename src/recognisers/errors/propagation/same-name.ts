/** Finds candidates for a method on an unresolved receiver, `models.users.loadByEmail(mail)`, among the project's functions by name. */
import { DATA_ACCESS_SUFFIX, isTestOrMockPath } from '../../../link/heuristics/index.ts';
import { append, isUsedAsPromise, methodCalls, type FileUnit } from '../../../link/ir/index.ts';
import { defineLocalQuery, defineQuery, limits } from '../../../link/query/index.ts';
import type { Callee, CallRef, Program } from '../../../link/values/index.ts';
import type { DeclaredFunction } from './calls.ts';

/** A name of several words, such as `getMembers`. A bare `get` identifies nothing. */
const COMPOUND_NAME = /[a-z]{2}[A-Z]\w*$/;

/** Empty if only a part of the program is analysed, because unread files may use the name too. */
export function functionsWithSameName(program: Program, { unit, call }: CallRef, unresolved: Callee): readonly DeclaredFunction[] {
  const name = unit.methodName(call);
  const belongsToPackage = unresolved.is === 'external';
  const isUnawaited = !isUsedAsPromise(call);
  if (belongsToPackage || isUnawaited || !COMPOUND_NAME.test(name)) return [];
  const found = functionsByName(program).get(name) ?? [];
  return found.length > limits.errors.functionsWithSameName ? [] : found;
}

/** Whether the receiver is named after the candidate's file, class or parent function: `UserModel.load()` and `models/user.ts`. */
export function receiverNamesOwner(ref: CallRef, { unit, facts }: DeclaredFunction): boolean {
  const receiver = stem(ref.unit.identifier(ref.unit.receiverId(ref.call)));
  const fileName = unit.path.split('/').at(-1)?.split('.')[0];
  const owners = [fileName, unit.function(facts.parent)?.name, unit.class(facts.class)?.name];
  return receiver.length > 2 && owners.some((owner) => stem(owner) === receiver);
}

/** `updateMany(ids) { return this.storage.updateMany(ids); }` is no evidence of what the name does. */
export function delegatesToSameName({ unit, facts: { id, name = '' } }: DeclaredFunction): boolean {
  return methodCalls(unit, name).some(({ call }) => call.function === id);
}

/** `user` of `UserModel`, `users` and `user-service`. */
function stem(name = ''): string {
  return name
    .toLowerCase()
    .replace(/[^a-z\d]/g, '')
    .replace(DATA_ACCESS_SUFFIX, '')
    .replace(/s$/, '');
}

const functionsByName = defineQuery(
  (program: Program): ReadonlyMap<string | undefined, readonly DeclaredFunction[]> => {
    const byName = new Map<string | undefined, DeclaredFunction[]>();
    for (const path of program.files ?? []) {
      const unit = isTestOrMockPath(path) ? undefined : program.unit(path);
      for (const fn of unit ? functionsWithCompoundName(unit) : []) append(byName, fn.facts.name, fn);
    }
    return byName;
  },
  { initial: new Map() },
);

const functionsWithCompoundName = defineLocalQuery((unit: FileUnit): readonly DeclaredFunction[] =>
  unit.facts.functions.filter(({ name = '' }) => COMPOUND_NAME.test(name)).map((facts) => ({ unit, facts })),
);
