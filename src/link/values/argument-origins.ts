/** Checks for catalog conditions on arguments: how a string starts, and which packages an argument is built with. */
import { OBJECT, operands, type Edges } from '../ir/operands.ts';
import { possibleValuesOf, type Abstract, type CallRef, type Ref } from './abstract.ts';
import type { Program } from './program.ts';
import { refKeys } from './ref-keys.ts';

/** Whether every possible value is a string with one of these prefixes. */
export function startsWithOneOf(value: Abstract, prefixes: readonly string[]): boolean {
  return possibleValuesOf(value).every((one) => prefixes.some((prefix) => knownStart(one).startsWith(prefix)));
}

/** The constant prefix of a string: `file:` for `` `file:${path}` `` and for `'file:' + path`. Empty if there is none. */
function knownStart(value: Abstract): string {
  if (value.is === 'constant') return String(value.value);
  if (value.is !== 'template' && value.is !== 'computed') return '';
  const { values } = value.ref.unit.facts;
  let first = values[value.ref.id];
  while (first?.kind === 'binary' && first.operator === '+') first = values[first.left];
  if (first?.kind === 'template') return first.quasis[0] ?? '';
  return first?.kind === 'constant' ? String(first.value) : '';
}

const PARTS: Edges = [...OBJECT, 'array', 'argument', 'awaited'];

/** The packages whose values the arguments are, contain or wrap: `{ stores: [new Keyv(new KeyvRedis(url))] }`. */
export function packagesInArguments(program: Program, { unit, call, frame }: CallRef): readonly string[] {
  const keyOf = refKeys();
  const parts = new Map(call.arguments.map(({ value: id }): Ref => ({ unit, id, frame })).map((ref) => [keyOf(ref), ref]));
  // The iterator also visits the keys that are added meanwhile, each once.
  for (const ref of parts.values()) {
    for (const part of partsOf(program, ref)) parts.set(keyOf(part), part);
  }
  return [...parts.values()].flatMap((ref) => packagesOf(program.evaluate(ref)));
}

function partsOf(program: Program, ref: Ref): readonly Ref[] {
  const written = ref.unit.value(ref.id);
  const ids = [...(written ? operands(ref.unit.facts, written, PARTS) : []), ref.unit.callOf(ref.id)?.callee ?? []].flat();
  const value = program.evaluate(ref);
  return [...ids.map((id) => ({ ...ref, id })), ...(value.is === 'object' || value.is === 'array' ? [value.ref] : [])];
}

function packagesOf(value: Abstract): readonly string[] {
  if (value.is === 'library') return value.library.packages;
  return value.is === 'external' ? [value.package] : [];
}
