/** Requests whose method or purpose comes from outside: `request('POST', '/orders', order)`. What the callers make of them is what is sent again. */
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { Location, RepeatedEffect, RetryConstruct } from '../../program-facts.ts';
import { callees, type Callee } from '../../calls/callee.ts';
import { effectOf } from '../../calls/effect.ts';
import { callersOf } from '../../reach/callers.ts';
import type { CallRef, FunctionValue } from '../../values/abstract.ts';
import { isDeed, isPassing } from './deed.ts';
import { namesDeed } from './deed-words.ts';
import { keyOf } from './idempotency.ts';
import { nameAround } from './question.ts';

/** Callers that are asked. */
const most = 60;

export function asCallersAsk(program: Program, one: RetryConstruct): RetryConstruct {
  // A job takes one way to the request: what other callers make of it is not sent again.
  const open = one.form !== 'queue' && one.runs.some(isOpen) && !one.runs.some((run) => run.effect === 'write' && run.presumed !== true);
  return open ? { ...one, runs: one.runs.map((run) => (isOpen(run) ? (asked(program, run, one.location) ?? run) : run)) } : one;
}

/** Where callers bring the options too, they may also say that it is sent once. */
const isOpen = ({ effect, presumed, key }: RepeatedEffect): boolean => effect === 'unknown' || (presumed === true && key !== 'unknown');

function asked(program: Program, run: RepeatedEffect, retry: Location): RepeatedEffect | undefined {
  const unit = program.unit(run.location.path);
  const call = unit?.facts.calls.find(({ span }) => span[0] === run.location.start.offset);
  if (unit === undefined || call === undefined) return undefined;
  const callee = callees(program, { unit, call }).find((one) => one.is === 'operation');
  // What is known to be a write and is left open has a reason of its own.
  if (callee?.library.category !== 'http' || (run.presumed !== true && effectOf(program, { unit, call }, callee) !== 'unknown')) return undefined;
  // A retry further out has taken its own way to the request: what others make of that is not sent again.
  for (const fn of functionsAround(unit, call.function).filter((one) => run.presumed !== true || holds(one, retry))) {
    const ref = callersOf(program, fn).slice(0, most).map((from) => madeBy(program, { unit, call }, callee, fn, from)).find((one) => one !== undefined);
    if (ref !== undefined) return { ...run, effect: 'write', presumed: false, key: keyOf(program, ref, callee, { unit, span: call.span, functions: new Set(), by: 'caller' }) };
  }
  return undefined;
}

function holds({ unit, function: id }: FunctionValue, { path, start }: Location): boolean {
  const [from = 0, to = 0] = unit.facts.functions[id]?.span ?? [];
  return unit.path === path && from <= start.offset && start.offset < to;
}

function functionsAround(unit: FileUnit, inner: number): readonly FunctionValue[] {
  const found: FunctionValue[] = [];
  for (let at: number | undefined = inner; at !== undefined; at = unit.facts.functions[at]?.parent) {
    if ((unit.facts.functions[at]?.parameters.length ?? 0) > 0) found.push({ is: 'function', unit, function: at });
  }
  return found;
}

/** The request as one caller has it, if that makes something. */
function madeBy(program: Program, to: CallRef, callee: Extract<Callee, { is: 'operation' }>, fn: FunctionValue, from: CallRef): CallRef | undefined {
  const frame = program.frame(fn, from);
  const ref = { ...to, frame };
  if (frame === undefined || effectOf(program, ref, callee) !== 'write') return undefined;
  // Of a request that is told everything, the name of who asks for it must say that something is made or sent.
  return askers(program, from).some((name) => namesDeed(name) && isDeed(program, ref, callee, [name])) ? ref : undefined;
}

function askers(program: Program, { unit, call }: CallRef): readonly string[] {
  const name = nameAround(unit, call.function) ?? '';
  if (!isPassing(name)) return [name];
  return callersOf(program, { is: 'function', unit, function: call.function }).slice(0, most).map((from) => nameAround(from.unit, from.call.function) ?? '').filter((one) => !isPassing(one));
}
