/** Sends and writes that a serverless function leaves running when it answers. */
import { callersOf, factsOf, functionOf, someCall } from '../../link/callgraph/index.ts';
import { LOGGING_FUNCTION } from '../../link/heuristics/index.ts';
import { isAwaited, isDropped, locate, type FileUnit, type FunctionFacts } from '../../link/ir/index.ts';
import type { Location, UnfinishedWork } from '../../link/program-facts.ts';
import { defineQuery, programOrFile, sitesAt, traced, withLimitsAttributedTo } from '../../link/query/index.ts';
import { callees, calleeText, type CallRef, type Program } from '../../link/values/index.ts';
import { callsRunNow, isInBackground, settlesAwaitedPromise } from '../../models/calls/index.ts';
import { mayRunUnderPagesRouter, possibleServerlessFiles, serverlessEntriesIn, type ServerlessEntry } from '../../models/entries/index.ts';
import { isWrite, sideEffectsOfCalls, type SideEffect } from '../../models/side-effects/index.ts';
import { publishesTo } from '../../models/libraries/index.ts';
import { describeCallPath } from '../../models/summaries/index.ts';
import { followsResponse, functionsAround, isAbandoned, isBesideStream, isDrainedLater, mayLeaveWork } from './abandoned.ts';
import { methodChain, whyNoWait } from './promise-use.ts';
import { hasCallback, mayHaveCallback, mayReturnPromise, sendingCall } from './publishes.ts';

type LocatedEntry = ServerlessEntry & { readonly location: Location };
type Work = Pick<UnfinishedWork, 'path' | 'doubt'>;

export function unfinishedWorkOf(program: Program, unit: FileUnit): readonly UnfinishedWork[] {
  // A search from an entry that stops at a limit is reported in the entry's file.
  const hasCandidate = mayLeaveWork(program, unit) || traced(() => serverlessEntriesIn(program, unit).length) !== 0;
  if (!hasCandidate || serverlessFunctions(program, unit).size === 0) return [];
  const sites = sitesAt(unit, unit.facts.calls, (call): readonly UnfinishedWork[] => {
    const site = siteAt(program, { unit, call });
    return site === undefined ? [] : groupedByLogger(program, { unit, call }, site);
  });
  // The links of one method chain start at the same offset.
  const certainLast = [...sites].sort((a, b) => Number(a.doubt === undefined) - Number(b.doubt === undefined));
  return [...new Map(certainLast.map((site) => [site.location.start.offset, site])).values()];
}

function siteAt(program: Program, ref: CallRef): UnfinishedWork | undefined {
  const { unit, call } = ref;
  const reached = serverlessFunctions(program, unit);
  const [entry] = functionsAround(ref).flatMap((fn) => reached.get(fn) ?? []);
  if (entry === undefined || call.construct) return undefined;
  const afterResponse = followsResponse(ref);
  if (!afterResponse && (!isAbandoned(program, ref) || isDrainedLater(ref))) return undefined;
  const work = workAt(program, ref, entry);
  return (
    work && {
      ...work,
      ...(isBesideStream(program, ref) && { doubt: 'streaming' }),
      location: locate(unit, call.span),
      callee: calleeText(unit, call),
      platform: entry.delivery.title,
      entry: entry.location,
      keepAlive: keepAliveAt(program, ref, entry),
      afterResponse,
      noWait: whyNoWait(ref),
    }
  );
}

/** A helper in another file may also serve entries that lack the framework's own call. */
function keepAliveAt(program: Program, ref: CallRef, { location, frameworkKeepAlive, keepAlive }: LocatedEntry): string | undefined {
  if (frameworkKeepAlive === undefined || location.path !== ref.unit.path) return keepAlive;
  return mayRunUnderPagesRouter(program, functionOf(ref)) ? keepAlive : frameworkKeepAlive;
}

/** A remote logger is called everywhere and fixed in one place. Its first call gets the site, as its own file may not be server code. */
function groupedByLogger(program: Program, ref: CallRef, site: UnfinishedWork): readonly UnfinishedWork[] {
  const logger = callees(program, ref)
    .filter((callee) => callee.is === 'function')
    .find(({ fn }) => LOGGING_FUNCTION.test(factsOf(fn)?.name ?? ''));
  if (logger === undefined || site.doubt !== undefined) return [site];
  const callers = callersOf(program, logger.fn, ref.unit);
  const isLeftRunning = (edge: CallRef): boolean => {
    const other = siteAt(program, edge);
    return other !== undefined && other.doubt === undefined;
  };
  if ((callers.find(isLeftRunning) ?? ref).call !== ref.call) return [];
  const others = callers
    .filter(isLeftRunning)
    .slice(1)
    .map(({ unit, call }) => ({ location: locate(unit, call.span), message: 'also left running here' }));
  return [{ ...site, path: [...site.path, ...others], logger: true }];
}

/** The functions that serverless entries call, each with the first such entry. */
const serverlessFunctions = defineQuery(
  (program: Program, seenFrom: FileUnit): ReadonlyMap<FunctionFacts | undefined, LocatedEntry> => {
    const reached = new Map<FunctionFacts | undefined, LocatedEntry>();
    for (const unit of possibleServerlessFiles(program, seenFrom)) {
      withLimitsAttributedTo(unit, [0, 0], () => {
        for (const entry of serverlessEntriesIn(program, unit)) {
          const located = { ...entry, location: locate(unit, entry.span) };
          for (const handler of entry.handlers) {
            reached.set(factsOf(handler), located);
            someCall(program, handler, {
              matches: () => false,
              follows: (target) => {
                if (reached.has(factsOf(target))) return false;
                reached.set(factsOf(target), located);
                return true;
              },
            });
          }
        }
        return undefined;
      });
    }
    return reached;
  },
  { key: programOrFile },
);

/** The send or write that the call's promise stands for. Work that a helper detaches has its own site in the helper. */
function workAt(program: Program, ref: CallRef, entry: ServerlessEntry): Work | undefined {
  const isAttached = (inner: CallRef): boolean => !isInBackground(inner.unit, inner.call) && !isAbandoned(program, inner);
  if (writesToBinding(ref, entry)) return { path: [] };
  const helpers = callees(program, ref).flatMap((callee) => (callee.is === 'function' ? [callee.fn] : []));
  if (helpers.length > 0 && !mayReturnPromise(program, ref)) return undefined;

  const { effects, complete } = sideEffectsOfCalls(program, [ref]);
  const found = effects
    .filter(({ effect, hops }) => effect.operation !== 'read' && (helpers.length > 0 || hops.length === 0))
    .filter(({ effect, hops }) => [...hops, effect.ref].slice(1).every((inner) => isAttached(inner) || isDrainedLater(inner)))
    .map(({ effect, hops }): Work => ({
      path: describeCallPath({ ref: effect.ref, callee: effect.callee, hops, waited: false }).slice(1),
      doubt: doubtAbout(program, effect),
    }));
  const certain = found.find(({ doubt }) => doubt === undefined);
  if (certain !== undefined) return certain;
  const reachesBinding =
    entry.delivery.bindings !== undefined &&
    helpers.some(
      (helper) =>
        someCall(program, helper, {
          calls: callsRunNow,
          matches: (inner) => writesToBinding(inner, entry) && isAttached(inner),
          follows: (_target, inner) => isAttached(inner),
        }) === 'yes',
    );
  if (reachesBinding) return { path: [] };
  return found[0] ?? (complete || !helpers.some((helper) => factsOf(helper)?.async === true) ? undefined : { path: [], doubt: 'effect' });
}

function doubtAbout(program: Program, effect: SideEffect): UnfinishedWork['doubt'] {
  const { ref, callee } = effect;
  const { unit, call } = ref;
  if (!isWrite(effect)) return 'effect';
  if (settlesAwaitedPromise(unit, call) || isAwaited(call)) return undefined;
  const publish = publishesTo(program, effect)?.publish;
  const isSynchronous = publish?.synchronous?.includes(callee.name) === true && sendingCall(ref, publish) === undefined;
  const builder = unit.callOf(unit.receiverId(call));
  const isBuilding =
    isDropped(call) &&
    callee.library.traits?.hasMutableBuilders === true &&
    builder?.function === call.function &&
    builder.span[0] !== call.span[0];
  const takesCallback = isDropped(call) && (hasCallback(program, ref) || mayHaveCallback(program, ref, publish));
  return isSynchronous || isBuilding || takesCallback || callee.library.traits?.buffersCalls === true ? 'promise' : undefined;
}

/** `env.SESSIONS.put(key, value)`, `c.env.DB.prepare(sql).run()`. */
function writesToBinding(ref: CallRef, { delivery: { bindings } }: ServerlessEntry): boolean {
  const { unit, call } = ref;
  return (
    bindings !== undefined &&
    calleeText(unit, call).split('.').at(-3) === bindings.holder &&
    methodChain(ref).some((link) => bindings.writes.test(unit.callName(link)))
  );
}
