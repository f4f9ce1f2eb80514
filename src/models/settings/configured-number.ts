/** Computes a number or time from the source, assuming that environment variables keep their defaults. */
import { unitsMentioning } from '../../link/callgraph/index.ts';
import { argumentInFrame, argumentsFromCallers, callsBehind } from '../../link/dataflow/index.ts';
import { isTestOrMockPath, SETTING_GETTER, VARIABLE_NAME } from '../../link/heuristics/index.ts';
import { argumentId, arrayElements, callsOnReceiver, functionBody, literalProperties, returnsOf } from '../../link/ir/index.ts';
import type { FileUnit, Value, ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import {
  calleeText,
  fieldsOf,
  frameOf,
  isPresent,
  passedValues,
  possibleValuesOf,
  projectCallees,
  refKeys,
  textOf,
} from '../../link/values/index.ts';
import type { Abstract, CallRef, MaybeRef, Program, Ref } from '../../link/values/index.ts';
import { conversionOf, convertedValue, readingTakenBy } from '../clock/index.ts';

export interface NumberInputs {
  /** The value of a field, such as the attempt count of a row. */
  readonly field?: (name: string) => number | undefined;
  /** The result of `Math.random()`. */
  readonly random?: number;
}

/**
 * Evaluates an expression as a number. The current time counts as 0, so a time gives its offset from now. A comparison gives 0 or 1.
 * Undefined if the value is unresolved or differs between callers.
 */
export function configuredNumberOf(program: Program, ref: Ref, inputs: NumberInputs = {}): number | undefined {
  const result = new Calculator(program, inputs).compute(ref);
  return Number.isNaN(result) ? undefined : result;
}

/** The arguments that a parameter, or a field of one, receives: from its frame, or else from every caller. */
export function argumentsFor(program: Program, ref: Ref): readonly Ref[] {
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'default') return argumentsFor(program, { ...ref, id: value.value });
  if (value?.kind === 'member') {
    const objects = argumentsFor(program, { ...ref, id: value.object });
    return objects.flatMap((object) => fieldsOf(program, object).findLast(({ key }) => key === value.property)?.ref ?? []);
  }
  if (value?.kind !== 'parameter') return [];
  if (frameOf(ref.frame, ref.unit, value.function) !== undefined) return [argumentInFrame(ref)?.ref ?? []].flat();
  return argumentsFromCallers(program, ref)
    .map((argument) => argument.ref)
    .filter(({ unit }) => unit === ref.unit || !isTestOrMockPath(unit.path));
}

const OPERATIONS = new Map<string, (...operands: number[]) => number | boolean>([
  ['+', (a, b) => a + b],
  ['-', (a, b) => a - b],
  ['*', (a, b) => a * b],
  ['/', (a, b) => a / b],
  ['**', (a, b) => a ** b],
  ['<<', (a, b) => a << b],
  ['<', (a, b) => a < b],
  ['<=', (a, b) => a <= b],
  ['>', (a, b) => a > b],
  ['>=', (a, b) => a >= b],
  ['===', (a, b) => a === b],
  ...(['min', 'max', 'pow', 'floor', 'ceil', 'round', 'trunc'] as const).map((name) => [`Math.${name}`, Math[name].bind(Math)] as const),
  ...['Number', 'parseInt', 'Number.parseInt', 'parseFloat', 'Date'].map((name) => [name, (a = 0): number => a] as const),
]);

const apply = (name: string, operands: readonly number[]): number =>
  operands.some(Number.isNaN) ? NaN : Number(OPERATIONS.get(name)?.(...operands));

const agreed = ([first = NaN, ...others]: readonly number[]): number => (others.every((other) => other === first) ? first : NaN);

const MAX_EXPRESSIONS = 300;

/** NaN stands for an unresolved value. */
class Calculator {
  readonly #program: Program;
  readonly #inputs: NumberInputs;
  readonly #results = new Map<string, number>();
  readonly #keyOf = refKeys();

  constructor(program: Program, inputs: NumberInputs) {
    this.#program = program;
    this.#inputs = inputs;
  }

  readonly compute = (ref: MaybeRef): number => {
    if (!isPresent(ref)) return NaN;
    const key = this.#keyOf(ref);
    const value = ref.unit.value(ref.id);
    if (value !== undefined && !this.#results.has(key) && this.#results.size < MAX_EXPRESSIONS) {
      this.#results.set(key, NaN);
      this.#results.set(key, this.#expression(ref, value));
    }
    return this.#results.get(key) ?? NaN;
  };

  #expression(ref: Ref, value: Value): number {
    const at = (id: number): number => this.compute({ ...ref, id });
    const orDefault = (id: number, fallback: number): number =>
      Number.isNaN(at(id)) && this.#isUnset({ ...ref, id }) ? at(fallback) : at(id);
    const call = ref.unit.callOf(ref.id);
    if (call !== undefined) return this.#call({ ...ref, call });
    if (value.kind === 'binary') return apply(value.operator, [at(value.left), at(value.right)]);
    if (value.kind === 'unary' && value.operator === '+') return at(value.operand);
    if (value.kind === 'default') return orDefault(value.value, value.fallback);
    if (value.kind === 'choice' && value.operator !== '&&') {
      if (value.test === undefined) return orDefault(...value.options);
      const test = at(value.test);
      return Number.isNaN(test) ? agreed(value.options.map(at)) : at(value.options[test === 0 ? 1 : 0]);
    }
    const passed = argumentsFor(this.#program, ref);
    if (passed.length > 0) return agreed(passed.map(this.compute));
    const known = this.#abstract(this.#program.evaluate(ref));
    if (value.kind !== 'member' || !Number.isNaN(known)) return known;
    const list = this.#program.evaluate({ ...ref, id: value.object });
    if (list.is === 'array') {
      const ids = arrayElements(list.ref.unit, list.ref.id) ?? [];
      if (value.property === 'length') return ids.length || NaN;
      return this.compute({ ...list.ref, id: ids[typeof value.property === 'number' ? at(value.property) : NaN] });
    }
    const name = String(value.property);
    if (VARIABLE_NAME.test(name)) return this.#setting(ref.unit, name);
    return this.#inputs.field?.(name) ?? agreed(this.#definitions(ref, value.object, name).map(this.compute));
  }

  /** The values assigned to a property: in the object literal for `config.limit`, or by initialisers and writes for `this.limit`. */
  #definitions(ref: Ref, object: number, name: string): readonly MaybeRef[] {
    const { unit } = ref;
    const owner = unit.value(object);
    if (owner?.kind !== 'this') return fieldsOf(this.#program, { ...ref, id: object }).flatMap((one) => (one.key === name ? one.ref : []));
    const fields = unit.class(owner.class)?.fields ?? [];
    return [
      ...fields.flatMap((field) => (field.name === name ? (field.initialiser ?? []) : [])),
      ...[...unit.index.memberWrites.values()].flat().flatMap(({ property, event }) => (property === name ? [event.value] : [])),
    ].map((id) => ({ unit, id }));
  }

  #abstract(value: Abstract): number {
    if (value.is === 'constant') return value.value === null || value.value === '' ? NaN : Number(value.value);
    if (value.is === 'computed') return this.compute(value.ref);
    if (value.is !== 'choice') return NaN;
    return agreed(value.options.filter(({ is }) => is !== 'environment').map((option) => this.#abstract(option)));
  }

  #call(ref: CallRef): number {
    const { unit, call } = ref;
    const at = (id: ValueId | undefined): number => this.compute({ unit, id, frame: ref.frame });
    const name = calleeText(unit, call).replace(/^new /, '');
    // `due.setMinutes(…)` changes the date in place.
    if (callsOnReceiver(unit, call.result).some((later) => conversionOf(unit, later)?.shifts === true)) return NaN;
    if (name === 'Math.random') return this.#inputs.random ?? NaN;
    if (OPERATIONS.has(name))
      return apply(
        name,
        call.arguments.map(({ value }) => at(value)),
      );
    const reading = readingTakenBy(this.#program, ref);
    if (call.arguments.length === 0 && reading?.wraps === undefined) {
      const converted = convertedValue(unit, call);
      if (reading?.shifted === false) return 0;
      if (converted !== undefined) return at(converted);
    }
    const setting = settingReadBy(ref);
    if (setting !== undefined) return this.#setting(unit, setting) || at(argumentId(call, 1));
    // `returnedValues` would leave out a bare `return`, which makes the number unknown.
    return agreed(
      projectCallees(this.#program, ref).flatMap((fn) => {
        const frame = this.#program.frame(fn, ref);
        return returnsOf(functionBody(fn.unit, fn.function)).map(({ value: id }) => this.compute({ unit: fn.unit, id, frame }));
      }),
    );
  }

  #setting(unit: FileUnit, name: string): number {
    return agreed(schemaDefaults(this.#program, unit, name).map(this.compute));
  }

  /** An environment variable, or an argument that no caller passes. */
  #isUnset(ref: Ref): boolean {
    const calls = callsBehind(ref.unit, ref.id, { edges: ['argument'] });
    if (calls.some((call) => settingReadBy({ ...ref, call }) !== undefined)) return true;
    const value = this.#program.evaluate(ref);
    if (value.is === 'parameter') return passedValues(this.#program, value).length === 0 && argumentsFor(this.#program, ref).length === 0;
    return possibleValuesOf(value).every(({ is }) => is === 'environment' || is === 'undefined');
  }
}

/** The variable in `config.get('MAX_RETRIES')` and `envInt('MAX_RETRIES', 5)`. */
function settingReadBy({ unit, call }: CallRef): string | undefined {
  const name = textOf(unit.argument(call, 0)) ?? '';
  return VARIABLE_NAME.test(name) && (call.arguments.length === 2 || SETTING_GETTER.test(unit.callName(call))) ? name : undefined;
}

/** The `5` of `MAX_RETRIES: z.coerce.number().default(5)`. */
const schemaDefaults = defineQuery(
  (program: Program, from: FileUnit, name: string): readonly MaybeRef[] =>
    unitsMentioning(program, from, name)
      .filter((unit) => unit.index.callsNamed.has('default'))
      .flatMap((unit) => {
        const schemas = unit.facts.values
          .flatMap((_, id) => literalProperties(unit, id))
          .flatMap(({ key, value }) => (key === name ? value : []));
        const defaults = callsBehind(unit, schemas, { edges: ['receiver'] }).filter((call) => unit.callName(call) === 'default');
        return defaults.map((call) => ({ unit, id: argumentId(call, 0) }));
      }),
  { variant: (_program, _from, name) => name },
);
