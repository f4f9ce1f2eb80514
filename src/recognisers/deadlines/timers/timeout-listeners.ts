/** Checks whether a listener ends a Node request. Its `timeout` option alone emits an event and ends nothing. */
import { someCall } from '../../../link/callgraph/index.ts';
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentId, callsWithin, cannotFollow, contains, literalAt, methodCalls, startsAfter } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import { argument, mayRunInFrame, type Abstract, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { isExecutor } from './timer-promises.ts';

const ABORTING_METHODS = new Set(['destroy', 'abort']);
const CLOSING_METHODS = new Set([...ABORTING_METHODS, 'end']);

/** `request.on('timeout', () => request.destroy())` or `request.setTimeout(ms, () => reject(error))`. */
export function destroysOnTimeout(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const registrations = ['on', 'once', 'addListener', 'setTimeout'].flatMap((name) => methodCalls(unit, name));
  return registrations.some(
    ({ call: registration, object }) => refersToRequest(unit, object, call) && registersClosingListener(program, ref, registration),
  );
}

/** The signals whose listener ends the request: `signal.addEventListener('abort', () => request.destroy())`. */
export function signalsDestroying(program: Program, request: CallRef): readonly Abstract[] {
  return methodCalls(request.unit, 'addEventListener').flatMap(({ call, object: id }) => {
    const registration = { ...request, call };
    const listener = literalAt(request.unit, argumentId(call, 0)) === 'abort' ? argument(program, registration, 1) : undefined;
    const destroys = listener?.is === 'function' && destroysRequest(program, request, listener);
    return destroys && mayRunInFrame(program, registration) ? [program.evaluate({ ...request, id })] : [];
  });
}

/** Whether `object` is the request, a variable or field that holds it, or a chain on it such as `request.on('error', …)`. */
function refersToRequest(unit: FileUnit, object: ValueId | undefined, request: CallEvent): boolean {
  const holdsRequest = (id: ValueId): boolean =>
    flowsFrom(unit, id, {
      edges: ['variable', 'choice', 'merge'],
      matches: (_value, held) => held === request.result,
      barrier: (value) => mayPassOver(unit, value, request),
      follow: (value) => assignedToField(unit, value),
    }).found;
  return flowsFrom(unit, object, { edges: ['receiver'], matches: (_value, id) => holdsRequest(id) }).found;
}

/** Whether the request may be sent although another value is chosen: `slow ? first : second`, with both already sent. */
function mayPassOver(unit: FileUnit, value: Value, request: CallEvent): boolean {
  if (value.kind === 'choice') return !contains(value.span, request.span);
  const replacesRequest = (other: CallEvent | undefined): boolean =>
    other !== undefined && startsAfter(other, request) && !cannotFollow(unit, request, other);
  return value.kind === 'merge' && value.values.some((id) => id !== request.result && replacesRequest(unit.callOf(id)));
}

/** The values that are assigned to `this.request`. Undefined for anything but a field. */
function assignedToField(unit: FileUnit, value: Value): readonly ValueId[] | undefined {
  if (value.kind !== 'member') return undefined;
  const owner = unit.value(value.object);
  const fields = owner?.kind === 'this' ? unit.class(owner.class)?.fields : undefined;
  return fields?.find(({ name }) => name === value.property)?.writes.map((write) => write.value);
}

/** Whether the call registers a timeout listener that closes the request or settles the promise. An unresolved listener counts. */
function registersClosingListener(program: Program, request: CallRef, registration: CallEvent): boolean {
  const { unit } = request;
  const ref = { unit, call: registration };
  const event = argument(program, ref, 0);
  const isSetter = unit.methodName(registration) === 'setTimeout';
  if (!isSetter && !(event?.is === 'constant' && event.value === 'timeout')) return false;
  const listener = argument(program, ref, 1);
  if (listener === undefined) return false;
  if (listener.is !== 'function') return listener.is !== 'undefined';
  return (
    destroysRequest(program, request, listener) ||
    callsWithin(listener.unit, listener.function).some((call) => {
      const called = listener.unit.callee(call);
      // A parameter of a promise executor is `resolve` or `reject`.
      if (called?.kind === 'parameter') return isExecutor(program, listener.unit, called.function);
      const method = listener.unit.methodName(call);
      // `request.end()` finishes sending, and goes on waiting for the response.
      const onlyEndsBody = method === 'end' && listener.unit === unit && refersToRequest(unit, unit.receiverId(call), request.call);
      return CLOSING_METHODS.has(method) && !onlyEndsBody;
    })
  );
}

/** `() => request.destroy()`, `() => this.cancel()` or `() => cancel(request)`. A helper that ends some other stream does not count. */
function destroysRequest(program: Program, request: CallRef, listener: FunctionValue): boolean {
  const requestParameters = new Set<Value | undefined>();
  const holdsRequest = (unit: FileUnit, id: ValueId): boolean =>
    requestParameters.has(unit.value(id)) || (unit === request.unit && refersToRequest(unit, id, request.call));

  return (
    someCall(program, listener, {
      matches: ({ unit, call }) => {
        const receiver = unit.receiverId(call);
        return receiver !== undefined && ABORTING_METHODS.has(unit.callName(call)) && holdsRequest(unit, receiver);
      },
      follows: ({ unit: helperUnit, function: id }, { unit, call }) => {
        const position = call.arguments.findIndex(({ value }) => holdsRequest(unit, value));
        const parameter = helperUnit.function(id)?.parameters[position];
        if (parameter !== undefined) requestParameters.add(helperUnit.value(parameter.value));
        return parameter !== undefined || helperUnit === request.unit;
      },
    }) === 'yes'
  );
}
