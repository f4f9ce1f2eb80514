/** What should a message advise for a library retry? Each piece is a sentence with the library's option names. */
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
  const growth = raise !== undefined && growsWithoutCap(config) ? undefined : backoffAdvice(config, library);
  const backoff = both(raise, growth);
  const jitter = both(capRemovesJitter(config) ? raise : undefined, jitterAdvice(config, library, unit));
  // `facts.write` is the catalog's wording for advice that cannot be derived from an option path.
  return { ...limitAdvice(config), ...facts.write, ...(backoff !== undefined && { backoff }), ...(jitter !== undefined && { jitter }) };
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

function backoffAdvice(config: RetryConfig, library: LibraryFacts): string | undefined {
  const {
    delay: { base, shape, factor },
    write,
  } = config.facts;
  const needsOnlyBaseDelay =
    shape !== undefined &&
    lacksBaseDelay(config) &&
    optionValues(config, shape.path).some((value) => shape.growing.includes(strategyName(value) ?? ''));
  if (needsOnlyBaseDelay) return `Set \`${base ?? ''}: 1000\`, without which there is no delay.`;
  if (write?.backoff !== undefined) return write.backoff;
  const strategy = shape?.growing.find((name) => name !== false);
  if (shape !== undefined && strategy !== undefined)
    return strategyAdvice(shape.path, asCode(library, strategy), lacksBaseDelay(config) ? base : undefined);
  if (factor !== undefined) return `Set \`${factor.path}: 2\`.`;
  const functionOption = delayFunctionOption(config.facts);
  return functionOption === undefined
    ? undefined
    : `Make \`${functionOption}\` a function whose wait grows with each attempt, up to a cap.`;
}

/** Quotes a string, unless it names something that the library exports. */
function asCode(library: LibraryFacts, value: string | number | boolean): string {
  return typeof value === 'string' && isWritableAsLiteral(library, value) ? `'${value}'` : String(value);
}

/** Without its base delay a strategy does not wait, so both are named: `backoff: { type: 'exponential', delay: 1000 }`. */
function strategyAdvice(path: string, strategy: string, missingBase: string | undefined): string {
  if (missingBase === undefined) return `Set \`${path}: ${strategy}\`.`;
  const dot = path.lastIndexOf('.');
  if (dot === -1) return `Set \`${path}: ${strategy}\` and \`${missingBase}: 1000\`.`;
  return `Set \`${path.slice(0, dot)}: { ${path.slice(dot + 1)}: ${strategy}, ${missingBase.slice(dot + 1)}: 1000 }\`.`;
}

function jitterAdvice(config: RetryConfig, library: LibraryFacts, unit: FileUnit): string | undefined {
  const { program, facts, options } = config;
  const { path, since, on: enablingValues, amount: suggestedAmount } = facts.jitter;
  const functionOption = delayFunctionOption(facts);
  const randomiseFunction =
    functionOption === undefined ? undefined : `Make \`${functionOption}\` a function that adds a random amount to the wait.`;
  const written = unsplitOptionValues(program, options, functionOption);
  // The library adds no jitter to the result of a custom delay function.
  if (written.some(({ is }) => is === 'function')) return `Add a random amount to the wait that \`${functionOption ?? ''}\` returns.`;
  if (written.length > 0) return randomiseFunction;
  if (path === undefined && facts.write?.jitter !== undefined) return facts.write.jitter;
  if (mayHaveExactBaseDelay(config)) return 'Multiply the delay by `1 + Math.random() / 2`, which cannot shorten a `Retry-After`.';
  if (path === undefined) return randomiseFunction;
  if (since !== undefined && versionSatisfies(program.binder.packageVersion(unit.path, since.package), `>=${since.version}`) === 'no') {
    const option = `${path}: ${String(suggestedAmount ?? true)}`;
    return `Upgrade ${since.package} to at least ${since.version}, and set \`${option}\`.`;
  }
  return facts.write?.jitter ?? `Set \`${path}: ${asCode(library, enablingValues?.[0] ?? suggestedAmount ?? true)}\`.`;
}

/** `limit` bounds the retries, and `none` turns them off. */
function limitAdvice(config: RetryConfig): { readonly limit?: string; readonly none?: string } {
  const { attempts, unless } = config.facts;
  const [path] = attempts.paths;
  if (path === undefined || path === '') return {};
  const singleAttempt = singleAttemptOption(attempts, path);
  const flag = foreverFlag(config);
  if (flag !== undefined) return { limit: `Remove \`${flag}\`, and set \`${path}: 5\`.`, none: `${singleAttempt}, ${flag}: false` };
  return { limit: `Set \`${path}: 5\`.`, none: unless === undefined ? singleAttempt : `${unless.path}: ${String(unless.equals)}` };
}

/** The name of the option that takes a delay function. An empty path means that the function is a positional argument. */
function delayFunctionOption({ delay }: RetryFacts): string | undefined {
  return delay.computed === '' ? undefined : delay.computed;
}

/** The features that no option can add. For example, `reconnectPeriod: 2000` is one number, so it can neither grow nor vary. */
export function unsupportedFeatures({ form, delay, jitter, write }: RetryFacts): NonNullable<RetryConstruct['unsupported']> {
  const acceptsCustomStrategy = form === 'redelivery' || (delay.computed ?? delay.hook) !== undefined;
  return {
    backoff: !acceptsCustomStrategy && delay.byDefault !== 'growing' && (delay.shape ?? delay.factor ?? write?.backoff) === undefined,
    jitter: jitter.byDefault === false && (jitter.path ?? write?.jitter ?? delay.computed ?? delay.hook) === undefined,
  };
}
