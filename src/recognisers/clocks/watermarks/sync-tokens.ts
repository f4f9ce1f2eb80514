/** Finds watermarks that a client keeps: the server responds with its current time, and the client sends it back to get later changes. */
import {
  CHANGED_SINCE,
  LAST_PREFIX,
  LAST_SYNC,
  RESPONDER,
  SYNC_TOKEN_FIELD,
  SYNC_TOKEN_PARAMETER,
  WATERMARK,
} from '../../../link/heuristics/index.ts';
import { argumentId, callsNamed, contains, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { literalFieldsIn, type FieldWrite } from '../code/fields.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { accessedProperty, findValues, stringAt } from '../code/values.ts';
import { isLocalData } from '../storage/record-sources.ts';
import { decisionAtReading } from '../times/decision.ts';
import { latestReading } from '../times/latest-reading.ts';
import { boundsRequestOrFilter } from './flow.ts';

/** Matches `return { changes: await changedSince(query.since), serverTime: Date.now() }`. */
export function syncTokensIn(program: Program, unit: FileUnit): readonly ClockDecision[] {
  return literalFieldsIn(unit)
    .filter(({ key }) => SYNC_TOKEN_FIELD.test(key))
    .flatMap((token) => {
      const reading = latestReading(program, unit, token.value);
      if (reading === undefined || !mayBeResponse(program, unit, token.container)) return [];
      const boundsChanges = tokensInRequest(program, unit, token).some((id) => boundsRequestOrFilter(program, unit, id));
      return boundsChanges ? [decisionAtReading(reading, 'watermark', token.key)] : [];
    });
}

/** Matches `res.json(literal)`, and a literal that goes to no call and so is presumably returned. */
export function mayBeResponse(program: Program, unit: FileUnit, literal: ValueId): boolean {
  const call = receivingCall(program, unit, literal);
  return call === undefined || RESPONDER.test(unit.callName(call));
}

/** The values in the same handler that may be the token of an earlier response. */
function tokensInRequest(program: Program, unit: FileUnit, token: FieldWrite): readonly ValueId[] {
  const handler = owningFunctionAt(unit, token.span);
  if (handler === undefined) return [];
  const fields = findValues(
    unit,
    ({ span }, id) => contains(handler.span, span) && isRequestNameFor(token.key, accessedProperty(unit, id)) && !isLocalData(unit, id),
  );
  const parameters = handler.parameters.filter(({ name }) => isRequestNameFor(token.key, name));
  const searchParams = callsNamed(unit, ['get'])
    .filter((call) => contains(handler.span, call.span) && unit.identifier(unit.receiverId(call)) === 'searchParams')
    .filter((call) => isRequestNameFor(token.key, stringAt(unit, argumentId(call, 0))));
  return [...fields, ...searchParams.map(({ result }) => result), ...parameters.map(({ value }) => value)];
}

/** Many responses have a `timestamp` or `lastModified`, so those keys need a specific request name: `lastPulledAt`, `modifiedSince`. */
function isRequestNameFor(responseKey: string, name = ''): boolean {
  if (responseKey === 'timestamp') return LAST_SYNC.test(name);
  return LAST_PREFIX.test(responseKey) ? CHANGED_SINCE.test(name) : WATERMARK.test(name) || SYNC_TOKEN_PARAMETER.test(name);
}
