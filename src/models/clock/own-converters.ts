/** Recognises a project's time converter by its body: `const ms = (text) => Date.parse(text) || 0`. */
import { isAmong, returnedIds, type FileUnit, type FunctionFacts, type ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { libraryCallees, projectCallees, type Program, type Ref } from '../../link/values/index.ts';
import { conversionOf, derivationOf, timeInputsOf } from './conversions.ts';

interface OwnConversion {
  /** The argument that holds the time. */
  readonly input: ValueId;
  /** The steps of the body that move the time to another instant. */
  readonly shifts: readonly Ref[];
}

interface Converter extends Pick<OwnConversion, 'shifts'> {
  readonly parameter: number;
}

/** Describes the result of a project function that returns only forms of one argument, or a default for it. */
export function ownConversionAt(program: Program, unit: FileUnit, id: ValueId): OwnConversion | undefined {
  const call = unit.callOf(id);
  if (call === undefined || call.arguments.length === 0) return undefined;
  const [callee, ...others] = projectCallees(program, { unit, call });
  const fn = callee?.unit.function(callee.function);
  if (callee === undefined || fn === undefined || others.length > 0) return undefined;
  const converter = converterOf(program, fn, callee.unit);
  const argument = converter && call.arguments[converter.parameter];
  return converter && argument && { input: argument.value, shifts: converter.shifts };
}

/** Gives `row.at` for `ms(row.at)`, and the value itself for anything else. */
export function withoutOwnConversion(program: Program, unit: FileUnit, id: ValueId): ValueId {
  const conversion = ownConversionAt(program, unit, id);
  return conversion?.shifts.length === 0 ? conversion.input : id;
}

const converterOf = defineQuery(
  (program: Program, fn: FunctionFacts, unit: FileUnit): Converter | undefined => {
    const returned = returnedIds(fn.body);
    const steps = derivationOf(unit, returned);
    const [input, ...others] = steps.filter((id) => timeInputsOf(unit, id).length === 0 && !isDefault(program, unit, id));
    const value = unit.value(input);
    if (value?.kind !== 'parameter' || value.function !== fn.id || others.length > 0) return undefined;
    const shifts = steps.filter((id) => isShift(unit, id) && isAmong(input, derivationOf(unit, [id])));
    return { parameter: value.index, shifts: shifts.map((id) => ({ unit, id })) };
  },
  { initial: undefined },
);

/** What stands in for a missing time: `0`, `null`, `NaN`, `-Infinity` or the current time. */
function isDefault(program: Program, unit: FileUnit, id: ValueId): boolean {
  const call = unit.callOf(id);
  if (call !== undefined) return libraryCallees(program, { unit, call }).some(({ operation }) => operation.is === 'clock');
  const value = unit.value(id);
  if (value?.kind === 'unary') return isDefault(program, unit, value.operand);
  return ['constant', 'undefined', 'global'].includes(value?.kind ?? '');
}

/** Multiplying and dividing only change the unit. */
function isShift(unit: FileUnit, id: ValueId): boolean {
  const call = unit.callOf(id);
  if (call !== undefined) return conversionOf(unit, call)?.shifts === true;
  const value = unit.value(id);
  return value?.kind === 'binary' && !['*', '/'].includes(value.operator);
}
