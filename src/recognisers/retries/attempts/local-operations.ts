/** Recognises repeated operations that put no load on a remote service: file access, child processes and interactive prompts. */
import { fileSystemModules, processPackages, promptPackages, readlineModules } from '../../../catalog/index.ts';
import { someCall } from '../../../link/callgraph/index.ts';
import { callsInBlock, functionBody, type CallEvent, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { callees, previousCallInChain, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { connectsOnlyToLoopback, reachOfCall, reachOfFunction } from '../../../models/calls/index.ts';

/** Whether the function makes only local calls, or starts a child process and makes no call that is known to be remote. */
export function isLocalOperation(program: Program, fn: FunctionValue): boolean {
  const reach = reachOfFunction(program, fn).locality;
  return reach === 'local' || (reach === 'unknown' && bodyCalls(fn).some((ref) => startsProcess(program, ref)));
}

/** Whether the function listens to a child process, a file or a local port: `spawn(command).on('close', run)` is not a reconnect. */
export function listensToLocalSource(program: Program, fn: FunctionValue): boolean {
  const calls = bodyCalls(fn);
  if (calls.some((ref) => reachOfCall(program, ref).locality === 'remote')) return false;
  if (connectsOnlyToLoopback(program, fn)) return true;
  return calls.some(
    (ref) => startsProcess(program, ref) || streamsOrWatchesFile(program, ref) || ref.unit.callName(ref.call) === 'createServer',
  );
}

function bodyCalls({ unit, function: id }: FunctionValue): readonly CallRef[] {
  return callsInBlock(functionBody(unit, id)).map((call) => ({ unit, call }));
}

function streamsOrWatchesFile(program: Program, ref: CallRef): boolean {
  return callees(program, ref).some(
    (callee) =>
      callee.is === 'external' && fileSystemModules.has(callee.package) && /\b(createReadStream|watch|watchFile)$/.test(callee.name),
  );
}

function startsProcess(program: Program, ref: CallRef): boolean {
  return matchesThroughWrappers(program, ref, (inner) => callsPackage(program, inner, processPackages));
}

function callsPackage(program: Program, ref: CallRef, packages: ReadonlySet<string>): boolean {
  return callees(program, ref).some((callee) => callee.is === 'external' && packages.has(callee.package));
}

/** Whether the call matches, or a call in a thin wrapper that it runs. */
function matchesThroughWrappers(program: Program, ref: CallRef, matches: (ref: CallRef) => boolean): boolean {
  const calls = (unit: FileUnit, id: FunctionId): readonly CallEvent[] => callsInBlock(functionBody(unit, id));
  const traversal = { matches, calls, maxDepth: limits.retries.localWrappers };
  return (
    matches(ref) || callees(program, ref).some((callee) => callee.is === 'function' && someCall(program, callee.fn, traversal) === 'yes')
  );
}

/** Whether one of the calls prompts the user. Waiting for input both paces and bounds the loop. */
export function promptsUser(program: Program, unit: FileUnit, calls: readonly CallEvent[]): boolean {
  return calls.some((call) => matchesThroughWrappers(program, { unit, call }, (ref) => isPrompt(program, ref)));
}

/** Matches a call of a prompt package, and `createInterface(…).question(…)`. Other uses of `readline` may be reading a file. */
function isPrompt(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  if (callsPackage(program, ref, promptPackages)) return true;
  const factory = unit.methodName(call) === 'question' ? previousCallInChain(unit, call) : undefined;
  return factory !== undefined && callsPackage(program, { unit, call: factory }, readlineModules);
}
