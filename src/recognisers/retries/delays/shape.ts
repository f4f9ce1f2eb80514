/** The shape of a delay says how the delay changes from one attempt to the next. This file defines shapes and their arithmetic. */
import type { Ref } from '../../../link/values/index.ts';

export interface Shape {
  /** 'other' is any growth that is neither linear nor exponential, such as a list of delays. */
  readonly growth: 'same' | 'linear' | 'exponential' | 'other';
  /** The change that `growth` describes may be downwards, as in `delay *= 0.5`. Such a delay does not count as backoff. */
  readonly shrinks?: boolean;
  readonly random: boolean;
  /** The server sets the delay, as with Retry-After. */
  readonly fromServer: boolean;
  /** The first delay, if it can be computed. */
  readonly first?: number | undefined;
  /** There are several alternative delays, and `first` is the shortest. */
  readonly firstIsMinimum?: boolean;
  /** The first delay when its random part is at its maximum. Set only if that differs from `first`. */
  readonly firstMax?: number | undefined;
  /** The width of the random range, if it is known and the same for every attempt: 50 in `delay + Math.random() * 50`. */
  readonly spread?: number | undefined;
  readonly cap?: number | undefined;
  /** The multiplier per attempt. */
  readonly factor?: number | undefined;
  /** The value is no duration at all, such as `undefined` or `null`. */
  readonly absent?: boolean;
  /** One alternative is fixed, and another grows without jitter. */
  readonly mixed?: boolean;
  /** The duration of the alternative that has no jitter, if another has. */
  readonly plainBranch?: Ref | undefined;
  /** If the growth is unknown, the reason. */
  readonly growthUnknown?: string | undefined;
  /** If it is unknown whether the delay is random, the reason. */
  readonly jitterUnknown?: string | undefined;
}

/** A delay of unknown length that is the same for every attempt. */
export const fixedShape: Shape = { growth: 'same', random: false, fromServer: false };
/** `Math.random()` */
export const randomShape: Shape = { ...fixedShape, random: true, firstMax: 1 };
export const serverShape: Shape = { ...fixedShape, fromServer: true };
export const absentShape: Shape = { ...fixedShape, first: 0, absent: true };
export const constantShape = (value: number): Shape => ({ ...fixedShape, first: value });
export const unknownShape = (reason: string): Shape => ({ ...fixedShape, growthUnknown: reason, jitterUnknown: reason });

export const DELAY_READS_CLOCK = 'the delay depends on the clock';
export const DELAY_FROM_ATTEMPT = 'the delay comes from a response or an error';
export const DELAY_MAY_SHRINK = 'the delay changes with each attempt and may shrink';

/** Whether the value changes between attempts. The change is upwards unless {@link mayShrink} holds. */
export const grows = (shape: Shape): boolean => shape.growth !== 'same';
export const mayShrink = (shape: Shape): boolean => grows(shape) && shape.shrinks === true;
export const sameGrowthAndJitter = (a: Shape, b: Shape): boolean => a.growth === b.growth && a.random === b.random;

/** The upper bound of the first delay. Undefined if the delay or the range of its random part is unresolved. */
export function longestFirstDelay({ firstMax, first, random }: Shape): number | undefined {
  return firstMax ?? (random ? undefined : first);
}

const GROWTH_RANK: Record<Shape['growth'], number> = { same: 0, other: 1, linear: 1, exponential: 2 };

type Operator = (x: number, y: number) => number;

function applyIfKnown(operator: Operator, x: number | undefined, y: number | undefined): number | undefined {
  return x === undefined || y === undefined ? undefined : operator(x, y);
}

/**
 * The worst case of alternative delays: the result grows only if all of them grow, and is random only if all are random.
 * Absent and server-directed alternatives count only if there is nothing else.
 */
export function worstShape(alternatives: readonly Shape[]): Shape {
  const present = alternatives.filter(({ absent }) => absent !== true);
  const setByClient = present.filter(({ fromServer }) => !fromServer);
  const relevant = [setByClient, present, alternatives].find((shapes) => shapes.length > 0);
  return relevant?.reduce(worseOf) ?? unknownShape('nothing is awaited');
}

const lacksJitter = (shape: Shape): boolean => !shape.random && shape.jitterUnknown === undefined;

/** Marks the shape of a helper's branches with the one that has no jitter: `if (busy) return random(delay); return 3000;`. */
export function withPlainBranch(whole: Shape, branches: readonly { readonly shape: Shape; readonly duration?: Ref | undefined }[]): Shape {
  if (!lacksJitter(whole) || !branches.some(({ shape }) => shape.random)) return whole;
  const plain = branches.find(({ shape }) => lacksJitter(shape) && !shape.fromServer && !isZero(shape));
  return { ...whole, plainBranch: plain?.shape.plainBranch ?? plain?.duration };
}

function worseOf(a: Shape, b: Shape): Shape {
  const [slower, faster] = GROWTH_RANK[b.growth] < GROWTH_RANK[a.growth] ? [b, a] : [a, b];
  const onlyOneGrows = grows(faster) && !grows(slower);
  const isJitterRuledOut = !a.random && !b.random && (lacksJitter(a) || lacksJitter(b));
  return {
    growth: slower.growth,
    shrinks: mayShrink(a) || mayShrink(b),
    random: a.random && b.random,
    fromServer: a.fromServer && b.fromServer,
    mixed: (onlyOneGrows && lacksJitter(faster)) || a.mixed === true || b.mixed === true,
    first: onlyOneGrows ? slower.first : applyIfKnown(Math.min, a.first, b.first),
    firstIsMinimum: (a.growth === b.growth && a.first !== b.first) || a.firstIsMinimum === true || b.firstIsMinimum === true,
    growthUnknown: a.growthUnknown ?? b.growthUnknown,
    jitterUnknown: isJitterRuledOut ? undefined : (a.jitterUnknown ?? b.jitterUnknown),
  };
}

/** `a + b`, or another operator if one is passed. The result grows, or is random, if either operand does. */
export function combineShapes(a: Shape, b: Shape, operator: Operator = (x, y) => x + y): Shape {
  const first = applyIfKnown(operator, a.first, b.first);
  const firstMax = applyIfKnown(operator, longestFirstDelay(a), longestFirstDelay(b));
  const growth = GROWTH_RANK[b.growth] > GROWTH_RANK[a.growth] ? b.growth : a.growth;
  const random = a.random || b.random;
  return {
    growth,
    shrinks: mayShrink(a) || mayShrink(b),
    random,
    fromServer: a.fromServer || b.fromServer,
    first,
    firstIsMinimum: a.firstIsMinimum === true || b.firstIsMinimum === true,
    firstMax: firstMax === first ? undefined : firstMax,
    cap: a.cap ?? b.cap,
    factor: a.factor ?? b.factor,
    // Once growth and jitter are both found, an unresolved operand no longer matters.
    growthUnknown: growth !== 'same' && random ? undefined : (a.growthUnknown ?? b.growthUnknown),
    jitterUnknown: random ? undefined : (a.jitterUnknown ?? b.jitterUnknown),
  };
}

/** A delay of this size is in milliseconds, so adding `Math.random()` to it spreads nothing. */
const CLEARLY_MILLISECONDS = 100;

/** `a + b` */
export function shapeOfSum(a: Shape, b: Shape): Shape {
  const sum = combineShapes(a, b, (x, y) => x + y);
  const [jitter, base] = a.random ? [a, b] : [b, a];
  if (base.random || base.jitterUnknown !== undefined) return sum;
  const isNegligible = isRandomBelow(jitter, 1) && (base.first ?? 0) >= CLEARLY_MILLISECONDS;
  return isNegligible ? base : { ...sum, spread: jitter.spread };
}

/** Matches `Math.random() * n`, where `n` is at most `limit`. */
function isRandomBelow(shape: Shape, limit: number): boolean {
  return !grows(shape) && shape.spread !== undefined && shape.spread === shape.firstMax && shape.spread <= limit;
}

/** The value of a shape that is one known number. */
function exactValue(shape: Shape): number | undefined {
  const varies = grows(shape) || shape.random || shape.firstIsMinimum === true || shape.growthUnknown !== undefined;
  return varies ? undefined : shape.first;
}

/** `Math.floor(value)`. In `Math.floor(Math.random()) * 500` it is always zero. */
export function roundedDown(shape: Shape): Shape {
  return isRandomBelow(shape, 1) ? constantShape(0) : shape;
}

/** A timer with a longer delay fires at once. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** `Math.min(delay, cap)` */
export function minimum(delay: Shape, cap: Shape): Shape {
  // A guard against overflow does not replace the real cap.
  if (exactValue(cap) === MAX_TIMER_MS) return delay;
  const combined = combineShapes(delay, cap, Math.min);
  if (grows(cap)) return combined;
  const isCapResolved = cap.growthUnknown === undefined;
  if (!grows(delay)) {
    // `Math.min(200, deadline - Date.now())` is fixed until time runs out. Any other unresolved operand may be a backoff below its cap.
    const reasons = [delay.growthUnknown, cap.growthUnknown];
    return reasons.includes(undefined) && reasons.includes(DELAY_READS_CLOCK)
      ? { ...combined, growthUnknown: undefined, jitterUnknown: undefined }
      : combined;
  }
  const { random } = combined;
  if (cap.first === undefined) return { ...delay, random, spread: undefined };
  // `Math.min(1000 * 2 ** attempt + jitter, 30)` cuts off the jitter as well as the growth.
  const shortest = applyIfKnown((x, y) => x - y, delay.firstMax, delay.spread);
  if (shortest !== undefined && !mayShrink(delay) && shortest >= (exactValue(cap) ?? Infinity)) return cap;
  const startsAtCap = isCapResolved && !mayShrink(delay) && delay.first !== undefined && delay.first >= cap.first;
  return startsAtCap ? { ...constantShape(cap.first), random } : { ...delay, random, cap: cap.first };
}

/** `Math.max(delay, floor)`: a floor does not stop a delay from growing. */
export function maximum(delay: Shape, floor: Shape): Shape {
  if (!mayShrink(delay) && isRandomBelow(floor, delay.first ?? 0)) return delay;
  const combined = combineShapes(delay, floor, Math.max);
  return grows(delay) && delay.growthUnknown === undefined ? { ...delay, random: combined.random } : combined;
}

/** `a * b` */
export function product(a: Shape, b: Shape): Shape {
  if (isZero(a) || isZero(b)) return constantShape(0);
  const [jitter, scale] = a.random ? [a, b] : [b, a];
  const spread = applyIfKnown((x, y) => Math.abs(x * y), jitter.spread, exactValue(scale));
  const combined = { ...combineShapes(a, b, (x, y) => x * y), spread };
  return a.growth === 'linear' && b.growth === 'linear' ? { ...combined, growth: 'other' } : combined;
}

export function isZero(shape: Shape): boolean {
  return shape.first === 0 && shape.firstIsMinimum !== true && !grows(shape) && shape.growthUnknown === undefined && !shape.random;
}

/** `base ** exponent` */
export function power(base: Shape, exponent: Shape): Shape {
  const combined = combineShapes(base, exponent, (x, y) => x ** y);
  if (!grows(exponent)) return grows(base) ? { ...combined, growth: 'other' } : combined;
  if (base.first === 1 && !grows(base)) return { ...constantShape(1), random: combined.random };
  const isFraction = !grows(base) && base.first !== undefined && base.first < 1;
  return { ...combined, growth: 'exponential', shrinks: isFraction || mayShrink(combined), factor: base.first ?? combined.factor };
}
