/** Requests whose method comes from outside: `request('POST', '/orders', order)`. What the callers make of them is what is sent again. */
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { RepeatedEffect, RetryConstruct } from '../../program-facts.ts';
import { callees, type Callee } from '../../calls/callee.ts';
import { effectOf } from '../../calls/effect.ts';
import { callersOf } from '../../reach/callers.ts';
import type { CallRef, FunctionValue } from '../../values/abstract.ts';
import { keyOf } from './idempotency.ts';
import { addressText, asksOnly, nameAround } from './question.ts';

/** Callers that are asked. */
const most = 60;

/** Of a request that is told everything, the name of who asks for it must say that something is made or sent. */
const making = /^[_#]*(create|add|send|submit|charge|pay|book|order|register|invite|publish|notify|issue|transfer|place|insert|deliver|capture|refund|start|trigger)(?![a-z])/;

/** `transferFee`, `orderBy`, `POST /orders/history`: what begins like a deed ends in something that is looked up or worked out. */
const lookedUp = /(Fees?|Estimates?|History|Status(es)?|Quotes?|Previews?|Costs?|Rates?|Summary|Totals?|Count|Details|Info|By)$/;
const lookedUpAt = /\/(fees?|estimates?|history|status(es)?|quotes?|previews?|costs?|rates?|summary|totals?|count|sort)\/?(\?|$)/i;

/** `post(path, body)`: it has no purpose of its own. */
const passing = /^[_#]*(post|send|request|call|api|do|make)(Json|JSON|Request|Api|Data|Call)?$/;

export function asCallersAsk(program: Program, one: RetryConstruct): RetryConstruct {
  // A job takes one way to the request: what other callers make of it is not sent again.
  const open = one.form !== 'queue' && one.runs.some(({ effect }) => effect === 'unknown') && !one.runs.some(({ effect }) => effect === 'write');
  return open ? { ...one, runs: one.runs.map((run) => (run.effect === 'unknown' ? (asked(program, run) ?? run) : run)) } : one;
}

function asked(program: Program, run: RepeatedEffect): RepeatedEffect | undefined {
  const unit = program.unit(run.location.path);
  const call = unit?.facts.calls.find(({ span }) => span[0] === run.location.start.offset);
  if (unit === undefined || call === undefined) return undefined;
  const callee = callees(program, { unit, call }).find((one) => one.is === 'operation');
  // What is known to be a write and is left open has a reason of its own.
  if (callee?.library.category !== 'http' || effectOf(program, { unit, call }, callee) !== 'unknown') return undefined;
  for (const fn of functionsAround(unit, call.function)) {
    const ref = callersOf(program, fn).slice(0, most).map((from) => madeBy(program, { unit, call }, callee, fn, from)).find((one) => one !== undefined);
    if (ref !== undefined) return { ...run, effect: 'write', key: keyOf(program, ref, callee, { unit, span: call.span, functions: new Set(), by: 'caller' }) };
  }
  return undefined;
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
  const isWrite = frame !== undefined && effectOf(program, ref, callee) === 'write' && !asksOnly(program, ref) && !lookedUpAt.test(addressText(program, ref));
  return isWrite && isForMaking(program, from) ? ref : undefined;
}

function isForMaking(program: Program, { unit, call }: CallRef): boolean {
  const name = nameAround(unit, call.function) ?? '';
  if (!passing.test(name)) return isDeed(name);
  return callersOf(program, { is: 'function', unit, function: call.function }).slice(0, most).some((from) => isDeed(nameAround(from.unit, from.call.function) ?? ''));
}

const isDeed = (name: string): boolean => making.test(name) && !lookedUp.test(name);
