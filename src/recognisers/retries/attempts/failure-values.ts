/** Recognises values that represent a failure: error classes, HTTP status codes and state names. */
import { flowsFromRef } from '../../../link/dataflow/index.ts';
import { DISCONNECTED_STATE, FAILED_STATE, RESULT_KIND_FIELD, SUCCEEDED_STATE } from '../../../link/heuristics/index.ts';
import { rootOf, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { asNumber, type Program, type Ref } from '../../../link/values/index.ts';
import { isAsyncResult } from '../conditions/call-results.ts';
import { asPropertyRead } from '../conditions/expressions.ts';

/** Matches a global or imported class whose name ends in `Error`, and project classes that extend one. */
export function isErrorClass(program: Program, unit: FileUnit, id: ValueId): boolean {
  return flowsFromRef(
    { unit, id },
    {
      edges: [],
      follow: (_value, ref) => {
        const type = program.evaluate(ref);
        if (type.is !== 'class') return [];
        const base = type.unit.class(type.class)?.extends;
        return base === undefined ? [] : [{ unit: type.unit, id: base }];
      },
      matches: (_value, ref) => {
        const type = program.evaluate(ref);
        if (type.is === 'global') return type.name.endsWith('Error');
        return type.is === 'external' && (type.path.at(-1) ?? '').endsWith('Error');
      },
    },
  ).found;
}

/** Matches `new Error(…)`, with any error class. */
export function isNewError(program: Program, ref: Ref): boolean {
  const call = ref.unit.callOf(ref.id);
  return call?.construct === true && isErrorClass(program, ref.unit, call.callee);
}

/** Packages name their status constants after the reason phrases of RFC 9110 and RFC 6585. */
const STATUS_BY_NAME: ReadonlyMap<string, number> = new Map(
  Object.entries({
    ok: 200,
    created: 201,
    badrequest: 400,
    requesttimeout: 408,
    toomanyrequests: 429,
    internalservererror: 500,
    badgateway: 502,
    serviceunavailable: 503,
    gatewaytimeout: 504,
  }),
);

/** The number for `429`, or for a package's constant such as `HttpStatus.TOO_MANY_REQUESTS`. */
export function statusCodeAt(program: Program, unit: FileUnit, id: ValueId): number | undefined {
  const value = program.evaluate({ unit, id });
  if (value.is === 'constant') return asNumber(value);
  return STATUS_BY_NAME.get((unit.identifier(id) ?? '').replaceAll('_', '').toLowerCase());
}

/** Matches `result.status === 'rejected'`, `result.status !== 'ok'` and `update.connection === 'close'`. */
export function isFailedState(unit: FileUnit, field: ValueId, state: string, isEqual: boolean): boolean {
  const read = asPropertyRead(unit, field);
  if (read === undefined) return false;
  if (read.property === 'connection') return isEqual && DISCONNECTED_STATE.test(state);
  const meansFailure = isEqual ? FAILED_STATE.test(state) : SUCCEEDED_STATE.test(state);
  return meansFailure && RESULT_KIND_FIELD.test(read.property) && isAsyncResult(unit, rootOf(unit.facts, read.object));
}
