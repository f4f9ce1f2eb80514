/** Evaluates a parameter that a function modifies and then returns: `config.timeout = 5000; return config;`. */
import type { BranchRegion, FunctionFacts, ValueId, WriteEvent } from '../../extract/file-facts.ts';
import { enclosuresOf } from '../ir/enclosing.ts';
import { isNegation } from '../ir/negation.ts';
import type { FileUnit } from '../ir/unit.ts';
import { choose, possibleValuesOf, type Abstract, type Ref } from './abstract.ts';
import type { Program } from './program.ts';
import { isNullish } from './value-types.ts';

/** Evaluates a returned expression. If it is a parameter, the function's assignments to its properties are merged over the argument. */
export function withParameterWrites(program: Program, ref: Ref, { body }: FunctionFacts): Abstract {
  const value = program.evaluate(ref);
  const writes = isParameterReference(ref.unit, ref.id) ? ref.unit.writesTo(ref.id) : [];
  if (writes.length === 0 || !possibleValuesOf(value).every(({ is }) => is === 'object' || is === 'merged' || is === 'parameter'))
    return value;
  const parts = [value];
  for (const { property, event } of writes) {
    if (typeof property !== 'string' || event.value === undefined) continue;
    const held = program.evaluate({ ...ref, id: event.value });
    const before = (): Abstract => program.property({ is: 'merged', parts: [...parts] }, property);
    parts.push({
      is: 'single',
      path: property,
      value: body.includes(event) ? held : afterConditionalWrite(ref.unit, body, { event, property }, held, before()),
    });
  }
  return { is: 'merged', parts };
}

function isParameterReference({ facts: { values } }: FileUnit, id: ValueId): boolean {
  const value = values[id];
  return value?.kind === 'parameter' || (value?.kind === 'default' && values[value.value]?.kind === 'parameter');
}

interface MemberWrite {
  readonly event: WriteEvent;
  readonly property: string;
}

/**
 * The value of a property after a conditional write: either the written value or the previous one.
 * If the write only supplies a default (`config.timeout ??= 5000`), it replaces the previous values that are missing or unresolved.
 */
function afterConditionalWrite(
  unit: FileUnit,
  body: FunctionFacts['body'],
  { event, property }: MemberWrite,
  held: Abstract,
  before: Abstract,
): Abstract {
  const around = enclosingThenBranch(body, event);
  const isMissing = around !== undefined && body.includes(around) ? missingValueTest(unit, around, property) : undefined;
  if (isMissing === undefined) return choose([held, before]);
  const options = possibleValuesOf(before);
  const present = options.filter((one) => one.is !== 'unknown' && one.is !== 'parameter' && !isMissing(one));
  return present.length === options.length ? before : choose([held, ...present]);
}

function enclosingThenBranch(body: FunctionFacts['body'], event: WriteEvent): BranchRegion | undefined {
  const around = enclosuresOf(body, event).at(-1);
  return around?.region.kind === 'branch' && around.block === around.region.then ? around.region : undefined;
}

type Test = (value: Abstract) => boolean;

const isFalsyValue: Test = (value) => value.is === 'undefined' || (value.is === 'constant' && !value.value);

/**
 * For a branch that supplies a default, returns a test for the property values that enter the branch. Matches `config.timeout ??= 5000`,
 * `config.timeout ||= 5000`, `if (!config.timeout) …` and `if (config.timeout === undefined) …`.
 */
function missingValueTest(unit: FileUnit, { form, test }: BranchRegion, property: string): Test | undefined {
  const { values } = unit.facts;
  const readsProperty = (id: ValueId): boolean => {
    const value = values[id];
    return value?.kind === 'member' && value.property === property;
  };
  if (form === '??' || form === '||') return readsProperty(test) ? (form === '??' ? isNullish : isFalsyValue) : undefined;
  const condition = values[test];
  if (isNegation(condition)) return readsProperty(condition.operand) ? isFalsyValue : undefined;
  if (condition?.kind !== 'binary' || !/^===?$/.test(condition.operator) || !readsProperty(condition.left)) return undefined;
  const other = values[condition.right];
  return other?.kind === 'undefined' || (other?.kind === 'constant' && other.value === null) ? isNullish : undefined;
}
