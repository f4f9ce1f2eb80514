/** A holder that takes a fencing token means its key as a lock, even if it never releases it. A throttle needs no token. */
import { FENCING_TOKEN, TOKEN_NAME } from '../../../link/heuristics/index.ts';
import type { CriticalSection } from '../../../link/program-facts.ts';
import { variableNamesOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { callsAfter } from '../model/position.ts';
import { resultValues } from '../model/results.ts';
import { advancesCounter } from './token-origin.ts';

/** Whether the acquiring function takes a fencing token, and none of its harmful writes has any fence. */
export function ignoresFencingToken(program: Program, acquire: CallRef, { effects }: CriticalSection): boolean {
  const writes = effects.filter(({ late }) => late !== 'harmless' && late !== 'unknown');
  return writes.length > 0 && writes.every(({ fence }) => fence === 'none') && takesFencingToken(program, acquire);
}

/** `const { fencingToken } = lease`, `await nextFencingToken()` or `const token = await redis.incr(key)`. */
function takesFencingToken(program: Program, { unit, call: acquire }: CallRef): boolean {
  if (unit.facts.bindings.some((binding) => binding.function === acquire.function && FENCING_TOKEN.test(binding.name))) return true;
  return callsAfter(unit, acquire).some((call) => {
    if (FENCING_TOKEN.test(unit.callName(call))) return true;
    const names = [...resultValues(unit, call)].flatMap((id) => variableNamesOf(unit, id));
    return names.some((name) => TOKEN_NAME.test(name)) && advancesCounter(program, { unit, call });
  });
}
