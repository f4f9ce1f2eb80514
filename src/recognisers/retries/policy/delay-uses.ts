/** Finds out what else uses a retry's delay, and where jitter can go so that such code stays right. */
import { search } from '../../../link/dataflow/index.ts';
import { LOG_METHOD } from '../../../link/heuristics/index.ts';
import { contains, literalAt, nodesIn, readsWriteTarget, syntaxId, usesOfValue } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Span, Use, ValueId, WriteEvent } from '../../../link/ir/index.ts';
import { calleeText, projectCallees, type Program } from '../../../link/values/index.ts';
import { waitsOfCall } from '../../../models/sleep/index.ts';
import { isPartOfLogging } from '../../errors/index.ts';

export interface Delay {
  readonly unit: FileUnit;
  readonly id: ValueId;
  /** The calls that wait for it. */
  readonly waits: readonly CallEvent[];
  /** The code that runs in each attempt. */
  readonly retry: Span;
}

/**
 * `at-wait` if jitter can go into the argument of the wait. If the retry logs its delay, the initialiser of `const wait = …`, so that the
 * log stays true. Undefined if there is no such constant, or if other code relies on the delay, as `pexpire(lease, wait + 1500)` does.
 */
export function placeForJitter(program: Program, delay: Delay): Span | 'at-wait' | undefined {
  const { unit, id, retry } = delay;
  const [own, respelt] = [followed(unit, [id]), followed(unit, otherSpellings(unit, id, retry))];
  const isLog = (use: Use): boolean =>
    use.as === 'argument' && (isPartOfLogging(program, unit, use.call) || LOG_METHOD.test(unit.callName(use.call)));
  const others = [...own.ends, ...respelt.ends].filter((use) => !isLog(use) && !isPause(program, delay, use));
  const writes = writesOf(unit, [...own.derived, ...respelt.derived]);
  // `wait *= 2`, `this.delay *= 2` and `again(wait * 2)` only compute the next delay, unlike `waited += wait`.
  const isNextDelay = (from: ValueId | undefined): boolean => from !== undefined && followed(unit, [from]).derived.includes(id);
  const isReliedOn =
    others.some((use) => !isNextDelay(parameterAt(program, unit, use))) ||
    writes.some((write) => !readsWriteTarget(unit, id, write) && !(write.target.kind === 'binding' && isNextDelay(write.value)));
  const isLoggedHere = (use: Use): boolean => use.as === 'argument' && contains(retry, use.call.span) && isLog(use);
  if (isReliedOn || respelt.ends.some(isLoggedHere)) return undefined;
  if (!own.ends.some(isLoggedHere)) return 'at-wait';
  // Jitter in the constant would also reach the next delay, and any test of it.
  const isTested = usesOfValue(unit, id).some((use) => onlyTests(unit, use));
  return others.length > 0 || writes.length > 0 || isTested ? undefined : initialiserOf(unit, id, retry);
}

/** A wait of this retry, or one that only shares its constant. */
function isPause(program: Program, { unit, waits, retry }: Delay, use: Use): boolean {
  if (use.as !== 'argument') return false;
  const { call } = use;
  const isTimerElsewhere = unit.callName(call) === 'setTimeout' && !contains(retry, call.span);
  return waits.includes(call) || isTimerElsewhere || waitsOfCall(program, { unit, call }).some(({ duration }) => duration !== undefined);
}

/** The parameter that receives an argument, if the callee is in the same file. */
function parameterAt(program: Program, unit: FileUnit, use: Use): ValueId | undefined {
  if (use.as !== 'argument') return undefined;
  const [fn] = projectCallees(program, { unit, call: use.call });
  return fn?.unit === unit ? unit.function(fn.function)?.parameters[use.index]?.value : undefined;
}

/** All that is computed from these values, and the uses in which that ends. */
function followed(unit: FileUnit, ids: readonly ValueId[]): { readonly derived: readonly ValueId[]; readonly ends: readonly Use[] } {
  const usesOf = (one: ValueId): readonly Use[] => usesOfValue(unit, one).filter((use) => !ids.includes(one) || !onlyTests(unit, use));
  const derived = search(ids, { next: (one) => usesOf(one).flatMap((use) => resultOf(unit, use) ?? []) }).visited;
  return { derived, ends: derived.flatMap(usesOf).filter((use) => resultOf(unit, use) === undefined) };
}

/** `if (wait)` and `wait > 30_000` do not rely on how long the pause takes, unlike `wait > timeLeft`. */
function onlyTests(unit: FileUnit, use: Use): boolean {
  const by = use.as === 'operand' ? unit.value(use.by) : undefined;
  const isComparison = by?.kind === 'binary' && /^[<>=!]=*$/.test(by.operator);
  return use.as === 'test' || (isComparison && [by.left, by.right].some((side) => unit.value(side)?.kind === 'constant'));
}

/** What states the delay but gets no jitter: another read of `this.delay` or `DELAYS[i]`, or the constant in `Math.min(wait, cap)` and `seconds * 1000`. */
function otherSpellings(unit: FileUnit, id: ValueId, retry: Span): readonly ValueId[] {
  const delay = unit.value(id);
  if (delay === undefined || delay.kind === 'constant') return [];
  const isTwin = (other: ValueId): boolean => syntaxId(unit, other) === syntaxId(unit, id) || readsSameElement(unit, other, id);
  const twins = [...unit.facts.values.keys()].filter((other) => other !== id && isTwin(other));
  const factors = delay.kind === 'binary' && delay.operator === '*' ? [delay.left, delay.right] : [];
  const call = unit.callOf(id);
  const capped = call && calleeText(unit, call) === 'Math.min' ? call.arguments.map(({ value }) => value) : [];
  const parts = factors.some((factor) => literalAt(unit, factor) === 1000) ? factors : capped;
  return [...twins, ...parts.filter((part) => initialiserOf(unit, part, retry) !== undefined)];
}

function readsSameElement(unit: FileUnit, one: ValueId, other: ValueId): boolean {
  const [a, b] = [unit.value(one), unit.value(other)];
  return a?.kind === 'member' && b?.kind === 'member' && a.object === b.object && a.property === b.property;
}

/** The value that a use only computes: `wait / 1000`, `Math.round(wait)`, `wait.toFixed()` or a text that holds it. */
function resultOf(unit: FileUnit, use: Use): ValueId | undefined {
  if ('by' in use) return use.by;
  const isCalculation = use.as === 'callee' || (use.as === 'argument' && calleeText(unit, use.call).startsWith('Math.'));
  return isCalculation ? use.call.result : undefined;
}

/** `total += wait` or `this.last = wait`, but no declaration of a constant. */
function writesOf(unit: FileUnit, values: readonly ValueId[]): readonly WriteEvent[] {
  return unit.facts.functions
    .flatMap(({ body }) => nodesIn(body))
    .filter((node) => node.kind === 'write')
    .filter(({ target, value }) => {
      const isDeclaration = target.kind === 'binding' && unit.binding(target.binding)?.kind === 'const';
      return !isDeclaration && value !== undefined && values.includes(value);
    });
}

/** A write's span is the name. The value of an alias starts before that, and so does one that a pattern takes apart. */
function initialiserOf(unit: FileUnit, id: ValueId, retry: Span): Span | undefined {
  const span = unit.value(id)?.span;
  if (span === undefined || !contains(retry, span)) return undefined;
  const declarations = unit.facts.bindings.flatMap(({ kind, writes }) => (kind === 'const' ? writes : []));
  return declarations.some((write) => write.value === id && write.span[1] <= span[0]) ? span : undefined;
}
