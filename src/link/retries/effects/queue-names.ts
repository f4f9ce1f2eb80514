/** By what a queue and its workers know each other: a text, or the one expression that makes it. */
import { argument } from '../../calls/arguments.ts';
import { optionAt } from '../../library/option-path.ts';
import type { Program } from '../../program/program.ts';
import { callersOf } from '../../reach/callers.ts';
import { isStandIn } from '../../reach/stand-in.ts';
import { optionsOf, type Abstract, type CallRef } from '../../values/abstract.ts';

export type QueueName = string | object;

/** `new Queue('mails')`, `new Worker(mails.name, …)`, `registerQueue({ name: 'mails' })`. */
export function queueName(program: Program, ref: CallRef): QueueName | undefined {
  const made = queueAsked(program, ref);
  const given = argument(program, made ?? ref, 0);
  return (given && nameIn(given.is === 'object' ? optionAt(program, given, 'name') : given)) ?? made?.call;
}

/** The making of `mails` in `mails.name`. */
function queueAsked(program: Program, { unit, call, frame }: CallRef): CallRef | undefined {
  const written = unit.facts.values[call.arguments[0]?.value ?? -1];
  const owner = written?.kind === 'member' && written.property === 'name' ? program.evaluate({ unit, id: written.object, frame }) : undefined;
  const [only, ...others] = owner === undefined ? [] : optionsOf(owner).filter((one) => one.is === 'library');
  return others.length === 0 ? only?.creation : undefined;
}

function nameIn(value: Abstract): QueueName | undefined {
  if (value.is === 'constant') return typeof value.value === 'string' ? value.value : undefined;
  if (value.is === 'environment') return `$${value.name}`;
  // What a function makes of its parameters is another name for each caller.
  if (value.is === 'template' || value.is === 'computed') return isOfModule(value.ref) ? value.ref.unit.facts.values[value.ref.id] : undefined;
  const last = value.is === 'choice' && value.fallback ? value.options.at(-1) : undefined;
  return last && nameIn(last);
}

function isOfModule({ unit, id }: Extract<Abstract, { is: 'object' | 'array' | 'template' | 'computed' }>['ref']): boolean {
  const at = unit.facts.values[id]?.span[0] ?? 0;
  return !unit.facts.functions.some(({ kind, span }) => kind !== 'module' && span[0] <= at && at < span[1]);
}

/** `function createWorker(name, work) { return new Worker(name, work); }`: one for each of its callers. */
export function asNamedByCallers(program: Program, ref: CallRef): readonly CallRef[] {
  const given = ref.frame === undefined ? argument(program, ref, 0) : undefined;
  if (given?.is !== 'parameter') return [ref];
  const fn = { is: 'function', unit: given.unit, function: given.function } as const;
  const frames = callersOf(program, fn).filter(({ unit }) => unit === ref.unit || !isStandIn(unit.path)).flatMap((from) => program.frame(fn, from) ?? []);
  return frames.length === 0 ? [ref] : frames.map((frame) => ({ ...ref, frame }));
}
