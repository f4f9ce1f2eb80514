/** What should a message advise for a library retry? Either a local edit, or the options with which to follow the general advice. */
import type { LibraryFacts, RetryFacts } from '../../../catalog/schema.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { foreverFlag, singleAttemptOption } from './attempt-limit.ts';
import { mayHaveExactBaseDelay } from './base-delay-source.ts';
import { CAP_MS, isWritableAsLiteral } from './changes.ts';
import { msPerUnit, optionValues, strategyName, unsplitOptionValues, type RetryConfig } from './config.ts';
import { delayFunctionOf } from './delay-functions.ts';
import { capAtBaseDelay, lacksBaseDelay } from './delay-options.ts';
import { configuredDelay } from './effective-delay.ts';
import { capRemovesJitter } from './jitter-options.ts';

export function adviceFor(config: RetryConfig, library: LibraryFacts, unit: FileUnit): NonNullable<RetryConstruct['remedy']> {
  const { facts } = config;
  const raise = raiseCapAdvice(config);
  const backoff = raise !== undefined && growsWithoutCap(config) ? raise : baseDelayAdvice(config);
  const jitter = both(capRemovesJitter(config) ? raise : undefined, jitterAdvice(config, library, unit));
  const { limit, ...off } = limitOptions(config);
  const jitterFunction = mayHaveExactBaseDelay(config) ? undefined : delayFunctionPhrase(facts);
  return {
    ...off,
    ...facts.write,
    ...(backoff !== undefined && { backoff }),
    ...(jitter !== undefined && { jitter }),
    ...(facts.delay.uncapped && { uncapped: true }),
    means: { backoff: growthOptions(config, library), jitter: jitterFunction, limit, ...facts.means },
  };
}

/** No other option can lengthen a delay that starts at its cap. */
function raiseCapAdvice(config: RetryConfig): string | undefined {
  const capMs = capAtBaseDelay(config);
  if (capMs === undefined || capMs <= 0 || delayFunctionOf(config) !== undefined) return undefined;
  return `Raise \`${config.facts.delay.cap ?? ''}\` to ${String(Math.max(CAP_MS, capMs * 4) / msPerUnit(config))}.`;
}

function growsWithoutCap(config: RetryConfig): boolean {
  const delay = { ...config.facts.delay };
  delete delay.cap;
  return configuredDelay({ ...config, facts: { ...config.facts, delay } }).delay.kind === 'growing';
}

/** Joins two sentences of advice into one. */
function both(first: string | undefined, second: string | undefined): string | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return `${first.slice(0, -1)}, and ${second.charAt(0).toLowerCase()}${second.slice(1)}`;
}

function baseDelayAdvice(config: RetryConfig): string | undefined {
  const { base, shape } = config.facts.delay;
  const needsOnlyBaseDelay =
    shape !== undefined &&
    lacksBaseDelay(config) &&
    optionValues(config, shape.path).some((value) => shape.growing.includes(strategyName(value) ?? ''));
  return needsOnlyBaseDelay ? `Set \`${base ?? ''}: 1000\`, without which there is no delay.` : undefined;
}

/** Names no delay or cap of ours, and no strategy that would replace the author's function. */
function growthOptions(config: RetryConfig, library: LibraryFacts): string | undefined {
  const { base, shape, factor, cap } = config.facts.delay;
  const strategy = shape?.growing.find((name) => name !== false);
  const growth = shape && strategy !== undefined ? `${shape.path}: ${asCode(library, strategy)}` : factor && `${factor.path}: 2`;
  if (growth === undefined || hasWrittenFunction(config)) return delayFunctionPhrase(config.facts);
  const first = base === undefined ? '' : `, with the first delay in \`${base}\``;
  return `\`${growth}\`${first}${cap === undefined ? '' : ` and a higher cap in \`${cap}\``}`;
}

function hasWrittenFunction({ program, options, facts }: RetryConfig): boolean {
  return unsplitOptionValues(program, options, delayFunctionOption(facts)).some(({ is }) => is === 'function');
}

/** Quotes a string, unless it names something that the library exports. */
function asCode(library: LibraryFacts, value: string | number | boolean): string {
  return typeof value === 'string' && isWritableAsLiteral(library, value) ? `'${value}'` : String(value);
}

function jitterAdvice(config: RetryConfig, library: LibraryFacts, unit: FileUnit): string | undefined {
  const { program, facts, options } = config;
  const { path, since, on: enablingValues, amount: suggestedAmount } = facts.jitter;
  const functionOption = delayFunctionOption(facts);
  // The library adds no jitter to the result of a custom delay function.
  if (hasWrittenFunction(config)) return `Add a random amount to the wait that \`${functionOption ?? ''}\` returns.`;
  const isDelayWritten = unsplitOptionValues(program, options, functionOption).length > 0;
  if (isDelayWritten || path === undefined || facts.means?.jitter !== undefined || mayHaveExactBaseDelay(config)) return undefined;
  const option = `\`${path}: ${asCode(library, enablingValues?.[0] ?? suggestedAmount ?? true)}\``;
  const isTooOld =
    since !== undefined && versionSatisfies(program.binder.packageVersion(unit.path, since.package), `>=${since.version}`) === 'no';
  return facts.write?.jitter ?? `Set ${option}${isTooOld ? `, which needs ${since.package} ${since.version} or later` : ''}.`;
}

/** `limit` bounds the retries, and `none` turns them off. */
function limitOptions(config: RetryConfig): { readonly limit?: string; readonly none?: string } {
  const { attempts, unless } = config.facts;
  const [path] = attempts.paths;
  if (path === undefined || path === '') return {};
  const singleAttempt = singleAttemptOption(attempts, path);
  const flag = foreverFlag(config);
  if (flag !== undefined) return { limit: `\`${path}\` with \`${flag}: false\``, none: `${singleAttempt}, ${flag}: false` };
  return { limit: `\`${path}\``, none: unless === undefined ? singleAttempt : `${unless.path}: ${String(unless.equals)}` };
}

function delayFunctionPhrase(facts: RetryFacts): string | undefined {
  const option = delayFunctionOption(facts);
  return option === undefined ? undefined : `a function in \`${option}\` that computes the whole wait, with its growth and cap`;
}

/** The name of the option that takes a delay function. An empty path means that the function is a positional argument. */
function delayFunctionOption({ delay }: RetryFacts): string | undefined {
  return delay.computed === '' ? undefined : delay.computed;
}

/** The features that no option can add. For example, `reconnectPeriod: 2000` is one number, so it can neither grow nor vary. */
export function unsupportedFeatures({ form, delay, jitter, means, write }: RetryFacts): NonNullable<RetryConstruct['unsupported']> {
  const acceptsCustomStrategy = form === 'redelivery' || (delay.computed ?? delay.hook) !== undefined;
  return {
    backoff: !acceptsCustomStrategy && delay.byDefault !== 'growing' && (delay.shape ?? delay.factor ?? means?.backoff) === undefined,
    jitter: jitter.byDefault === false && (jitter.path ?? write?.jitter ?? means?.jitter ?? delay.computed ?? delay.hook) === undefined,
  };
}
