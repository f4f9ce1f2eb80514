/** Which delay do the options of a library set? They can name a strategy, or give a function, a number or a growth factor. */
import { madeOf } from '../../../link/dataflow/index.ts';
import { LINEAR_STRATEGY } from '../../../link/heuristics/index.ts';
import { isSameSyntax } from '../../../link/ir/index.ts';
import type { Delay } from '../../../link/program-facts.ts';
import type { Ref } from '../../../link/values/index.ts';
import { isUnresolvedValue, lookUpOption, mayComeFromEnvironment } from '../../../models/settings/index.ts';
import { constantShape } from '../delays/shape.ts';
import { delayFromShape, shortestFixedDelay } from '../policy/delay.ts';
import { hasOption, msPerUnit, numericOption, optionValues, readOption, strategyName, UNRESOLVED_OPTIONS } from './config.ts';
import type { RetryConfig } from './config.ts';
import { analyseDelayFunction, randomnessOf, scaledShape } from './delay-functions.ts';
import { readsProperty } from './library-rules.ts';

export interface OptionDelay {
  readonly delay: Delay;
  /** Whether the delay is randomised. Absent if the library's jitter option decides that. */
  readonly random?: boolean | 'unknown';
}

const NO_DELAY: OptionDelay = { delay: { kind: 'none' } };
const WORST_FIRST: readonly Delay['kind'][] = ['none', 'constant', 'unknown', 'growing', 'server-directed'];

/** The worst delay that the options may set. Undefined if they leave the default in place. */
export function explicitDelay(config: RetryConfig): OptionDelay | undefined {
  for (const read of [strategyDelays, functionDelays, numericDelays]) {
    const alternatives = read(config);
    const [worst] = [...alternatives].sort((a, b) => WORST_FIRST.indexOf(a.delay.kind) - WORST_FIRST.indexOf(b.delay.kind));
    if (worst !== undefined)
      return {
        ...worst,
        delay: shortestFixedDelay(
          worst.delay,
          alternatives.map(({ delay }) => delay),
        ),
      };
  }
  return delayFromFactorOrCap(config);
}

export function defaultDelay(config: RetryConfig): OptionDelay {
  const { byDefault } = config.facts.delay;
  if (byDefault === 'server') return { delay: { kind: 'server-directed' } };
  if (byDefault === 'constant') return { delay: baseDelay(config) };
  return byDefault === 'none' || lacksBaseDelay(config) ? NO_DELAY : { delay: { kind: 'growing', shape: 'exponential' } };
}

export function unresolvedDelay(reason: string): OptionDelay {
  return { delay: { kind: 'unknown', reason }, random: 'unknown' };
}

/** Reads `backoff: { type: 'exponential' }`. The catalog calls the strategy option `shape`. */
function strategyDelays(config: RetryConfig): readonly OptionDelay[] {
  const { shape } = config.facts.delay;
  if (shape === undefined) return [];
  if (lookUpOption(config.program, config.options, shape.path).written.some(mayComeFromEnvironment)) {
    return [unresolvedDelay('a setting selects the backoff strategy')];
  }
  const { written, open: mayBeSetElsewhere } = readOption(config, shape.path);
  const names = written.flatMap(({ value }) => strategyName(value) ?? []);
  if (names.length === 0) {
    const isUnresolved = mayBeSetElsewhere || written.some(({ value }) => isUnresolvedValue(value)) || hasUnresolvedBackoffObject(config);
    return isUnresolved ? [unresolvedDelay(UNRESOLVED_OPTIONS.reason)] : [];
  }
  return names.map((name): OptionDelay => {
    if (lacksBaseDelay(config) && [...shape.growing, ...shape.constant].includes(name)) return NO_DELAY;
    if (shape.growing.includes(name)) return growingUnlessFlat(config, LINEAR_STRATEGY.test(String(name)) ? 'linear' : 'exponential');
    if (shape.constant.includes(name)) return { delay: baseDelay(config) };
    if (shape.none?.includes(name) === true) return NO_DELAY;
    // A flag that the catalog does not list selects no strategy.
    if (typeof name === 'boolean') return numericDelays(config)[0] ?? defaultDelay(config);
    return unresolvedDelay(`${name} is a custom strategy`);
  });
}

/** `backoff: settings.backoff` may be a number or an object that names a strategy. An environment variable cannot be an object. */
function hasUnresolvedBackoffObject(config: RetryConfig): boolean {
  const { shape, constant } = config.facts.delay;
  const containsStrategy = constant !== undefined && shape?.path.startsWith(`${constant}.`) === true;
  return containsStrategy && optionValues(config, constant).some((value) => isUnresolvedValue(value) && value.is !== 'environment');
}

/** Reads `retryStrategy: (attempt) => attempt * 100`. */
function functionDelays(config: RetryConfig): readonly OptionDelay[] {
  const { computed: functionPath, computedFrom: libraryDelayProperty, over: stopValue } = config.facts.delay;
  return optionValues(config, functionPath)
    .filter((value) => value.is === 'function' || isUnresolvedValue(value))
    .map((fn) => {
      if (fn.is !== 'function') return unresolvedDelay('the delay calculation could not be resolved');
      const { shape, durations } = analyseDelayFunction(config.program, fn, stopValue);
      // In got, `({ computedValue }) => computedValue / 2` keeps the library's backoff, but `computedValue ? 5000 : 0` does not.
      const usesLibraryDelay =
        libraryDelayProperty !== undefined &&
        readsProperty(fn, libraryDelayProperty) &&
        durations.some((duration) => derivesFromProperty(duration, libraryDelayProperty));
      return usesLibraryDelay ? defaultDelay(config) : { delay: delayFromShape(shape), random: randomnessOf(shape) };
    });
}

function derivesFromProperty({ unit, id }: Ref, name: string): boolean {
  return madeOf(unit, [id])
    .map((part) => unit.value(part))
    .some((part) => part?.kind === 'member' && part.property === name);
}

/** Reads `backoff: 1000`. A number is a constant delay even if its value is unresolved. */
function numericDelays(config: RetryConfig): readonly OptionDelay[] {
  const { constant, computed } = config.facts.delay;
  const delays = readOption(config, constant).written.flatMap(({ value, ref }): readonly Delay[] => {
    if (value.is === 'constant' && (typeof value.value === 'number' || value.value === false)) {
      return [delayFromShape(scaledShape(constantShape(Number(value.value)), msPerUnit(config)))];
    }
    return ref !== undefined && ['computed', 'parameter', 'environment'].includes(value.is) ? [{ kind: 'constant' }] : [];
  });
  // A number that replaces the library's default delay function also removes the jitter of that function.
  const removesJitter = constant === computed && config.facts.jitter.path === undefined;
  return delays.map((delay) => (removesJitter ? { delay, random: false } : { delay }));
}

/** `factor: 2` makes a constant default grow. `factor: 1` or a low cap makes a growing default constant. */
function delayFromFactorOrCap(config: RetryConfig): OptionDelay | undefined {
  const { byDefault } = config.facts.delay;
  if (byDefault === 'none') return undefined;
  const factor = numericOption(config, config.facts.delay.factor?.path);
  if (factor === 1) return { delay: { ...baseDelay(config), ...(byDefault === 'growing' && { stopped: true }) } };
  if (factor !== undefined && byDefault === 'constant') return growingUnlessFlat(config, 'exponential');
  if (byDefault !== 'growing') return undefined;
  const capped = growingUnlessFlat(config, 'exponential');
  return capped.delay.kind === 'growing' ? undefined : capped;
}

/** A delay cannot grow with `factor: 1`, or with `{ minTimeout: 1000, maxTimeout: 1000 }`. */
function growingUnlessFlat(config: RetryConfig, shape: 'linear' | 'exponential'): OptionDelay {
  const { cap, factor } = config.facts.delay;
  const base = baseDelay(config);
  if (numericOption(config, factor?.path) === 1 || (base.ms === undefined && hasEqualBounds(config))) return { delay: base };
  const capMs = (numericOption(config, cap) ?? Infinity) * msPerUnit(config);
  // Some libraries multiply the zero, and others replace it with a minimum.
  if (base.ms === 0 && capMs > 0) return { delay: { kind: 'unknown', reason: 'a delay that starts at zero may never grow' } };
  return { delay: base.ms !== undefined && capMs <= base.ms ? { kind: 'constant', ms: capMs } : { kind: 'growing', shape } };
}

/** `{ minTimeout: settings.pause, maxTimeout: settings.pause }`, whatever that value is. */
export function hasEqualBounds(config: RetryConfig): boolean {
  const [bases, caps] = [readOption(config, config.facts.delay.base).written, readOption(config, config.facts.delay.cap).written];
  const [first, ...others] = [...bases, ...caps].map(({ ref }) => ref);
  if (first === undefined || bases.length === 0 || caps.length === 0) return false;
  return others.every((ref) => ref?.unit === first.unit && isSameSyntax(first.unit, first.id, ref.id));
}

/** The cap in milliseconds, if the first delay already reaches it. */
export function capAtBaseDelay(config: RetryConfig): number | undefined {
  const capMs = (numericOption(config, config.facts.delay.cap) ?? Infinity) * msPerUnit(config);
  return capMs <= (baseDelay(config).ms ?? 0) ? capMs : undefined;
}

/** The delay before the first retry, from the options or the library's default. */
export function baseDelay(config: RetryConfig): Extract<Delay, { kind: 'constant' }> {
  const { base, baseMs: defaultMs } = config.facts.delay;
  const configured = numericOption(config, base);
  if (configured !== undefined) return { kind: 'constant', ms: configured * msPerUnit(config) };
  return defaultMs === undefined || hasOption(config, base) ? { kind: 'constant' } : { kind: 'constant', ms: defaultMs };
}

/** Matches `backoff: { type: 'exponential' }` without `delay`. A library that has no default base delay then does not wait at all. */
export function lacksBaseDelay(config: RetryConfig): boolean {
  const { shape, base } = config.facts.delay;
  if (shape?.needsBase !== true || base === undefined) return false;
  const { written, open: mayBeSetElsewhere } = readOption(config, base);
  return written.length === 0 && !mayBeSetElsewhere;
}
