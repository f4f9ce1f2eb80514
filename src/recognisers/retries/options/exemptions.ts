/** Which uses of a retry library do not retry a failed remote call? They produce no site. */
import { functionBody, type Block, type FileUnit } from '../../../link/ir/index.ts';
import { argument, optionAt, truthAssumingDefaults, type Abstract, type Program } from '../../../link/values/index.ts';
import { areLocalTasks, isLocalOperation } from '../attempts/local-operations.ts';
import { hasPollIntervalOption } from '../conditions/names.ts';
import { possibleArguments } from '../effects/call-inputs.ts';
import { equalsConstant } from './config.ts';
import { pluginSkipsAllRequests } from './http-methods.ts';
import { retriesSynchronousSteps } from './local-pipelines.ts';
import { pollsManually } from './manual-retries.ts';
import { isPollingCallback, retriedCallbacks } from './retried-code.ts';
import type { OptionSite } from './site.ts';

const EXEMPTIONS: readonly ((program: Program, site: OptionSite) => boolean)[] = [
  retriesOnlyLocalCalls,
  retriesSynchronousSteps,
  retriesOnlyPolls,
  isDisabledByOption,
  isDisabledByCallback,
  pluginSkipsAllRequests,
  usesPollInterval,
];

export function isExemptOptionSite(program: Program, site: OptionSite): boolean {
  return EXEMPTIONS.some((applies) => applies(program, site));
}

/** `pRetry(() => fs.rename(from, to))` puts no load on another service. */
function retriesOnlyLocalCalls(program: Program, site: OptionSite): boolean {
  const { operation } = site.callee;
  const position = operation.is === 'retry' ? operation.runs : undefined;
  const tasks = typeof position === 'number' ? possibleArguments(program, site.ref, position) : retriedCallbacks(program, site);
  const isLocal = (task: Abstract): boolean => task.is === 'function' && isLocalOperation(program, task);
  return (tasks.length > 0 && tasks.every(isLocal)) || areLocalTasks(program, tasks);
}

function retriesOnlyPolls(program: Program, site: OptionSite): boolean {
  const callbacks = retriedCallbacks(program, site);
  return callbacks.length > 0 && callbacks.every((fn) => isPollingCallback(program, fn) || pollsManually(program, site.facts, fn));
}

/** `reconnectPeriod: 0` turns the retries off. */
export function isDisabledByOption(program: Program, { facts: { unless }, options }: Pick<OptionSite, 'facts' | 'options'>): boolean {
  return unless !== undefined && equalsConstant(optionAt(program, options, unless.path), unless.equals);
}

/** Matches superagent's `.retry(2, () => { if (retry === false) return false; … })`, where `retry` is false by default. */
function isDisabledByCallback(program: Program, { ref, facts: { asks: position } }: OptionSite): boolean {
  const callback = position === undefined ? undefined : argument(program, ref, position);
  return callback?.is === 'function' && returnsFalseByDefault(program, callback.unit, functionBody(callback.unit, callback.function));
}

function returnsFalseByDefault(program: Program, unit: FileUnit, block: Block): boolean {
  const first = block.find(({ kind }) => kind === 'branch' || kind === 'return');
  if (first?.kind === 'return') return first.value !== undefined && equalsConstant(program.evaluate({ unit, id: first.value }), false);
  if (first?.kind !== 'branch') return false;
  return truthAssumingDefaults(program.evaluate({ unit, id: first.test })) === true && returnsFalseByDefault(program, unit, first.then);
}

/** In `retry(check, { delay: settings.pollIntervalMs })`, the name of the setting shows that the call polls. */
function usesPollInterval(_program: Program, { explicit, ref }: OptionSite): boolean {
  return explicit && hasPollIntervalOption(ref);
}
