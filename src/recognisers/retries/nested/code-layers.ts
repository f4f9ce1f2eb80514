/** Lists the retry layers of a file: the hand-written ones, calls such as `pRetry(task)`, and the retry policies of job queues. */
import { callsTo } from '../../../link/callgraph/index.ts';
import { locate, type FileUnit } from '../../../link/ir/index.ts';
import type { RetryLayer } from '../../../link/program-facts.ts';
import { defineLocalQuery, defineQuery, sitesAt } from '../../../link/query/index.ts';
import { callees, calleeText, type CallRef, type CatalogIndex, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { decoratedMethods, functionsPassedAt } from '../effects/call-inputs.ts';
import { jobHandlers } from '../effects/job-handlers.ts';
import { isOperation } from '../loops/call-facts.ts';
import { configuredAttempts } from '../options/attempt-limit.ts';
import { configuredDelayTimes } from '../options/effective-delay.ts';
import { resultBasedRetryCalls } from '../options/manual-retries.ts';
import { callSpan, isWrittenInFile, reportedRetryOption } from '../options/report-location.ts';
import { isPollingCallback } from '../options/retried-code.ts';
import { isPolicyExecution, optionSites, retryConfigOf, type OptionSite } from '../options/site.ts';
import { errorsByPredicate } from '../policy/retried-errors.ts';
import { handWrittenLayersIn } from './hand-written-layers.ts';
import { layerWithAttempts, type CodeLayer } from './layer.ts';

export const codeLayersIn = defineQuery(
  (program: Program, unit: FileUnit): readonly CodeLayer[] => [
    ...handWrittenLayersIn(program, unit),
    ...sitesAt(unit, callsTo(program, unit, 'operation'), (call) => {
      const ref = { unit, call };
      return isOperation(program, ref, 'retry') ? retryLibraryLayers(program, ref) : queueLayers(program, ref);
    }),
  ],
  { initial: [] },
);

/** The layers that a caller waits for. Queues are left out, because finding their handlers needs the whole program. */
export const inProcessLayersIn = defineQuery(
  (program: Program, unit: FileUnit): readonly CodeLayer[] => [
    ...handWrittenLayersIn(program, unit),
    ...sitesAt(unit, callsTo(program, unit, 'operation'), (call) => retryLibraryLayers(program, { unit, call })),
  ],
  { initial: [] },
);

/** Whether an in-process layer can be reported in this file: the file has one, or creates a policy that another file executes. */
export function mayHoldLayer(program: Program, unit: FileUnit): boolean {
  return inProcessLayersIn(program, unit).length > 0 || unit.facts.calls.some((call) => mayCreatePolicy(program, { unit, call }));
}

/** Matches `retry(handleAll, options)`. The name alone is enough, because a caller may pass the library in. */
function mayCreatePolicy(program: Program, ref: CallRef): boolean {
  return policyFactoryNames(program.catalog).has(ref.unit.callName(ref.call)) || isOperation(program, ref, 'retry');
}

/** The names of the catalog's retry operations that return a policy object. */
const policyFactoryNames = defineLocalQuery(
  ({ libraries }: CatalogIndex): ReadonlySet<string> =>
    new Set(
      libraries
        .flatMap(({ kinds }) => Object.entries(kinds))
        .flatMap(([name, kind]) => Object.entries({ ...kind.members, [name]: kind.call ?? [] }))
        .filter(([, overloads]) =>
          [overloads].flat().some((operation) => 'is' in operation && operation.is === 'retry' && 'returns' in operation),
        )
        .map(([name]) => name),
    ),
);

/** Matches `pRetry(task, options)`, `@Retryable(options)`, and `policy.execute(task)`, whose options are at the policy's creation. */
function retryLibraryLayers(program: Program, ref: CallRef): readonly CodeLayer[] {
  return callees(program, ref).flatMap((callee) => {
    if (callee.is !== 'operation' || callee.operation.is !== 'retry') return [];
    const executesPolicy = isPolicyExecution(program, callee);
    const optionsCall = executesPolicy ? callee.on?.creation : ref;
    // The catalog gives the index of the callback, or 'decorated'. A policy takes the callback as its first argument.
    const callbackPosition = callee.operation.runs ?? (executesPolicy ? 0 : undefined);
    const callbacks = typeof callbackPosition === 'number' ? functionsPassedAt(program, ref, callbackPosition) : [];
    const functions = callbackPosition === 'decorated' ? decoratedMethods(ref) : callbacks;
    const execution = callbackPosition === 'decorated' ? undefined : ref;
    if (optionsCall === undefined || functions.length === 0) return [];
    return optionSites(program, optionsCall).map((site) => retryLibraryLayer(program, site, execution, functions));
  });
}

/** `site` holds the options, and `execution` is the call that receives the functions. A decorator has no such call. */
function retryLibraryLayer(
  program: Program,
  site: OptionSite,
  execution: CallRef | undefined,
  functions: readonly FunctionValue[],
): CodeLayer {
  // The layer is reported at its options, unless `mayHoldLayer` would skip their file.
  const reportedAt =
    execution === undefined || execution.unit === site.ref.unit || mayCreatePolicy(program, site.ref) ? site.ref : execution;
  const { unit, call } = reportedAt;
  return {
    unit: execution?.unit ?? unit,
    call: execution?.call,
    retriedCalls: [],
    functions,
    delays: () => configuredDelayTimes(retryConfigOf(program, site)),
    describe() {
      const config = retryConfigOf(program, site);
      // Attempts multiply only if this layer retries the error with which an inner one gives up.
      // Reconnects, lock waits and retries of conflicts such as a deadlock react to other failures.
      const repeatsCallback = site.facts.form === 'operation';
      if (!repeatsCallback) return undefined;
      const { conflict: retriesOnlyConflicts } = errorsByPredicate(config);
      // A callback may also request another attempt because of a result: it throws "not ready", or calls its `retry` parameter.
      const retriesOnlyResults = (fn: FunctionValue): boolean =>
        isPollingCallback(program, fn) || resultBasedRetryCalls(site.facts, fn) !== undefined;
      if (retriesOnlyConflicts || functions.every(retriesOnlyResults)) return undefined;
      return layerWithAttempts(configuredAttempts(config), {
        location: locate(unit, callSpan(reportedAt)),
        what: calleeText(unit, call),
        by: 'code',
      });
    },
  };
}

/** `queue.add(name, data, { attempts: 5 })` retries the handlers of that queue. */
function queueLayers(program: Program, ref: CallRef): readonly CodeLayer[] {
  return optionSites(program, ref)
    .filter(({ facts }) => facts.form === 'redelivery')
    .map((site): CodeLayer => ({
      unit: site.ref.unit,
      retriedCalls: [],
      functions: jobHandlers(program, site),
      delays: () => configuredDelayTimes(retryConfigOf(program, site)),
      describe: () => describeQueueLayer(program, site),
    }))
    .filter(({ functions }) => functions.length > 0);
}

function describeQueueLayer(program: Program, site: OptionSite): RetryLayer | undefined {
  const { unit, call } = site.ref;
  const attempts = configuredAttempts(retryConfigOf(program, site));
  if (attempts.kind !== 'finite' || attempts.count === undefined) return undefined;
  // The layer is reported at an option such as `attempts: 5` if this file writes it, and otherwise at the call.
  const option = reportedRetryOption(program, site);
  const span = option !== undefined && isWrittenInFile(unit, option) ? option.span : call.span;
  return layerWithAttempts(attempts, { location: locate(unit, span), what: `the retry policy of ${calleeText(unit, call)}`, by: 'queue' });
}
