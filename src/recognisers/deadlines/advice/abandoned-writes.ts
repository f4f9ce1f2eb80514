/** Recognises writes that a timeout makes unsafe, because the server may still complete them while the caller sees a failure. */
import { callbackEdgeOf, callersInFile } from '../../../link/callgraph/index.ts';
import { flowsTo } from '../../../link/dataflow/index.ts';
import { CREATED_ID } from '../../../link/heuristics/index.ts';
import type { CallEvent, FileUnit } from '../../../link/ir/index.ts';
import { callPathOf, libraryCalleeOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { isNamedAsRead } from '../../../models/side-effects/index.ts';
import { operationsByCallers } from '../../../models/summaries/index.ts';
import { hazardOfCall, type Hazard } from '../model/hazard.ts';
import { hasStableKey, isIdempotent, possibleWrites } from './request-effects.ts';
import { callbackResponses } from './streamed-responses.ts';

/** The precondition that a timeout on a possible write violates. Even one that is safe to repeat may be undone after it succeeded. */
export function violatedByWrite(program: Program, ref: CallRef, reported: CallRef): Hazard | undefined {
  const callee = libraryCalleeOf(program, ref) ?? operationsByCallers(program, ref)[0];
  if (callee?.operation.is !== 'remote-call') return undefined;
  const writes = possibleWrites(program, ref, callee);
  if (writes.length === 0) return undefined;
  const hazard = hazardOfCall('no-keyless-write', ref, reported);
  const isSafeToRepeat = (write: CallRef): boolean => isIdempotent(program, write, callee) || hasStableKey(program, write, callee);
  if (writes.every(isSafeToRepeat)) return { ...hazard, isGuess: true };
  const losesId = readsId(program, ref) && !writes.every((write) => isNamedAsRead(program, callPathOf(write), callee));
  return losesId ? { ...hazard, unmet: 'no-created-id' } : hazard;
}

/** Whether the code reads an id from the response, as in `response.data.server.id`. Returns are followed to callers in the same file. */
function readsId(program: Program, { unit, call }: CallRef): boolean {
  return flowsTo(program, unit, [call.result, ...callbackResponses(unit, call)], {
    edges: ['same', 'object', 'element'],
    follow: (use) => {
      if (use.as === 'callee') return [use.call.result, ...callbackResponses(unit, use.call)];
      if (use.as === 'argument') return isUnwrapping(unit, use.call) ? [use.call.result] : [];
      if (use.as !== 'return') return undefined;
      const fn = { unit, function: use.function };
      return [callbackEdgeOf(fn), ...callersInFile(program, fn)].flatMap((edge) => edge?.call.result ?? []);
    },
    matches: (use) => use.as === 'object' && CREATED_ID.test(String(use.property)),
  }).found;
}

function isUnwrapping(unit: FileUnit, call: CallEvent): boolean {
  return ['parse', 'firstValueFrom', 'lastValueFrom'].includes(unit.callName(call));
}
