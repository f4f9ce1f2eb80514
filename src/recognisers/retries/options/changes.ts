/** Plans the edits that turn on a library's own backoff and jitter. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import { contains } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { changeAt, planInCall, planInLiteral, type Plan, type WantedOption } from '../../changes/index.ts';
import { mayHaveExactBaseDelay } from './base-delay-source.ts';
import { equalsConstant, hasOption, msPerUnit, optionValues, readOption, type RetrySchedule } from './config.ts';
import { delayFunctionOf } from './delay-functions.ts';
import { lacksBaseDelay } from './delay-options.ts';
import type { FoundRetry } from './describe.ts';
import { capRemovesJitter } from './jitter-options.ts';

const FIRST_DELAY_MS = 1000;
export const CAP_MS = 30_000;
/** Many short waits can grow into hours. Above this total the number of attempts has to change too. */
const LONGEST_TOTAL_MS = 600_000;

/** The fixes for a retry that is configured by options. A delay function that the user wrote is never replaced. */
export function retryChanges(retry: FoundRetry, schedule: RetrySchedule): Pick<RetryConstruct, 'backoffChanges' | 'jitterChanges'> {
  if (delayFunctionOf(retry.config) !== undefined) return {};
  const canAddJitter = !mayHaveExactBaseDelay(retry.config) && !capRemovesJitter(retry.config);
  const jitter = schedule.jitter.kind === 'no' && canAddJitter ? jitterOptions(retry) : [];
  const backoff = backoffOptions(retry, schedule);
  const jitterChanges = jitter.length === 0 ? undefined : planEdit(retry, jitter);
  const backoffChanges = backoff && planEdit(retry, [...backoff.options, ...jitter])?.map((one) => ({ ...one, warning: backoff.caution }));
  return { ...(jitterChanges && { jitterChanges }), ...(backoffChanges && { backoffChanges }) };
}

function jitterOptions({ unit, library, config: { program, facts } }: FoundRetry): readonly WantedOption[] {
  const { path, on: enablingValues, amount: suggestedAmount, since } = facts.jitter;
  // Where one option chooses both growth and jitter, it is the backoff fix that sets it.
  // Advice that the catalog words itself cannot be derived from the option's path.
  if (path === undefined || path === facts.delay.shape?.path || (facts.write?.jitter ?? facts.means?.jitter) !== undefined) return [];
  if (since && versionSatisfies(program.binder.packageVersion(unit.path, since.package), `>=${since.version}`) !== 'yes') return [];
  const value = enablingValues?.[0] ?? suggestedAmount ?? true;
  return isWritableAsLiteral(library, value) ? [literalOption(path, value)] : [];
}

interface Backoff {
  readonly options: readonly WantedOption[];
  /** How much longer the retry then waits. No caller is known to have that time, so the edit needs `--unsafe`. */
  readonly caution: string;
}

/** The options that make a missing or constant delay double on each attempt. Undefined if there is no such edit. */
function backoffOptions(retry: FoundRetry, { attempts, delay }: RetrySchedule): Backoff | undefined {
  const { config } = retry;
  const { base, cap } = config.facts.delay;
  if (delay.kind !== 'none' && delay.kind !== 'constant') return undefined;
  const firstMs = delay.kind === 'none' ? FIRST_DELAY_MS : delay.ms;
  if (firstMs === undefined || firstMs === 0 || attempts.kind !== 'finite' || attempts.count === undefined) return undefined;
  const growth = growthOption(retry);
  if (growth === undefined) return undefined;
  const wouldLoseInheritedDelay = delay.kind === 'constant' && lacksBaseDelay(config) && !shorthandOf(retry);
  const growsFromZero = delay.kind === 'none' && hasOption(config, base);
  if (wouldLoseInheritedDelay || growsFromZero) return undefined;

  const scale = msPerUnit(config);
  const caps = numbersAt(retry, cap).map((value) => value * scale);
  // An existing cap must leave the delay room to grow.
  if (!caps.every((ms) => ms > firstMs)) return undefined;
  const waits = attempts.count - 1;
  const addsCap = cap !== undefined && caps.length === 0 && firstMs < CAP_MS && firstMs * 2 ** (waits - 1) > CAP_MS;
  const capMs = addsCap ? CAP_MS : (caps[0] ?? Infinity);
  // The delays of the first few waits double, and the others are at the cap.
  const growing = Math.min(waits, Math.ceil(Math.log2(capMs / firstMs)));
  const totalMs = firstMs * (2 ** growing - 1) + (growing < waits ? capMs * (waits - growing) : 0);
  if (totalMs > LONGEST_TOTAL_MS) return undefined;
  const seconds = (ms: number): string => `${Number((ms / 1000).toPrecision(3))} s`;
  const before = delay.kind === 'none' ? '' : `, in place of ${seconds(firstMs * waits)}`;
  return {
    options: [
      growth,
      ...(delay.kind === 'none' && base !== undefined ? [literalOption(base, firstMs / scale)] : []),
      ...(addsCap ? [literalOption(cap, CAP_MS / scale)] : []),
    ],
    caution: `The waits would add up to about ${seconds(totalMs)} before jitter${before}, so check that every caller can wait that long.`,
  };
}

/** The option that turns on growth: `factor: 2`, `retryDelay: axiosRetry.exponentialDelay` or `type: 'exponential'`. */
function growthOption(retry: FoundRetry): WantedOption | undefined {
  const {
    library,
    site,
    config: { facts },
  } = retry;
  const { shape, factor } = facts.delay;
  // Advice that the catalog words itself, such as `new ExponentialBackoff()`, is not turned into an edit.
  if (facts.means?.backoff !== undefined) return undefined;
  if (shape === undefined) return factor && literalOption(factor.path, factor.byDefault > 1 ? Math.min(factor.byDefault, 2) : 2);
  if (shape.member !== undefined) {
    return site && { path: shape.path, value: { kind: 'code', parts: [site.ref.call.calleeSpan, `.${shape.member}`] } };
  }
  // Messages advise the first strategy. Others may be unsafe: ts-retry-promise's EXPONENTIAL is delay ** attempt.
  const [name] = shape.growing;
  const isFlattened = numbersAt(retry, factor?.path).includes(1);
  return name !== undefined && isWritableAsLiteral(library, name) && !isFlattened ? literalOption(shape.path, name) : undefined;
}

/** The catalog also uses strings to name classes and enum members, which would need an import. */
export function isWritableAsLiteral({ kinds }: LibraryFacts, value: string | number | boolean): boolean {
  return typeof value !== 'string' || !(value in kinds || value.includes('.'));
}

function literalOption(path: string, value: string | number | boolean): WantedOption {
  return {
    path,
    value: { kind: 'literal', value },
    ifSet: (current) => (equalsConstant(current, value) ? 'keep' : 'replace'),
  };
}

/** The numbers written for an option; NaN for a value that is not a known number. */
function numbersAt({ config }: FoundRetry, path: string | undefined): readonly number[] {
  return optionValues(config, path).map((value) => (value.is === 'constant' ? Number(value.value) : NaN));
}

function planEdit(retry: FoundRetry, wanted: readonly WantedOption[]): Plan {
  const {
    unit,
    span,
    site,
    config: { program, options },
  } = retry;
  // A call without an options argument is configured by chained methods, and its object is the payload.
  if (site !== undefined && site.callee.operation.options === undefined) return undefined;
  const shorthand = shorthandOf(retry);
  if (shorthand !== undefined) return expandShorthand(retry, shorthand, wanted);
  // A finding at an option is fixed in the object that holds it; a finding at a call, in that call.
  for (const part of options.is === 'merged' ? options.parts : [options]) {
    if (part.is !== 'object' || part.ref.unit !== unit) continue;
    const literal = unit.value(part.ref.id);
    if (literal !== undefined && contains(literal.span, span)) return planInLiteral(program, part.ref, wanted);
  }
  const isAtCall = site?.ref.unit === unit && contains(site.ref.call.span, span);
  return isAtCall ? planInCall(program, site.ref, site.callee.operation, wanted) : undefined;
}

/** A number that abbreviates an object: `backoff: 500` for `backoff: { delay: 500 }`, `retry: 3` for `retry: { limit: 3 }`. */
interface Shorthand {
  readonly path: string;
  readonly fullPath: string;
}

function shorthandOf(retry: FoundRetry): Shorthand | undefined {
  const { delay, attempts } = retry.config.facts;
  // Each pair holds a long form and its possible shorthand: first for the delay, then for the count.
  for (const [fullPath, path] of [[delay.base, delay.constant], attempts.paths]) {
    if (path === undefined || fullPath?.startsWith(`${path}.`) !== true) continue;
    if (numbersAt(retry, path).some((value) => value > 0)) return { path, fullPath };
  }
  return undefined;
}

/** Rewrites `backoff: 500` as `backoff: { delay: 500, type: 'exponential' }`. */
function expandShorthand({ unit, config }: FoundRetry, { path, fullPath }: Shorthand, wanted: readonly WantedOption[]): Plan {
  const [written, ...others] = readOption(config, path).written;
  if (written?.span === undefined || written.unit !== unit || others.length > 0) return undefined;
  // The long form has to name its strategy.
  const { shape } = config.facts.delay;
  if (shape !== undefined && !wanted.some((option) => option.path === shape.path)) return undefined;
  const options: readonly WantedOption[] = [{ path: fullPath, value: { kind: 'previous' } }, ...wanted];
  if (!options.every((option) => option.path.startsWith(`${path}.`))) return undefined;
  const relative = options.map((option) => ({ ...option, path: option.path.slice(path.lastIndexOf('.') + 1) }));
  return [changeAt({ kind: 'property', span: written.span }, relative)];
}
