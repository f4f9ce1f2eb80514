/** The calls whose failure comes out of a block, through own functions too. */
import type { Operation } from '../../catalog/schema.ts';
import type { Block, CallEvent, FunctionFacts, FunctionId, TryRegion, ValueId } from '../../extract/file-facts.ts';
import { argument } from '../calls/arguments.ts';
import { callees, type Callee } from '../calls/callee.ts';
import { calleeName } from '../calls/name.ts';
import { firstOf, type ReachedCall } from '../calls/reach.ts';
import { methodCalls } from '../calls/search.ts';
import { once, type Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { isObserving } from '../reach/indirect.ts';
import { presumedRemote } from '../reach/presumed.ts';
import { isWaitedFor } from '../reach/waited.ts';
import { innerBlocks, isRegion } from '../tree/regions.ts';
import { walk } from '../tree/walk.ts';
import { wordIn } from '../values/word.ts';
import { isLog } from './log.ts';
import { workHandedOver } from './handed-over.ts';
import { handsOn, isAtHome, namesakes } from './namesakes.ts';
import { queriesAwaited } from './awaited-queries.ts';
import { mostFailNowhere } from '../reach/stay-here.ts';
import { saysRefused } from './refusals.ts';
import { usesError } from './uses-error.ts';
import type { CallRef } from '../values/abstract.ts';

export interface Failing {
  /** Remote calls and releases of locks, the first ones first. */
  readonly calls: readonly ReachedCall[];
  /** The program throws an error of its own making on the way: a handler may be meant for that one. */
  readonly ownErrors: boolean;
  /** A failure is logged where it happens, and thrown on: whoever drops it drops no news. */
  readonly told: boolean;
  /** The calls are those of the one function that has the name of what is called, and nothing else says that it is that one. */
  readonly guessed?: boolean;
}

const nothing: Failing = { calls: [], ownErrors: false, told: false };

/** Whether what is called on things that cannot be followed is looked for by its name: within what was found so, it is not. */
type Names = 'followed' | 'left';

interface Escaping {
  readonly calls: readonly CallEvent[];
  readonly awaited: readonly ValueId[];
  readonly thrown: readonly ValueId[];
  readonly told: boolean;
}

/** What a failure of comes out of the block. */
function escaping(program: Program, unit: FileUnit, block: Block): Escaping {
  const calls: CallEvent[] = [];
  const thrown: ValueId[] = [];
  const awaited: ValueId[] = [];
  let told = false;
  const visit = (inner: Block): void => {
    for (const node of inner) {
      if (node.kind === 'call' && !caughtCalls(program, unit).has(node)) calls.push(node);
      if (node.kind === 'throw') thrown.push(node.value);
      if (node.kind === 'await') awaited.push(node.value);
      if (!isRegion(node)) continue;
      const escapes = node.kind === 'try' ? escapingBlocks(program, unit, node) : innerBlocks(node);
      told ||= node.kind === 'try' && node.catch !== undefined && !escapes.includes(node.catch.body);
      escapes.forEach(visit);
    }
  };
  visit(block);
  return { calls, awaited, thrown, told };
}

/** What its catch gets to see: a promise that is returned as it is, `return send()`, fails after the function was left. */
export function failingInTry(program: Program, unit: FileUnit, within: FunctionFacts, block: Block): Failing {
  const { calls, ...others } = escaping(program, unit, block);
  const left = new Set(calls.filter(({ used }) => used === 'returned').flatMap(({ result }) => chainOf(unit, result)));
  const caught = calls.filter((call) => !left.has(call));
  const failing = failingOf(program, unit, block, { ...others, calls: caught });
  return failing.calls.length > 0 ? failing : together([failing, ...workHandedOver(program, unit, within, caught).map((work) => failingFunction(program, work.unit, work.function))]);
}

function failingOf(program: Program, unit: FileUnit, block: Block, { calls, awaited, thrown, told }: Escaping, names: Names = 'followed'): Failing {
  const translated = new Set(thrownInHandlers(block));
  const ownErrors = thrown.some((value) => !translated.has(value) && isOwnError(program, unit, value));
  const direct = calls.map((call) => outOf(failingCall(program, { unit, call }, names), call));
  return together([{ calls: [], ownErrors, told }, ...direct, { ...nothing, calls: direct.some((one) => one.calls.length > 0) ? [] : queriesAwaited(program, unit, awaited) }]);
}

/** The promise of `void report()` is nobody's: what it comes to does not come out here. */
function outOf(failing: Failing, { used }: CallEvent): Failing {
  return used === 'dropped' ? { ...failing, calls: [] } : failing;
}

/** What a handler throws says in other words what it caught. */
function thrownInHandlers(block: Block): readonly ValueId[] {
  const found: ValueId[] = [];
  walk(block, (node) => {
    if (node.kind !== 'try' || node.catch === undefined) return;
    walk(node.catch.body, (inner) => {
      if (inner.kind === 'throw') found.push(inner.value);
    });
  });
  return found;
}

export function failingCall(program: Program, ref: CallRef, names: Names = 'followed'): Failing {
  const called = callees(program, ref);
  const failing = called.map((callee) => together([failingCallee(program, ref, callee, names), ...handedTo(program, ref, callee).map((id) => failingFunction(program, ref.unit, id, names))]));
  return mostFailNowhere(called, failing.map(({ calls }) => calls)) ? { ...together(failing), calls: [] } : together(failing);
}

export function together(parts: readonly Failing[]): Failing {
  const remote = parts.filter(({ calls }) => calls.length > 0);
  return {
    calls: firstOf(remote.flatMap(({ calls }) => calls)),
    ownErrors: parts.some(({ ownErrors }) => ownErrors),
    told: parts.some(({ told }) => told),
    guessed: remote.length > 0 && remote.every(({ guessed }) => guessed),
  };
}

/** It is one of them, and of the others says nothing. */
function oneOf(parts: readonly Failing[]): Failing {
  return { calls: together(parts).calls, ownErrors: parts.every(({ ownErrors }) => ownErrors), told: parts.every(({ told }) => told) };
}

function failingCallee(program: Program, ref: CallRef, callee: Callee, names: Names): Failing {
  switch (callee.is) {
    case 'operation':
      return isRemote(callee) ? { calls: [{ ref, callee }], ownErrors: false, told: false } : nothing;
    case 'function':
      return failingFunction(program, callee.fn.unit, callee.fn.function, names);
    case 'class': {
      const constructor = callee.value.unit.facts.classes[callee.value.class]?.constructor_;
      return constructor === undefined ? nothing : failingFunction(program, callee.value.unit, constructor, names);
    }
    default: {
      const presumed = presumedRemote(program, ref, callee);
      if (presumed !== undefined) return { ...nothing, calls: [{ ref, callee: presumed }] };
      return names === 'followed' ? failingNamesakes(program, ref, callee) : nothing;
    }
  }
}

/** Most functions of that name let the failure of a remote call out: whichever it is, this one is likely to. Of several that do, the others do it in ways that are not seen. */
function failingNamesakes(program: Program, ref: CallRef, callee: Callee): Failing {
  const known = namesakes(program, ref, callee);
  const found = known.map((one) => ({ ...failingFunction(program, one.unit, one.facts.id, 'left'), one }));
  const failing = found.filter(({ calls }) => calls.length > 0);
  const all = found.filter((other) => failing.includes(other) || !handsOn(other.one));
  return failing.length > all.length * (failing.length > 2 ? 0.4 : 0.6) ? { ...oneOf(failing), guessed: known.length === 1 && !known.some((one) => isAtHome(ref, one)) } : nothing;
}

/** Functions written into the call, whose failure the called one lets out: `retry(() => client.get(path))`. */
function handedTo(program: Program, { unit, call }: CallRef, callee: Callee): readonly FunctionId[] {
  return call.arguments.flatMap(({ value, spread }, index) => {
    const given = spread ? undefined : unit.facts.values[value];
    return given?.kind === 'function' && (letsOut(program, callee, index, call.arguments.length) || isGathered(unit, call) || isContinuation({ unit, call }, callee, index)) ? [given.function] : [];
  });
}

/** `token().then((one) => load(one))`, `tracer.trace('load', () => load())`. */
function isContinuation(ref: CallRef, callee: Callee, index: number): boolean {
  return callee.is !== 'function' && isWaitedFor(ref) && (isObserving(ref) || (index === 0 && wordIn(ref.unit.facts, ref.call.callee) === 'then'));
}

/** `await Promise.all(ids.map((id) => load(id)))`: the first that fails ends the wait. */
function isGathered(unit: FileUnit, { result }: CallEvent): boolean {
  return methodCalls(unit, 'all').some(({ call }) => call.arguments[0]?.value === result && call.used === 'awaited');
}

/** Whether what is handed over there is run, and its failure comes back. */
function letsOut(program: Program, callee: Callee, index: number, count: number): boolean {
  if (callee.is === 'operation') return runsArgument(callee.operation, index, count);
  if (callee.is !== 'function') return false;
  const { unit, function: id } = callee.fn;
  const facts = unit.facts.functions[id];
  const parameter = facts?.parameters[index]?.value;
  if (facts === undefined || parameter === undefined) return false;
  return once(program, `failure of parameter ${String(index)}`, facts, false, () => escapes(program, unit, facts.body, parameter, new Set([id])));
}

/** `seen` are the functions that were looked through: one may be handed on within itself. */
function escapes(program: Program, unit: FileUnit, block: Block, parameter: ValueId, seen: Set<FunctionId>): boolean {
  return escaping(program, unit, block).calls.some((call) => {
    if (call.callee === parameter) return true;
    const ref = { unit, call };
    const called = callees(program, ref);
    const position = call.arguments.findIndex(({ value }) => value === parameter);
    if (position !== -1 && called.some((callee) => letsOut(program, callee, position, call.arguments.length))) return true;
    const inner = called.flatMap((callee) => handedTo(program, ref, callee)).filter((id) => !seen.has(id));
    for (const id of inner) seen.add(id);
    return inner.some((id) => escapes(program, unit, unit.facts.functions[id]?.body ?? [], parameter, seen));
  });
}

/** Retries, transactions, limiters and breakers fail with what they run; -1 is the last argument. */
function runsArgument(operation: Operation, index: number, count: number): boolean {
  return 'runs' in operation && (operation.runs === index || operation.runs === index - count);
}

function isRemote({ operation }: Extract<Callee, { is: 'operation' }>): boolean {
  return (operation.is === 'remote-call' && operation.stream !== true) || operation.is === 'unlock' || isCommitted(operation);
}

/** Whether it was written shows with the commit, and that may fail as any other call. */
function isCommitted(operation: Operation): boolean {
  return operation.is === 'transaction' && (operation.ends === 'commit' || typeof operation.runs === 'number');
}

export function failingFunction(program: Program, unit: FileUnit, id: FunctionId, names: Names = 'followed'): Failing {
  const facts = unit.facts.functions[id];
  return facts === undefined ? nothing : once(program, `failing, names ${names}`, facts, nothing, () => failingOf(program, unit, facts.body, escaping(program, unit, facts.body), names));
}

/** What is caught and not thrown again does not come out; what somebody hears of on the way has been told. */
function escapingBlocks(program: Program, unit: FileUnit, region: TryRegion): readonly Block[] {
  const { catch: handler } = region;
  const last = region.finally ? [region.finally] : [];
  if (handler === undefined) return [region.block, ...last];
  if (!mayThrow(handler.body)) return [handler.body, ...last];
  // What fails while it is told fails for the same reason.
  return isTold(program, unit, handler.body, handler.parameter) ? last : [region.block, handler.body, ...last];
}

/** It is logged, handed to somebody, or recorded as a failure. */
function isTold(program: Program, unit: FileUnit, block: Block, error: ValueId | undefined): boolean {
  const calls: CallEvent[] = [];
  walk(block, (node) => {
    if (node.kind === 'call') calls.push(node);
  });
  return calls.some((call) => isLog(program, unit, call) || tells(unit, call, calls, error));
}

/** `tell(`failed: ${error}`)`, `update(id, { state: 'failed' })`; not `throw new Failed(error)`, which says the same in other words. */
function tells(unit: FileUnit, call: CallEvent, calls: readonly CallEvent[], error: ValueId | undefined): boolean {
  if (call.construct || (call.used !== 'dropped' && call.used !== 'awaited')) return false;
  const within = calls.filter((one) => one.span[0] >= call.span[0] && one.span[1] <= call.span[1]);
  return usesError(unit, error, within) || call.arguments.some(({ value }) => saysFailed(unit, value, 0));
}

function saysFailed(unit: FileUnit, id: ValueId, depth: number): boolean {
  const value = unit.facts.values[id];
  if (value?.kind === 'constant') return depth > 0 && typeof value.value === 'string' && /^(error(ed)?|fail(ed|ure)?)$/i.test(value.value);
  return value?.kind === 'object' && depth < 4 && value.members.some((member) => member.kind === 'property' && saysFailed(unit, member.value, depth + 1));
}

function mayThrow(block: Block): boolean {
  let found = false;
  walk(block, (node) => {
    if (node.kind === 'throw') found = true;
  });
  return found;
}

/** Calls with a `.catch(…)` behind them that ends the failure. */
function caughtCalls(program: Program, unit: FileUnit): ReadonlySet<CallEvent> {
  return once(program, 'caught calls', unit, new Set<CallEvent>(), () => {
    const found = methodCalls(unit, 'catch').filter(({ call }) => endsFailure(program, { unit, call }));
    return new Set(found.flatMap(({ object }) => chainOf(unit, object)));
  });
}

function endsFailure(program: Program, ref: CallRef): boolean {
  const callback = argument(program, ref, 0);
  const facts = callback?.is === 'function' ? callback.unit.facts.functions[callback.function] : undefined;
  return facts !== undefined && !mayThrow(facts.body);
}

/** The calls of a promise chain, `a().then(b)`: what is caught behind it. */
export function chainOf(unit: FileUnit, object: number, depth = 0): readonly CallEvent[] {
  const value = unit.facts.values[object];
  const call = value?.kind === 'result' ? unit.facts.calls[value.call] : undefined;
  if (call === undefined || depth > 12) return [];
  const callee = unit.facts.values[call.callee];
  return [call, ...(callee?.kind === 'member' ? chainOf(unit, callee.object, depth + 1) : [])];
}

/** What a request may be by the program's own judgement: no failure of a peer. Whoever takes every error for 'not there' takes an outage for it, too. */
const refusals = /^[A-Z]\w*([Aa]uth|[Ff]orbid|Permission|[Vv]alid|Conflict|Expire|Denied|Required|Taken)|^(Auth|Unauth|Forbid|Invalid|Conflict)/;

/** `throw new SeatTaken()`, `throw Forbidden()`, unlike `new RequestFailed(status)`, which says what a peer did. */
function isOwnError(program: Program, unit: FileUnit, id: ValueId): boolean {
  const value = unit.facts.values[id];
  const call = value?.kind === 'result' ? unit.facts.calls[value.call] : undefined;
  if (call === undefined) return false;
  if (saysRefused(unit, call)) return true;
  const name = calleeName(unit, call).replace(/^new /, '');
  return refusals.test(name) && callees(program, { unit, call }).some(({ is }) => is === 'class' || is === 'function');
}
