/** Conditions that tell a developer's machine from a deployment: `process.env.NODE_ENV === 'development'`. */
import type { BranchRegion, ValueId } from '../../extract/file-facts.ts';
import { DEVELOPMENT_FLAG, LOCAL_RUNNER_VARIABLE, NODE_ENV_NAME } from '../heuristics/development-mode.ts';
import { limits } from '../query/limits.ts';
import type { Ref } from './abstract.ts';
import { isNegation } from '../ir/negation.ts';
import type { FileUnit } from '../ir/unit.ts';

const STAGES = new Map([
  ['production', true],
  ['development', false],
  ['dev', false],
  ['test', false],
  ['local', false],
]);

/** Finds the expression that another file exports for an imported value. */
export type ImportResolver = (ref: Ref) => Ref | undefined;

/** Whether a deployment takes the branch's `then`; undefined where that depends on something else. */
export function takenWhenDeployed(unit: FileUnit, { form, test }: BranchRegion, resolve?: ImportResolver): boolean | undefined {
  return form === 'if' || form === '?:' || form === '&&' ? whenDeployed(unit, test, 0, resolve) : undefined;
}

function whenDeployed(unit: FileUnit, id: ValueId, depth: number, resolve?: ImportResolver): boolean | undefined {
  const value = depth > limits.ir.environmentTest ? undefined : unit.value(id);
  switch (value?.kind) {
    case 'import': {
      if (DEVELOPMENT_FLAG.test(value.name)) return false;
      const source = resolve?.({ unit, id });
      return source && whenDeployed(source.unit, source.id, depth + 1, resolve);
    }
    case 'member':
      return isSetByLocalRunner(unit, id) ? false : undefined;
    case 'unary':
      return isNegation(value) ? not(whenDeployed(unit, value.operand, depth + 1, resolve)) : undefined;
    case 'binary':
      return compared(value.operator, areEqual(unit, value.left, value.right) ?? areEqual(unit, value.right, value.left));
    case 'choice':
      return joined(
        value.operator,
        value.options.map((option) => whenDeployed(unit, option, depth + 1, resolve)),
      );
    default:
      return undefined;
  }
}

function not(truth: boolean | undefined): boolean | undefined {
  return truth === undefined ? undefined : !truth;
}

function compared(operator: string, same: boolean | undefined): boolean | undefined {
  if (operator === '===' || operator === '==') return same;
  return operator === '!==' || operator === '!=' ? not(same) : undefined;
}

function joined(operator: string | undefined, parts: readonly (boolean | undefined)[]): boolean | undefined {
  if (operator !== '&&' && operator !== '||') return undefined;
  const deciding = operator === '||';
  if (parts.includes(deciding)) return deciding;
  return parts.includes(undefined) ? undefined : !deciding;
}

function isSetByLocalRunner(unit: FileUnit, id: ValueId): boolean {
  const variable = unit.value(id);
  if (variable?.kind !== 'member' || !LOCAL_RUNNER_VARIABLE.test(String(variable.property))) return false;
  const holder = unit.value(variable.object);
  return holder?.kind === 'member' && holder.property === 'env';
}

/** Whether the variable has that value in a deployment. */
function areEqual(unit: FileUnit, variable: ValueId, constant: ValueId): boolean | undefined {
  const { values } = unit.facts;
  const text = values[constant];
  const given = values[variable];
  const hasDefault = given?.kind === 'choice' && (given.operator === '??' || given.operator === '||');
  const asked = hasDefault ? values[given.options[0]] : given;
  if (text?.kind !== 'constant' || typeof text.value !== 'string') return undefined;
  if (text.value === 'true' && isSetByLocalRunner(unit, variable)) return false;
  return asked?.kind === 'member' && typeof asked.property === 'string' && NODE_ENV_NAME.test(asked.property)
    ? STAGES.get(text.value)
    : undefined;
}
