/** Own wrappers of requests that send some of them once: by the method, or because a caller says so. */
import type { Value, ValueId } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { Abstract, CallRef, FunctionValue } from '../../values/abstract.ts';
import { wordIn } from '../../values/word.ts';
import { contains } from '../turns/turn.ts';
import { arePicked } from './picked.ts';
import { stepsIn } from './ways.ts';

const howOften = /retr(y|ies|y_?able)$|attempts$|tries$|^backoff$|max_?retr|retry_?(limit|enabled)/i;
const denied = /^(no|skip|disable|without|dont)/i;

function valuesIn({ unit, function: id }: FunctionValue): readonly (readonly [Value, ValueId])[] {
  const span = unit.facts.functions[id]?.span ?? [0, 0];
  return unit.facts.values.flatMap((value, index) => (contains(span, value.span) ? [[value, index] as const] : []));
}

/** `method === 'GET' ? 3 : 1`, or the retry at that offset stands behind such a test. */
export function sparesWrites(program: Program, fn: FunctionValue, offset: number): boolean {
  const { values, functions } = fn.unit.facts;
  const isFew = (id: ValueId) => values[id]?.kind === 'constant' && (values[id].value === 0 || values[id].value === 1);
  const counted = valuesIn(fn).flatMap(([value]) => (value.kind === 'choice' && value.test !== undefined && value.options.some(isFew) ? [{ value: value.test, truth: isFew(value.options[1]) }] : []));
  const way = stepsIn(functions[fn.function]?.body ?? []).filter(({ node }) => node !== undefined && node.span[0] <= offset && offset < node.span[1]);
  return arePicked(program, fn, [...counted, ...way.flatMap(({ passed }) => passed)]);
}

/** `post(url, body, { retries: 0 })`. `byDefault`: also where it says nothing, and the wrapper's own default is so; that of one which calls itself is its counter. */
export function asksForOnce(program: Program, fn: FunctionValue, from: CallRef, byDefault: boolean): boolean {
  const parameters = fn.unit.facts.functions[fn.function]?.parameters ?? [];
  if (from.call.arguments.some(({ value }, index) => saysOnce(program, from.unit, parameters[index]?.name ?? '', value))) return true;
  const frame = byDefault ? program.frame(fn, from) : undefined;
  return frame !== undefined && valuesIn(fn).some(([value, id]) => {
    const given = value.kind === 'default' ? value.value : value.kind === 'choice' && value.operator !== '?:' ? value.options[0] : undefined;
    return given !== undefined && isOnce(wordIn(fn.unit.facts, given) ?? '', () => program.evaluate({ unit: fn.unit, id, frame }));
  });
}

/** The value that goes by that name, or an option within it. */
export function saysOnce(program: Program, unit: FileUnit, name: string, id: ValueId): boolean {
  const value = unit.facts.values[id];
  if (value?.kind !== 'object') return isOnce(name, () => program.evaluate({ unit, id }));
  return value.members.some((member) => member.kind === 'property' && saysOnce(program, unit, member.key, member.value));
}

function isOnce(name: string, valueOf: () => Abstract): boolean {
  const known = howOften.test(name) ? valueOf() : undefined;
  if (known?.is !== 'constant') return false;
  return denied.test(name) ? known.value === true : known.value === 0 || known.value === false || (known.value === 1 && !/retr/i.test(name));
}
