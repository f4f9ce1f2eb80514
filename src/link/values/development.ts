/** Conditions that tell production from a developer's machine: `process.env.NODE_ENV === 'development'`. */
import type { Value, ValueId } from '../../extract/file-facts.ts';
import {
  DEVELOPMENT_FLAG,
  EMULATOR_NAME,
  LOCAL_RUNNER_VARIABLE,
  NODE_ENV_NAME,
  OTHER_STAGE,
  PRODUCTION_STAGE,
  SETTINGS_HOLDER,
  STAGE_VARIABLE,
} from '../heuristics/development-mode.ts';
import { argumentId } from '../ir/calls.ts';
import { exitsOf } from '../ir/exits.ts';
import { literalAt } from '../ir/literals.ts';
import { isNegation } from '../ir/negation.ts';
import { rootOf } from '../ir/operands.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { defineQuery } from '../query/query.ts';
import { possibleValuesOf, type Ref } from './abstract.ts';
import { callees } from './callee.ts';
import { stringOf } from './constant-string.ts';
import { importedExpression } from './modules.ts';
import { lastSegment, valueName } from './name.ts';
import type { Program } from './program.ts';

/** The value of a condition in production. Undefined if the deployment stage does not decide it. */
export function inProduction(program: Program, unit: FileUnit, test: ValueId, depth = 0): boolean | undefined {
  const value = depth > limits.values.environmentTest ? undefined : unit.value(test);
  const truthAt = (id: ValueId): boolean | undefined => inProduction(program, unit, id, depth + 1);
  switch (value?.kind) {
    case undefined:
      return undefined;
    case 'unary':
      return isNegation(value) ? not(truthAt(value.operand)) : undefined;
    case 'binary':
      return compared(program, unit, value);
    case 'choice':
      return joined(value.operator, value.options.map(truthAt));
    default: {
      if (isDevelopmentFlag(unit, test)) return false;
      const definition = definitionOf(program, unit, test);
      return definition && definitionInProduction(program, definition.unit, definition.id);
    }
  }
}

const definitionInProduction = defineQuery(
  (program: Program, unit: FileUnit, id: ValueId): boolean | undefined => inProduction(program, unit, id),
  { initial: undefined, variant: (_program, _unit, id) => id },
);

function not(truth: boolean | undefined): boolean | undefined {
  return truth === undefined ? undefined : !truth;
}

function joined(operator: string, parts: readonly (boolean | undefined)[]): boolean | undefined {
  if (operator !== '&&' && operator !== '||') return undefined;
  const deciding = operator === '||';
  if (parts.includes(deciding)) return deciding;
  return parts.includes(undefined) ? undefined : !deciding;
}

function compared(program: Program, unit: FileUnit, { operator, left, right }: Extract<Value, { kind: 'binary' }>): boolean | undefined {
  if (!/^[!=]==?$/.test(operator)) return undefined;
  const same = areEqual(program, unit, left, right) ?? areEqual(program, unit, right, left);
  return operator.startsWith('!') ? not(same) : same;
}

/** Whether the setting has that value in production. A text that names no known stage, such as `live`, decides nothing. */
function areEqual(program: Program, unit: FileUnit, setting: ValueId, constant: ValueId): boolean | undefined {
  if (literalAt(unit, constant) === 'true') return isDevelopmentFlag(unit, setting) ? false : undefined;
  const name = stageSettingAt(program, { unit, id: setting });
  const text = name === undefined ? '' : (stringOf(program, { unit, id: constant }) ?? '');
  if (PRODUCTION_STAGE.test(text)) return true;
  // A `mode` of `local` or `test` is often that of a store or of a payment provider.
  const isAmbiguous = name === 'mode' && !/^dev/i.test(text);
  return OTHER_STAGE.test(text) && !isAmbiguous ? false : undefined;
}

/** The name of the setting, if it holds the stage: `process.env.STAGE ?? 'dev'`, `config.get('env')`, but not `order.stage`. */
function stageSettingAt(program: Program, { unit, id }: Ref): string | undefined {
  const value = unit.value(id);
  const hasDefault = value?.kind === 'choice' && (value.operator === '??' || value.operator === '||');
  const read = hasDefault ? value.options[0] : id;
  const word = unit.identifier(read) ?? '';
  if (NODE_ENV_NAME.test(word)) return word;
  const name = settingAt(unit, read) ?? '';
  if (STAGE_VARIABLE.test(name)) return name;
  const mayBeCopy = STAGE_VARIABLE.test(word) || unit.value(read)?.kind === 'import';
  const [copied] = mayBeCopy ? possibleValuesOf(program.evaluate({ unit, id: read })) : [];
  return copied?.is === 'environment' && STAGE_VARIABLE.test(copied.name) ? copied.name : undefined;
}

/** `config.isDev`, `process.env.IS_OFFLINE`, `process.env.LOCALSTACK_HOST`, but not `user.isDev`. */
function isDevelopmentFlag(unit: FileUnit, id: ValueId): boolean {
  const name = settingAt(unit, id) ?? '';
  const isVariable = unit.value(id)?.kind !== 'import' && (LOCAL_RUNNER_VARIABLE.test(name) || EMULATOR_NAME.test(name));
  return isVariable || DEVELOPMENT_FLAG.test(name);
}

/** The name under which the program's own settings are read: `env` for an import of that name, `config.env` and `config.get('app.env')`. */
function settingAt(unit: FileUnit, id: ValueId): string | undefined {
  const value = unit.value(id);
  if (value?.kind === 'import' || value?.kind === 'global') return value.name;
  const call = unit.callOf(id);
  const isGetter = /^get(?:OrThrow)?$/.test(unit.methodName(call));
  const holder = value?.kind === 'member' ? value.object : unit.receiverId(call);
  const key = isGetter ? literalAt(unit, argumentId(call, 0)) : unit.identifier(id);
  return holder !== undefined && typeof key === 'string' && holdsSettings(unit, holder, key) ? lastSegment(key) : undefined;
}

/** `config`, `this.config` and a Worker's `context.env`. Not `tenant.settings`, which are data. */
function holdsSettings(unit: FileUnit, id: ValueId, key: string): boolean {
  const name = lastSegment(valueName(unit, id));
  // Express and Koa keep `NODE_ENV` under this key.
  if (name === 'app') return key === 'env';
  if (!SETTINGS_HOLDER.test(name)) return false;
  const root = rootOf(unit.facts, id);
  return name === 'env' || root === id || ['import', 'module', 'global', 'this', 'object'].includes(unit.value(root)?.kind ?? '');
}

/** The test behind a name: that of an imported constant, of a member of the settings, or of a function that only returns it. */
function definitionOf(program: Program, unit: FileUnit, id: ValueId): Ref | undefined {
  const value = unit.value(id);
  if (value?.kind === 'result') return returnedTest(program, unit, id);
  if (value?.kind === 'variable') {
    const [write, another] = unit.binding(value.binding)?.writes ?? [];
    return write === undefined || another !== undefined ? undefined : { unit, id: write.value };
  }
  if (!['import', 'module', 'this', 'object'].includes(unit.value(rootOf(unit.facts, id))?.kind ?? '')) return undefined;
  const exported = importedExpression(program, { unit, id });
  if (exported !== undefined) return exported;
  const held = program.evaluate({ unit, id });
  return held.is === 'computed' ? held.ref : undefined;
}

function returnedTest(program: Program, unit: FileUnit, id: ValueId): Ref | undefined {
  const call = unit.callOf(id);
  const [callee, another] = call === undefined ? [] : callees(program, { unit, call });
  if (callee?.is !== 'function' || another !== undefined) return undefined;
  const facts = callee.fn.unit.function(callee.fn.function);
  const last = facts?.body.at(-1);
  if (facts === undefined || facts.async || last?.kind !== 'return' || last.value === undefined) return undefined;
  return exitsOf(facts.body).length === 1 ? { unit: callee.fn.unit, id: last.value } : undefined;
}
