/** Recognises calls on a branch that the arguments of every known caller rule out. */
import { callersOf } from '../../../link/callgraph/index.ts';
import { functionAndParents, GuardSearch, type Guard } from '../../../link/ir/index.ts';
import type { Deadline } from '../../../link/program-facts.ts';
import { frameOfCall, isRuledOut, isSkippedFallback, truthOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { readsSetting } from '../model/settings.ts';

/** The deadline of a call that no known caller reaches. It is unknown, because a caller outside the analysed code may reach it. */
export const unreachedByCallers: Deadline = { kind: 'unknown', reason: 'no known caller reaches this call', seen: 'importer-exempts' };

/** `if (!options) return fetch(url)`, where every caller passes `options`. A test of a setting rules nothing out. */
export function isUnreachedByCallers(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  if (!isRuledOutByAll(program, ref, isRuledOut)) return false;
  const failsByDefault = ({ test: id, wanted }: Guard): boolean =>
    truthOf(program.evaluate({ unit, id })) === !wanted && readsSetting(program, { unit, id });
  return !new GuardSearch(unit, failsByDefault).finds(call, call.function);
}

/** `client ?? new Redis()`, where every caller passes `client`. Other conditions do not count, as they may be lazy initialisation. */
export function isUnusedFallback(program: Program, ref: CallRef): boolean {
  return isRuledOutByAll(program, ref, (_, { unit, call }, frame) => isSkippedFallback(program, { unit, call, frame }));
}

/** Tests the callers of the nearest enclosing function that has any. False if there are none. */
function isRuledOutByAll(program: Program, { unit, call }: CallRef, rulesOut: typeof isRuledOut): boolean {
  for (const { id } of functionAndParents(unit, call.function)) {
    const callers = callersOf(program, { unit, function: id });
    if (callers.length === 0) continue;
    return callers.every((caller) => {
      const frame = frameOfCall(program, caller.target, caller);
      return frame !== undefined && rulesOut(program, { unit, call }, frame, id);
    });
  }
  return false;
}
