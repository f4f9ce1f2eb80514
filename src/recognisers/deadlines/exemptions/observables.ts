/** Recognises how the observable of an RPC is consumed. Only that tells a single reply from a stream, or from a call that is never sent. */
import { callersOf } from '../../../link/callgraph/index.ts';
import { callsBehind, search } from '../../../link/dataflow/index.ts';
import { OPEN_STREAM_METHOD, spacedWords, STREAM_WORDS } from '../../../link/heuristics/index.ts';
import { argumentIds, literalProperties, methodCalls, usesOfValue, type FileUnit, type Use, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { argument, filesMentioning, projectCallees, unitsOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { entriesIn } from '../../../models/entries/index.ts';
import { importedFrom } from '../../../models/libraries/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { boundAround } from '../timers/bounds.ts';
import { isExportedOrStored } from './unused-clients.ts';

interface Step {
  readonly unit: FileUnit;
  readonly use: Use;
}

const WAITS: readonly string[] = ['firstValueFrom', 'lastValueFrom', 'toPromise'];
const COLLECTS: readonly string[] = ['toArray', 'reduce', 'scan'];
const MAY_END_WAIT: readonly string[] = ['timeout', 'timeoutWith', 'takeUntil', 'race', 'raceWith'];
/** NestJS answers these with the last value. The result of `Sse` or `GrpcMethod` may be a stream. */
const ANSWERS_ONCE: readonly string[] = ['Get', 'Post', 'Put', 'Patch', 'Delete', 'All', 'Query', 'Mutation', 'ResolveField'];

const stepsFrom = (unit: FileUnit, id: ValueId | undefined): readonly Step[] => usesOfValue(unit, id).map((use) => ({ unit, use }));
const isOfRxjs = ({ unit, call }: CallRef): boolean => importedFrom(unit, call.callee)?.startsWith('rxjs') === true;

/** `await stub.notify(order)` sends nothing, because `await` does not subscribe. */
export function isNeverSubscribed({ unit, call }: CallRef): boolean {
  const isSame = ({ use }: Step): boolean => use.as === 'same' && stepsFrom(unit, use.by).length === 0 && !isExportedOrStored(unit, use.by);
  return !isExportedOrStored(unit, call.result) && stepsFrom(unit, call.result).every(isSame);
}

/** Whether some code waits for one reply, with no timeout on the way. A call that is passed an observable uploads a stream. */
export const awaitsOneReply = defineQuery(
  (program: Program, { unit: home, call: sent }: CallRef): boolean => {
    if (isNamedAsStream(home.callName(sent))) return false;
    const sources = callsBehind(home, argumentIds(sent), { edges: ['receiver'] });
    if (sources.some((call) => isOfRxjs({ unit: home, call })) || mayLimitAllCalls(program, program.binder.packageOf(home.path)))
      return false;
    // Without metadata, the options come second.
    const second = argument(program, { unit: home, call: sent }, 1);
    if (second && lookUpOption(program, second, 'deadline').written.length > 0) return false;
    return search(stepsFrom(home, sent.result), {
      key: ({ use }) => use,
      next: (step) => nextSteps(program, step),
      matches: ({ unit, use }) => {
        if (use.as !== 'return') return 'call' in use && WAITS.includes(unit.callName(use.call)) && !boundAround(program, unit, use.call);
        return entriesIn(program, unit).some(({ what, handlers }) => ANSWERS_ONCE.includes(what) && handlers[0]?.function === use.function);
      },
    }).found;
  },
  { key: (_program, { call }) => call },
);

/** `watchOrders`, `subscribeToOrders` and `orderStream`, but not `getStreamKey` or `subscriberCount`. */
function isNamedAsStream(method: string): boolean {
  const words = spacedWords(method).trim().split(' ');
  const [verb = ''] = words;
  const opensStream = OPEN_STREAM_METHOD.exec(verb)?.[0] === verb;
  return opensStream || [verb, words.at(-1)].some((word = '') => STREAM_WORDS.test(` ${word} `));
}

function nextSteps(program: Program, { unit, use }: Step): readonly Step[] {
  const after = (ref: CallRef): readonly Step[] => (boundAround(program, ref.unit, ref.call) ? [] : stepsFrom(ref.unit, ref.call.result));
  if ('by' in use) return stepsFrom(unit, use.by);
  if (!('call' in use)) {
    const operator = unit.passedTo(use.function)?.call;
    return use.as === 'return'
      ? (operator ? [{ unit, call: operator }].filter(isOfRxjs) : callersOf(program, { unit, function: use.function })).flatMap(after)
      : [];
  }
  const ref = { unit, call: use.call };
  if (unit.callName(use.call) === 'pipe') return argumentIds(use.call).every((id) => keepsWaiting(unit, id)) ? after(ref) : [];
  if (isOfRxjs(ref)) return keepsWaiting(unit, use.call.result) ? after(ref) : [];
  return use.as === 'argument'
    ? projectCallees(program, ref).flatMap((fn) => stepsFrom(fn.unit, fn.unit.function(fn.function)?.parameters[use.index]?.value))
    : [];
}

/** An operator that is not from RxJS may hold a timeout. */
function keepsWaiting(unit: FileUnit, operator: ValueId): boolean {
  const call = unit.callOf(operator);
  return call !== undefined && isOfRxjs({ unit, call }) && ![...MAY_END_WAIT, ...COLLECTS, 'pipe'].includes(unit.callName(call));
}

/** A channel's service config or interceptors may set a deadline. */
function configuresChannel(unit: FileUnit): boolean {
  const keys = unit.facts.values.flatMap((_, id) => literalProperties(unit, id).map(({ key }) => key));
  return keys.includes('grpc.service_config') || (keys.includes('channelOptions') && keys.includes('interceptors'));
}

/** On the channel, or by `next.handle().pipe(timeout(ms))`. Which calls that covers is not traced. */
const mayLimitAllCalls = defineQuery((program: Program, home: string): boolean =>
  unitsOf(
    program,
    ['intercept', 'service_config'].flatMap((word) => filesMentioning(program, word)),
  )
    .filter(({ path }) => program.binder.packageOf(path) === home)
    .some(
      (unit) => configuresChannel(unit) || methodCalls(unit, 'handle').some(({ call }) => boundAround(program, unit, call) !== undefined),
    ),
);
