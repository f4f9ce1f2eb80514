/** Finds event handlers, and decides which of them run after a failure or a disconnection. They can close a reconnect cycle. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import {
  DISCONNECT_HANDLER,
  FAILURE_EVENT,
  HANDLER_PROPERTY,
  OBSERVER_ERROR_PARAMETER,
  OPEN_STREAM_METHOD,
} from '../../../link/heuristics/index.ts';
import { argumentId, callsNamed, sameValue, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { argument, possibleValuesOf, type Program } from '../../../link/values/index.ts';
import type { Invocation } from './invocations.ts';
import { localFunctionsAt } from './local-functions.ts';

const LISTENING_METHODS = ['on', 'addListener', 'addEventListener'];

/** Classifies `on('close', …)` or `on(Events.Disconnected, …)` by the name of the event. */
export function listenerKind(program: Program, unit: FileUnit, registration: CallEvent): Invocation['trigger'] {
  const id = argumentId(registration, 0);
  if (id === undefined) return 'event';
  const event = program.evaluate({ unit, id });
  if (event.is === 'constant') return eventKind(String(event.value));
  return unit.value(id)?.kind === 'member' ? eventKind(unit.identifier(id) ?? '') : 'event';
}

function eventKind(name: string): Invocation['trigger'] {
  return FAILURE_EVENT.test(name) ? 'failed-event' : 'event';
}

/** Whether the argument at `index` is the handler in `socket.onClose(() => …)` or `query.onSnapshot(next, (error) => …)`. */
export function isFailureCallback(unit: FileUnit, call: CallEvent, index: number): boolean {
  const name = unit.callName(call);
  // `this.onClose(…)` is taken to be the handler itself, rather than a registration.
  if (call.arguments.length === 1) return unit.receiver(call)?.kind !== 'this' && DISCONNECT_HANDLER.test(name);
  const handler = unit.value(call.arguments[index]?.value);
  if (index !== 1 || handler?.kind !== 'function' || !OPEN_STREAM_METHOD.test(name)) return false;
  const parameters = unit.function(handler.function)?.parameters;
  return parameters?.length === 1 && OBSERVER_ERROR_PARAMETER.test(parameters[0]?.name ?? '');
}

/** Matches `feed.subscribe({ next, error: () => … })` and `stream({ onerror })`. */
export function observerEdges(unit: FileUnit, call: CallEvent): readonly Invocation[] {
  const observer = unit.argument(call, -1);
  if (observer?.kind !== 'object') return [];
  const isFailureKey = (key: string): boolean =>
    DISCONNECT_HANDLER.test(key) || (FAILURE_EVENT.test(key.replace(/^on/, '')) && OPEN_STREAM_METHOD.test(unit.callName(call)));
  return observer.members
    .filter((member) => member.kind === 'property')
    .flatMap(({ key, value }): readonly Invocation[] => {
      const handler = unit.value(value);
      return handler?.kind === 'function' && isFailureKey(key)
        ? [{ from: call.function, to: handler.function, call, trigger: 'failed-event' }]
        : [];
    });
}

/** Matches `socket.onclose = () => …`. */
export function assignedHandlerEdges(program: Program, unit: FileUnit): readonly Invocation[] {
  return [...unit.index.memberWrites.values()].flat().flatMap(({ property, event: write, function: from }) => {
    if (typeof property !== 'string' || !HANDLER_PROPERTY.test(property)) return [];
    const event = property.slice('on'.length);
    return localFunctionsAt(program, unit, write.value).map((to) => ({ from, to, event, trigger: eventKind(event) }));
  });
}

/** In `socket.on('close', () => setTimeout(() => socket.connect(port), ms))`, each failed `connect` runs the listener again. */
export function failedConnectEdges(program: Program, unit: FileUnit): readonly Invocation[] {
  const connectCalls = callsNamed(unit, ['connect', 'reconnect']);
  return callsNamed(unit, LISTENING_METHODS).flatMap((registration) => {
    const reconnects = connectCalls
      .filter((call) => call.function !== registration.function && localFunctionsAt(program, unit, call.callee).length === 0)
      .filter((call) => isOnSameClient(unit, call, registration));
    if (reconnects.length === 0 || listenerKind(program, unit, registration) !== 'failed-event') return [];
    const handlers = localFunctionsAt(program, unit, argumentId(registration, 1));
    const followsDrop = isLeftToCaller(program, unit, registration);
    const repeats = followsDrop || firesAfterFailedConnect(program, unit, registration);
    return reconnects.flatMap((call) =>
      handlers.map((to): Invocation => ({
        from: call.function,
        to,
        trigger: 'failed-event',
        ...(call.function === to && repeats && { call, resends: true, followsDrop }),
      })),
    );
  });
}

/** An event such as `disconnect` needs an open connection, and a client that retries by itself paces its own attempts. */
function firesAfterFailedConnect(program: Program, unit: FileUnit, registration: CallEvent): boolean {
  const event = argument(program, { unit, call: registration }, 0);
  if (event?.is !== 'constant' || (event.value !== 'error' && event.value !== 'close')) return false;
  return emitterLibraries(program, unit, registration).every(({ retries }) => retries === undefined);
}

/** Matches Socket.IO's `disconnect`. Once the server has ended the session, the library neither reconnects nor delays a `connect()`. */
function isLeftToCaller(program: Program, unit: FileUnit, registration: CallEvent): boolean {
  const event = argument(program, { unit, call: registration }, 0);
  return (
    event?.is === 'constant' &&
    emitterLibraries(program, unit, registration).some(({ retries = {} }) =>
      Object.values(retries).some(({ leftToCallerOn }) => leftToCallerOn === event.value),
    )
  );
}

function emitterLibraries(program: Program, unit: FileUnit, registration: CallEvent): readonly LibraryFacts[] {
  const emitter = program.evaluate({ unit, id: emitterOf(unit, registration) });
  return possibleValuesOf(emitter).flatMap((one) => (one.is === 'library' ? [one.library] : []));
}

/** The receiver of a call, seen through chained listeners: `socket` in `socket.on(…).on(…)`. */
function emitterOf(unit: FileUnit, call: CallEvent): ValueId | undefined {
  const receiver = unit.receiverId(call);
  const earlier = unit.callOf(receiver);
  const isChained = earlier !== undefined && [...LISTENING_METHODS, 'once'].includes(unit.callName(earlier));
  return isChained ? emitterOf(unit, earlier) : receiver;
}

/** Also matches `mongoose.connect()` with `mongoose.connection.on(…)`. */
function isOnSameClient(unit: FileUnit, connect: CallEvent, registration: CallEvent): boolean {
  const [client, emitter] = [emitterOf(unit, connect), emitterOf(unit, registration)];
  if (client === undefined || emitter === undefined) return false;
  const access = unit.value(emitter);
  return (
    sameValue(unit, client, emitter) ||
    (access?.kind === 'member' && access.property === 'connection' && sameValue(unit, client, access.object))
  );
}
