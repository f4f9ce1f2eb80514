/** Where a process opens a port, and what it does when it is told to stop. */
import { nodeServerLibraries } from '../../catalog/index.ts';
import { someCall } from '../../link/callgraph/index.ts';
import {
  CLOSE_METHOD,
  CONSUMER_WORD,
  CREATES_SERVER,
  HEALTH_PATH_TEXT,
  SERVER_METHOD_CALL,
  SHUTDOWN_PACKAGE,
} from '../../link/heuristics/index.ts';
import { callsNamed, enclosing, functionBody, isAwaited, isCatchClause, locate, MODULE, nodesIn } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../link/ir/index.ts';
import { argument, argumentsFrom, callees, calleeText, possibleValuesOf } from '../../link/values/index.ts';
import type { CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import { isExitCall } from '../../models/calls/index.ts';
import { namesBreaker } from '../breakers/index.ts';
import { unfollowedRoutesIn } from '../../models/routes/index.ts';
import type { Lifecycle, Shutdown } from './facts.ts';
import { libraryShutdowns } from './library-shutdown.ts';
import { nestRolesOf } from './nest-roles.ts';
import { isOnGrpcServer, mentionsHealthService, serversCreatedIn } from './servers.ts';
import { functionsAmong, isFollowed, isTimer, OPAQUE, stepsOf, timerMs } from './shutdown-steps.ts';

/** The servers and shutdown handlers of one file. */
export function lifecycleIn(program: Program, unit: FileUnit): Lifecycle {
  const listens = callsNamed(unit, ['listen', 'bindAsync', 'bind']).filter((call) => opensPort(program, { unit, call }));
  return {
    listens: listens.map(({ span }) => locate(unit, span)),
    namesHealthPath: unit.index.texts.some((text) => HEALTH_PATH_TEXT.test(text)) || mentionsHealthService(unit),
    namesBreaker: namesBreaker(unit),
    servers: serversCreatedIn(unit),
    nestRoles: nestRolesOf(program, unit),
    unfollowedRoutes: unfollowedRoutesIn(program, unit).map((span) => locate(unit, span)),
    shutdowns: [
      ...callsNamed(unit, ['on', 'once', 'addListener']).flatMap((call) => signalHandler(program, { unit, call }) ?? []),
      ...libraryShutdowns(program, unit),
      ...[
        ...unit.facts.imports.filter(({ specifier }) => SHUTDOWN_PACKAGE.test(specifier)),
        ...unit.facts.calls.filter((call) => handsOverMain(program, { unit, call })),
      ].map(({ span }) => ({ ...OPAQUE, location: locate(unit, span) })),
    ],
  };
}

/** `Lifecycle.run({ main })`: an unknown package that runs the program may also stop it. */
function handsOverMain(program: Program, ref: CallRef): boolean {
  if (ref.call.function !== MODULE || !callees(program, ref).some(({ is }) => is === 'external')) return false;
  const given = argumentsFrom(program, ref, 0).map((value) => (value.is === 'object' ? program.property(value, 'main') : value));
  return functionsAmong(given).some((fn) => fn.unit.function(fn.function)?.name === 'main');
}

function opensPort(program: Program, ref: CallRef): boolean {
  if (ref.call.arguments.length === 0) return false;
  // Every function has a `bind`, so the name of its receiver is not enough.
  return ref.unit.callName(ref.call) === 'bind' ? isOnGrpcServer(program, ref) : isOnServer(program, ref);
}

function signalHandler(program: Program, ref: CallRef): Shutdown | undefined {
  const { unit, call } = ref;
  if (!calleeText(unit, call).startsWith('process.')) return undefined;
  const event = argument(program, ref, 0);
  // A loop over a list of signals has the list in its file.
  const signals = (event?.is === 'constant' ? [String(event.value)] : unit.index.texts).filter((text) => /^SIG[A-Z\d]+$/.test(text));
  if (event?.is === 'constant' && signals.length === 0) return undefined;
  const handlers = functionsAmong(argumentsFrom(program, ref, 1));
  const steps = stepsOf(program, handlers);
  const close = steps.find((step) => closesServer(program, step));
  const timers = steps.flatMap((step, index) => {
    const ms = timerMs(program, step);
    return ms === undefined ? [] : [{ ms, index, runs: stepsOf(program, functionsAmong(argumentsFrom(program, step, 0))) }];
  });
  const isDelay = ({ index, runs }: (typeof timers)[number]): boolean =>
    close !== undefined && index < steps.indexOf(close) && (runs.length === 0 || runs.some((step) => step.call === close.call));
  const delay = timers.find(isDelay);
  const deadline = timers.find((timer) => !isDelay(timer) && timer.runs.some((step) => isExitCall(program, step)));
  const startsAfterDelay =
    delay !== undefined &&
    deadline !== undefined &&
    delay.index < deadline.index &&
    (delay.runs.length === 0 || delay.runs.some((step) => step.call === steps[deadline.index]?.call));
  const cutShort = close === undefined ? 'no' : exitsBeforeClosed(program, close, steps, handlers);
  return {
    location: locate(unit, call.span),
    signals,
    closesServer: close !== undefined && cutShort === 'no',
    closesConsumer: steps.some((step) => closesConsumer(program, step)),
    exitsAtOnce: cutShort === 'yes' || handlers.some((handler) => exitsAtOnce(program, handler)),
    complete: cutShort !== 'unknown' && handlers.length > 0 && steps.every((step) => isFollowed(program, step)),
    delayMs: delay?.ms,
    timeoutMs: deadline && deadline.ms + (startsAfterDelay ? delay.ms : 0),
  };
}

function closesServer(program: Program, ref: CallRef): boolean {
  return CLOSE_METHOD.test(ref.unit.callName(ref.call)) && isOnServer(program, ref);
}

function isOnServer(program: Program, ref: CallRef): boolean {
  const { unit, call, frame } = ref;
  const id = unit.receiverId(call);
  if (id === undefined || callees(program, ref).some(({ is }) => is === 'function')) return false;
  const made = unit.callOf(id);
  if (made !== undefined && CREATES_SERVER.test(unit.callName(made))) return true;
  // `server.build().listen(port)`.
  if (made !== undefined && unit.callName(call) === 'listen' && SERVER_METHOD_CALL.test(calleeText(unit, made))) return true;
  const isFramework = possibleValuesOf(program.evaluate({ unit, id, frame })).some(
    (one) => one.is === 'library' && one.library.category === 'framework',
  );
  return isFramework || isOnGrpcServer(program, ref) || SERVER_METHOD_CALL.test(calleeText(unit, call));
}

/** Closing a connection or a producer does not wait for the messages in progress. */
function closesConsumer(program: Program, { unit, call, frame }: CallRef): boolean {
  const id = unit.receiverId(call);
  const name = unit.callName(call);
  if (id === undefined || !CLOSE_METHOD.test(name)) return false;
  const values = possibleValuesOf(program.evaluate({ unit, id, frame })).filter((one) => one.is === 'library');
  const words = [calleeText(unit, call), unit.identifier(id) ?? '', ...values.map(({ kind }) => kind)];
  const takesHandlers = values.some(({ library, kind }) => {
    const members = Object.values(library.kinds[kind]?.members ?? {}).flat();
    return library.category === 'queue' && members.some((member) => 'is' in member && member.is === 'handler');
  });
  return takesHandlers || name === 'drain' || name === 'cancel' || words.some((word) => CONSUMER_WORD.test(word));
}

/** An unconditional `process.exit` before the first `await`. */
function exitsAtOnce(program: Program, handler: FunctionValue): boolean {
  return someCall(program, handler, { matches: (step) => isExitCall(program, step), calls: immediateCalls }) === 'yes';
}

/** The unconditional calls before the first `await`. */
function immediateCalls(unit: FileUnit, id: FunctionId): readonly CallEvent[] {
  const calls: CallEvent[] = [];
  for (const node of nodesIn(functionBody(unit, id))) {
    if (node.kind === 'await') break;
    if (node.kind === 'call' && enclosing(unit, node).length === 0) calls.push(node);
  }
  return calls;
}

/** `await server.close(); await pool.end(); process.exit(0)`: Node's `close` returns the server, so nothing waits for the requests. */
function exitsBeforeClosed(
  program: Program,
  close: CallRef,
  steps: readonly CallRef[],
  handlers: readonly FunctionValue[],
): 'yes' | 'no' | 'unknown' {
  if (!isOnNodeServer(program, close)) return 'no';
  const hasCallback = close.call.arguments.length > 0;
  // A caller may await a promise that the callback resolves.
  const scopes = [{ unit: close.unit, function: close.call.function }, ...(hasCallback ? [] : handlers)];
  const later = steps.slice(steps.indexOf(close) + 1);
  const exit = later.find(
    (step) =>
      isExitCall(program, step) &&
      scopes.some((scope) => scope.unit === step.unit && scope.function === step.call.function) &&
      enclosing(step.unit, step.call).every((around) => around.region.kind === 'try' && !isCatchClause(around)),
  );
  if (exit === undefined || steps.some((step) => listensForClose(program, step))) return 'no';
  const between = later.slice(0, later.indexOf(exit));
  const waitsForOther = between.some((step) => isTimer(program, step) || (isAwaited(step.call) && !isKnownWork(program, step)));
  const waitsForVariable = nodesIn(functionBody(exit.unit, exit.call.function)).some(
    (node) => node.kind === 'await' && !isAwaited(exit.unit.callOf(node.value)),
  );
  // `if (server) { server.close(done); return; } process.exit(0)`
  const mayReturn = enclosing(close.unit, close.call).some(({ block }) => block.some(({ kind }) => kind === 'return'));
  if (!waitsForOther && !waitsForVariable && !mayReturn) return 'yes';
  return hasCallback ? 'no' : 'unknown';
}

function isOnNodeServer(program: Program, { unit, call, frame }: CallRef): boolean {
  const id = unit.receiverId(call);
  if (id === undefined || unit.callName(call) !== 'close') return false;
  const made = unit.callOf(id);
  return (
    (made !== undefined && unit.callName(made) === 'listen') ||
    possibleValuesOf(program.evaluate({ unit, id, frame })).some(
      (one) => one.is === 'library' && one.kind === 'server' && nodeServerLibraries.has(one.library.id),
    )
  );
}

/** `once(server, 'close')`, `server.on('close', resolve)`. */
function listensForClose(program: Program, ref: CallRef): boolean {
  return (
    ['on', 'once'].includes(ref.unit.callName(ref.call)) &&
    argumentsFrom(program, ref, 0).some((value) => value.is === 'constant' && value.value === 'close')
  );
}

/** A method of a catalogued client, which does not wait for the server's requests. */
function isKnownWork(program: Program, { unit, call, frame }: CallRef): boolean {
  const id = unit.receiverId(call);
  return id !== undefined && possibleValuesOf(program.evaluate({ unit, id, frame })).some(({ is }) => is === 'library');
}
