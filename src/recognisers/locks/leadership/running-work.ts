/**
 * Which work does an election start that its loss handlers leave running?
 *
 *     campaign.on('elected', () => { timer = setInterval(send, 1000); });
 *     campaign.on('error', () => setTimeout(campaignAgain, 5000));
 */
import type { FunctionRef } from '../../../link/callgraph/index.ts';
import { LEADER_FLAG, mentionsLeader, START_WORK_METHOD, STOP_WORK_CALL } from '../../../link/heuristics/index.ts';
import { enclosuresOf, functionBody, functionsWithin, guardsOf, isLiteral, nodesIn, startsBefore } from '../../../link/ir/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { callees, calleeText, fieldsOf, libraryCallees, projectCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import { argumentsAt } from '../../../models/side-effects/index.ts';
import { isUnresolvedCallee } from '../../../models/summaries/index.ts';
import { assignedName, callbacksOf, callsAmong, codeOf, LISTENER_METHODS, namesTested, reachableNodes } from './leader-code.ts';
import type { Code, NodeRef } from './leader-code.ts';
import { leaseOperation, listenersOf, type ServiceLease } from './service-lease.ts';

/** Calls that only schedule a callback or compute a value, so they stop nothing themselves. */
const PASSIVE_CALLS = new Set([
  ...LISTENER_METHODS,
  'setTimeout',
  'setInterval',
  'setImmediate',
  'Promise',
  'then',
  'catch',
  'bind',
  'unref',
  'hostname',
  'random',
  'min',
  'now',
  'from',
  'stringify',
]);

/** Describes the first such work. Undefined if there is none, or if the handlers make a call that may stop it. */
export function workLeftRunning(program: Program, lease: ServiceLease, onLoss: readonly NodeRef[]): string | undefined {
  const onElection = reachableNodes(program, electionCode(program, lease));
  const starts = callsAmong(onElection).filter((ref) => startsWork(program, lease, ref));
  if (mayStopWork(program, lease, onLoss, starts)) return undefined;

  const flags = onElection.filter(setsTrue);
  const changed = onLoss.filter(({ node }) => !flags.some((flag) => flag.node === node)).flatMap(nameWritten);
  if (mayStopOnChange(lease.ref.unit, changed)) return undefined;
  const running = starts.find((ref) => !mayNoticeChange(program, ref, changed));
  if (running !== undefined) return `the work of \`${calleeText(running.unit, running.call)}\` keeps running`;

  const tested = namesTestedOutside(lease.ref.unit, onLoss);
  const controlsWork = (name: string): boolean => tested.has(name) || LEADER_FLAG.test(name);
  const flagNames = flags.flatMap(nameWritten);
  const flag = flagNames.find(controlsWork);
  if (flag !== undefined) return changed.some((name) => controlsWork(name) || flagNames.includes(name)) ? undefined : `${flag} stays set`;

  // Handlers that assign nothing and call nothing cannot stop even work whose code is unknown.
  const other = lease.facts.elected === undefined ? undefined : callsAmong(onElection).find((ref) => mayStartWork(program, lease, ref));
  return other === undefined || changed.length > 0 ? undefined : `nothing undoes ${calleeText(other.unit, other.call)}`;
}

function mayStopWork(program: Program, lease: ServiceLease, onLoss: readonly NodeRef[], starts: readonly CallRef[]): boolean {
  if (onLoss.some(({ node }) => node.kind === 'throw' || node.kind === 'break')) return true;
  // A handler that campaigns again may reach the work itself.
  const restarts = starts.filter(({ call }) => onLoss.some(({ node }) => node === call)).map(({ unit, call }) => ({ unit, block: [call] }));
  const work = new Set(reachableNodes(program, restarts).map(({ node }) => node));
  return callsAmong(onLoss).some((ref) => !isPassive(program, lease, ref) && (isNamedForStopping(ref) || !work.has(ref.call)));
}

/** A setter of what the handlers assign, or code such as `while (isLeader) await sleep(100); clearInterval(timer);`. */
function mayStopOnChange(unit: FileUnit, changed: readonly string[]): boolean {
  return unit.facts.functions.some(({ id, kind, name = '', body }) => {
    if (kind === 'setter') return changed.includes(name);
    const stops = unit.callsIn(id).some((call) => isNamedForStopping({ unit, call }));
    return stops && nodesIn(body).some((node) => namesTested({ unit, node }).some((tested) => changed.includes(tested)));
  });
}

function isNamedForStopping({ unit, call }: CallRef): boolean {
  return STOP_WORK_CALL.test(unit.callName(call));
}

/** What runs once the election is won: a listener, or else the code that depends on a test after the lease is created. */
function electionCode(program: Program, lease: ServiceLease): readonly Code[] {
  const { unit, call: creation } = lease.ref;
  if (lease.facts.elected !== undefined) return listenersOf(program, lease, [lease.facts.elected]).map(codeOf);
  return functionsWithin(unit, creation.function).flatMap((id) => {
    const body = functionBody(unit, id);
    const earlierTests = id === creation.function ? guardsOf(body, creation).map(({ test }) => test) : [];
    const block = nodesIn(body).filter((node) => {
      if (startsBefore(node, creation) || (node.kind !== 'call' && node.kind !== 'write')) return false;
      if (node.kind === 'write' && LEADER_FLAG.test(assignedName(unit, node))) return true;
      const isInElse = enclosuresOf(body, node).some(({ region, block: arm }) => region.kind === 'branch' && arm === region.else);
      return !isInElse && guardsOf(body, node).some(({ test }) => !earlierTests.includes(test));
    });
    return [{ unit, block }];
  });
}

/** `setInterval(work, …)`, `consumer.run(…)`, `job.start()`. A timer that only logs, or that talks to the lease's service, is no work. */
function startsWork(program: Program, lease: ServiceLease, ref: CallRef): boolean {
  const name = ref.unit.callName(ref.call);
  if (name !== 'setInterval') return START_WORK_METHOD.test(name) && libraryCallees(program, ref).length > 0;
  const calls = callsAmong(reachableNodes(program, callbacksOf(program, ref).map(codeOf)));
  const isUpkeep = calls.some((one) => leaseOperation(program, one, lease.facts) !== undefined);
  return !isUpkeep && calls.some((one) => !isPassive(program, lease, one));
}

/** `onElected()`, `this.emit('leader')`. */
function mayStartWork(program: Program, lease: ServiceLease, ref: CallRef): boolean {
  return !isPassive(program, lease, ref) && callees(program, ref).some(isUnresolvedCallee);
}

/** The bodies of project functions are examined separately. A callback that cannot be resolved may do anything. */
function isPassive(program: Program, lease: ServiceLease, ref: CallRef): boolean {
  const name = ref.unit.callName(ref.call);
  if (name === 'setTimeout' || name === 'setImmediate') return callbacksOf(program, ref).length > 0 || isInPromiseExecutor(ref);
  if (PASSIVE_CALLS.has(name) || leaseOperation(program, ref, lease.facts) !== undefined) return true;
  const resolved = projectCallees(program, ref).length;
  return resolved > 0 && resolved === callees(program, ref).length;
}

/** `new Promise((resolve) => setTimeout(resolve, 5000))`. */
function isInPromiseExecutor({ unit, call }: CallRef): boolean {
  return unit.callName(unit.passedTo(call.function)?.call) === 'Promise';
}

/** Whether the work tests what the handlers assign, or a name that may stand for it. */
function mayNoticeChange(program: Program, start: CallRef, changed: readonly string[]): boolean {
  const handlers = [...callbacksOf(program, start), ...handlersInOptions(program, start)];
  if (handlers.length === 0) return changed.length > 0;
  const getters = start.unit.facts.functions.filter(({ kind }) => kind === 'getter').map(({ name }) => name);
  return reachableNodes(program, handlers.map(codeOf))
    .flatMap(namesTested)
    .some((name) => changed.includes(name) || getters.includes(name) || mentionsLeader(name));
}

/** `consumer.run({ eachMessage })`. */
function handlersInOptions(program: Program, ref: CallRef): readonly FunctionRef[] {
  return argumentsAt(ref)
    .flatMap((options) => fieldsOf(program, options))
    .map((field) => program.evaluate(field.ref))
    .filter((value) => value.is === 'function');
}

function namesTestedOutside(unit: FileUnit, excluded: readonly NodeRef[]): ReadonlySet<string> {
  const skipped = new Set(excluded.map(({ node }) => node));
  const nodes = unit.facts.functions.flatMap(({ body }) => nodesIn(body)).filter((node) => node.kind === 'return' || !skipped.has(node));
  return new Set(nodes.flatMap((node) => namesTested({ unit, node })));
}

function setsTrue({ unit, node }: NodeRef): boolean {
  return node.kind === 'write' && isLiteral(unit, node.value, true);
}

function nameWritten({ unit, node }: NodeRef): readonly string[] {
  return node.kind === 'write' ? [assignedName(unit, node)] : [];
}
