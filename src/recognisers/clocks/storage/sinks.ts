/** Which remote calls a value reaches. The search follows it forwards through objects, arrays, strings and project functions. */
import { search } from '../../../link/dataflow/index.ts';
import { CONDITION_KEY, OVERWRITE, VALUE_PRESERVING_CALL } from '../../../link/heuristics/index.ts';
import { usesOfValue, type CallEvent, type FileUnit, type FunctionId, type Use, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef, Program, Ref } from '../../../link/values/index.ts';
import { callbackParameters, hasNoProjectCallee, invocationsOf, receivingParameters } from '../code/calls.ts';
import { looksLikeSave, sendsArguments } from './remote-calls.ts';

/** A call that sends the value to another process. */
export interface Sink extends CallRef {
  /** The keys that the value is nested under, innermost first: `['id', 'data']` for `create({ data: { id: value } })`. */
  readonly keys: readonly string[];
}

/** An expression that is the tracked value, or contains it under `keys`. */
interface Carrier extends Ref {
  readonly keys: readonly string[];
  /** The call through which the search entered the current function. */
  readonly entry?: CallRef & { readonly callee: FunctionId };
}

/** The remote calls that the value reaches, nearest first. */
export function sinksOf(program: Program, unit: FileUnit, id: ValueId): readonly Sink[] {
  const sinks: Sink[] = [];
  search<Carrier>([{ unit, id, keys: [] }], {
    order: 'breadth-first',
    key: (carrier) => carrier.unit.value(carrier.id),
    next: (carrier) =>
      usesOfValue(carrier.unit, carrier.id).flatMap((use) => {
        const call = use.as === 'argument' ? sendingCall(program, carrier.unit, use.call) : undefined;
        if (call === undefined) return nextCarriers(program, carrier, use);
        sinks.push({ unit: carrier.unit, call, keys: carrier.keys });
        return [];
      }),
    maxNodes: 'clocks.sinkValues',
  });
  return sinks;
}

export function leavesProcess(program: Program, unit: FileUnit, id: ValueId): boolean {
  return sinksOf(program, unit, id).length > 0;
}

/** Whether the value replaces data in a remote store, as in `update({ data: value })`. A use in the query's filter does not count. */
export function overwritesStoredData(program: Program, { unit, id }: Ref): boolean {
  return sinksOf(program, unit, id).some(
    (sink) => OVERWRITE.test(sink.unit.callName(sink.call)) && !sink.keys.some((key) => CONDITION_KEY.test(key)),
  );
}

/** The call that sends the arguments of `call`: that call itself, or `save` in `await new Order(fields).save()`. */
function sendingCall(program: Program, unit: FileUnit, call: CallEvent): CallEvent | undefined {
  if (sendsArguments(program, unit, call)) return call;
  if (!call.construct) return undefined;
  return unit.index.callsNamed.get('save')?.find((save) => unit.receiverId(save) === call.result && looksLikeSave(unit, save));
}

function nextCarriers(program: Program, carrier: Carrier, use: Use): readonly Carrier[] {
  switch (use.as) {
    case 'same':
    case 'part':
    case 'element':
    case 'spread':
      return [{ ...carrier, id: use.by }];
    case 'property':
      return [{ ...carrier, id: use.by, keys: [...carrier.keys, use.key] }];
    case 'object':
      return throughMember(carrier, use.by, use.property);
    case 'callee':
      return [{ ...carrier, id: use.call.result }];
    case 'argument':
      return throughArgument(program, carrier, use.call, use.index);
    default:
      return mappedArrays(carrier.unit, use).map((id) => ({ ...carrier, id }));
  }
}

/** Follows `request.rows` if the value is under `rows`, a conversion such as `value.toString()`, and `row` in `rows.map((row) => …)`. */
function throughMember(carrier: Carrier, member: ValueId, property: string | ValueId): readonly Carrier[] {
  const { unit, keys } = carrier;
  if (property === keys.at(-1)) return [{ unit, id: member, keys: keys.slice(0, -1) }];
  if (property !== 'map') return VALUE_PRESERVING_CALL.test(String(property)) ? [{ ...carrier, id: member }] : [];
  return invocationsOf(unit, member)
    .flatMap((call) => callbackParameters(unit, call).slice(0, 1))
    .map((id) => ({ ...carrier, id }));
}

/** Follows an argument into the callee, into the array that it is pushed on to, and into a result that wraps it. */
function throughArgument(program: Program, carrier: Carrier, call: CallEvent, index: number): readonly Carrier[] {
  const { unit, keys } = carrier;
  const name = unit.callName(call);
  const next = receivingParameters(program, unit, call, index).map((parameter): Carrier => ({
    unit: parameter.unit,
    id: parameter.id,
    keys,
    entry: { unit, call, callee: parameter.function },
  }));
  const list = unit.receiverId(call);
  if (name === 'push' && list !== undefined) next.push(...withOwners({ ...carrier, id: list }));
  // In some ORMs, `repository.create(fields)` only builds an entity, which is saved later.
  const buildsEntity = name === 'create' && hasNoProjectCallee(program, unit, call);
  if (call.construct || buildsEntity || VALUE_PRESERVING_CALL.test(name)) next.push({ ...carrier, id: call.result });
  return next;
}

/** After `state.rows.push(value)`, the value is in `state.rows`, in `state`, and in the caller's argument if `state` is a parameter. */
function withOwners(carrier: Carrier): readonly Carrier[] {
  const { unit, id, keys, entry } = carrier;
  const value = unit.value(id);
  if (value?.kind === 'member' && typeof value.property === 'string') {
    return [carrier, ...withOwners({ ...carrier, id: value.object, keys: [...keys, value.property] })];
  }
  if (value?.kind !== 'parameter' || value.function !== entry?.callee) return [carrier];
  const argument = entry.call.arguments[value.index];
  return argument === undefined ? [carrier] : [carrier, { unit: entry.unit, id: argument.value, keys }];
}

/** If the use is the return value of a callback, `rows.map((row) => value)`, returns the resulting array. */
export function mappedArrays(unit: FileUnit, use: Use): readonly ValueId[] {
  const call = use.as === 'return' ? unit.passedTo(use.function)?.call : undefined;
  return call !== undefined && ['map', 'flatMap'].includes(unit.callName(call)) ? [call.result] : [];
}
