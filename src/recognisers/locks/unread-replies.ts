/** Which locks are taken without reading the reply? After a bare `await redis.set(key, owner, 'NX')`, every caller goes on as the holder. */
import { operationsIn } from '../../link/callgraph/index.ts';
import { GET_OR_HGET, isLockHelperName } from '../../link/heuristics/index.ts';
import {
  argumentId,
  callsIncludingCallbacks,
  isInFinally,
  isSameSyntax,
  nearestFunctionName,
  parameterIds,
  startsAfter,
  usesOf,
  type FileUnit,
} from '../../link/ir/index.ts';
import type { NamedCall } from '../../link/program-facts.ts';
import { namedCall, type CallRef, type Program } from '../../link/values/index.ts';
import { isLockKey } from './model/keys.ts';
import { usesOutcome } from './model/results.ts';
import { releasesInFile } from './releases/release-sites.ts';

export function unreadLockRepliesIn(program: Program, unit: FileUnit): readonly NamedCall[] {
  return operationsIn(program, unit, 'remote-call').flatMap(({ call, callee: { operation, library, on } }) => {
    const facts = library.category === 'cache' ? library.locks?.[operation.lock ?? ''] : undefined;
    const ref = { unit, call };
    const id = argumentId(call, 0);
    if (facts === undefined || id === undefined || readsReply(program, ref) || isReadBack(ref)) return [];
    const releases = releasesInFile(program, ref, { primitive: { ref, library, operation, facts, receiver: on, key: { unit, id } } });
    // A flag that is set once and cleared later needs no reply.
    const isHelper = isLockHelperName(nearestFunctionName(unit, call.function) ?? '');
    const isLock = releases.some((release) => isHelper || (isLockKey({ unit, id }) && isInFinally(unit, release.call)));
    return isLock ? namedCall(ref) : [];
  });
}

/** A callback gets the reply after the error. */
function readsReply(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const callback = unit.value(argumentId(call, -1));
  if (callback?.kind !== 'function') return usesOutcome(program, ref);
  const { parameters = [] } = unit.function(callback.function) ?? {};
  return (
    parameters.some(({ rest }) => rest) ||
    parameterIds(unit, callback.function)
      .slice(1)
      .some((id) => usesOf(program, unit).has(id))
  );
}

/** `if ((await redis.get(key)) === owner)` tells the holder too. */
function isReadBack({ unit, call }: CallRef): boolean {
  return callsIncludingCallbacks(unit, call.function).some(
    (later) =>
      later !== call &&
      startsAfter(later, call) &&
      !isInFinally(unit, later) &&
      GET_OR_HGET.test(unit.callName(later)) &&
      isSameSyntax(unit, argumentId(later, 0), argumentId(call, 0)),
  );
}
