/** Conditions that tell production from a developer's machine: `process.env.NODE_ENV === 'development'`. */
import type { Value, ValueId } from '../../extract/file-facts.ts';
import {
  DEVELOPMENT_FLAG,
  DEVELOPMENT_STAGE,
  EMULATOR_NAME,
  LOCAL_RUNNER_VARIABLE,
  NODE_ENV_NAME,
  NON_PRODUCTION_FLAG,
  OTHER_STAGE,
  PLAIN_DEVELOPMENT_FLAG,
  PRODUCTION_ALIAS,
  PRODUCTION_STAGE,
  STAGE_SETTING_GETTER,
  STAGE_VARIABLE,
  TEST_STAGE,
} from '../heuristics/development-mode.ts';
import { exitsOf } from '../ir/exits.ts';
import { literalAt } from '../ir/literals.ts';
import { isNegation } from '../ir/negation.ts';
import { rootOf } from '../ir/operands.ts';
import { logical, not } from '../ir/truth.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { defineQuery } from '../query/query.ts';
import { possibleValuesOf, type Ref } from './abstract.ts';
import { callees } from './callee.ts';
import { stringOf } from './constant-string.ts';
import { fieldIn, fieldsOf } from './fields.ts';
import { implementations } from './implementations.ts';
import { laterWritesTo } from './later-writes.ts';
import { importedExpression } from './modules.ts';
import { calleeText, lastSegment, valueName } from './name.ts';
import { isOwnSetting, keyAt, ownStageAt } from './own-settings.ts';
import type { Program } from './program.ts';

/**
 * What may decide a test. Each level accepts those before it, except that `hint` needs a known stage.
 * Only `certain` may remove code; the others excuse one kind of fault.
 */
export const EVIDENCE = {
  /** The program's own stage says that the code is not deployed. */
  certain: 0,
  /** Whatever is named like a stage is not production: `options.env === 'qa'`. */
  stageName: 1,
  /** Whatever is named like a switch for a local run is on: `isLocal`. */
  switchName: 2,
  /** Any word hints at a stand-in: `driver === 'local'`, `this.emulatorHost`. */
  hint: 3,
} as const;
export type Evidence = (typeof EVIDENCE)[keyof typeof EVIDENCE];

/** The value of a condition in production. Undefined if the deployment stage does not decide it. */
export function inProduction(program: Program, unit: FileUnit, test: ValueId, evidence: Evidence = EVIDENCE.certain): boolean | undefined {
  const truthAt = (id: ValueId, depth: number): boolean | undefined =>
    depth > limits.values.environmentTest ? undefined : (byForm(id, depth + 1) ?? byName(unit, id, evidence));
  const byForm = (id: ValueId, depth: number): boolean | undefined => {
    const value = unit.value(id);
    if (value?.kind === 'unary') return isNegation(value) ? not(truthAt(value.operand, depth)) : undefined;
    if (value?.kind === 'binary') return compared(program, unit, value, evidence);
    if (value?.kind !== 'choice') return byDefinition(program, unit, id, evidence);
    const parts = value.options.map((option) => truthAt(option, depth));
    return value.operator === '&&' || value.operator === '||' ? logical(value.operator, parts) : undefined;
  };
  return truthAt(test, 0);
}

function byName(unit: FileUnit, id: ValueId, evidence: Evidence): false | undefined {
  if (evidence < EVIDENCE.switchName) return undefined;
  const name = lastSegment(valueName(unit, id));
  return NON_PRODUCTION_FLAG.test(name) || (evidence === EVIDENCE.hint && EMULATOR_NAME.test(name)) ? false : undefined;
}

function byDefinition(program: Program, unit: FileUnit, id: ValueId, evidence: Evidence): boolean | undefined {
  if (unit.value(id)?.kind === 'import' && PLAIN_DEVELOPMENT_FLAG.test(keyAt(unit, id))) return false;
  const truths = definitionsOf(program, unit, id).map((one) => one && definitionInProduction(program, one.unit, one.id, evidence));
  if (truths.length === 0 && isDevelopmentFlag(unit, id)) truths.push(flagInProduction(program, unit, id, evidence));
  const truth = truths.every((one) => one === truths[0]) ? truths[0] : undefined;
  return truth === undefined || mayBeReplaced(program, unit, id) ? undefined : truth;
}

/** The name of a flag decides only if the project does not define the member. */
function flagInProduction(program: Program, unit: FileUnit, id: ValueId, evidence: Evidence): boolean | undefined {
  const flag = unit.value(id);
  if (flag?.kind !== 'member') return false;
  const holder = { unit, id: flag.object };
  const field = fieldIn(fieldsOf(program, holder), keyAt(unit, id))?.ref;
  if (field !== undefined) return definitionInProduction(program, field.unit, field.id, evidence);
  return program.evaluate(holder).is === 'instance' ? undefined : false;
}

const definitionInProduction = defineQuery(
  (program: Program, unit: FileUnit, id: ValueId, evidence: Evidence): boolean | undefined => inProduction(program, unit, id, evidence),
  { initial: undefined, variant: (_program, _unit, id, evidence) => [id, evidence].join() },
);

function compared(program: Program, unit: FileUnit, test: Extract<Value, { kind: 'binary' }>, evidence: Evidence): boolean | undefined {
  const { operator, left, right } = test;
  if (!/^[!=]==?$/.test(operator)) return undefined;
  const same = areEqual(program, unit, left, right, evidence) ?? areEqual(program, unit, right, left, evidence);
  return operator.startsWith('!') ? not(same) : same;
}

/** Whether the setting has that value in production. A text that may name production, such as `live`, decides nothing. */
function areEqual(program: Program, unit: FileUnit, setting: ValueId, constant: ValueId, evidence: Evidence): boolean | undefined {
  const literal = literalAt(unit, constant);
  if (literal === 'true') return isDevelopmentFlag(unit, setting) ? false : undefined;
  if (evidence === EVIDENCE.hint && DEVELOPMENT_STAGE.test(String(literal))) return false;
  const value = unit.value(setting);
  const hasDefault = value?.kind === 'choice' && (value.operator === '??' || value.operator === '||');
  const read = hasDefault ? value.options[0] : setting;
  const mayBeStage = STAGE_VARIABLE.test(lastSegment(keyAt(unit, read))) || unit.value(read)?.kind === 'import';
  const text = mayBeStage ? (stringOf(program, { unit, id: constant }) ?? '') : '';
  const isProduction = PRODUCTION_STAGE.test(text);
  if (!isProduction && !OTHER_STAGE.test(text)) return namesCustomStage(program, { unit, id: read }, text, evidence) ? false : undefined;
  const isLenient = evidence !== EVIDENCE.certain;
  if (isLenient && isNamedAsStage(unit, read)) return isProduction;
  const stage = ownStageAt(program, { unit, id: read });
  return stage !== undefined && (isLenient || decidesEveryDeployment(stage, text)) ? isProduction : undefined;
}

/** `process.env.APP_ENV === 'stg'`, but not `order.stage === 'paid'` or `config.mode === 'cluster'`. */
function namesCustomStage(program: Program, read: Ref, text: string, evidence: Evidence): boolean {
  // Such a stage may be deployed, so it neither removes code nor makes a client a stand-in.
  if (evidence === EVIDENCE.certain || evidence === EVIDENCE.hint || text === '' || PRODUCTION_ALIAS.test(text)) return false;
  const stage = ownStageAt(program, read);
  return stage !== undefined && stage !== 'mode';
}

/** Staging and previews are deployed too. They differ from production in `STAGE`, but by convention not in `NODE_ENV`. */
function decidesEveryDeployment(stage: string, text: string): boolean {
  if (text === 'production') return NODE_ENV_NAME.test(stage);
  // A `mode` of `local` or `test` is often that of a store or of a payment provider.
  if (/^mode$/i.test(stage) && !/^dev/i.test(text)) return false;
  return DEVELOPMENT_STAGE.test(text) || TEST_STAGE.test(text);
}

/** `options.env` and `config.get('paypal.environment')`, whoever's stage that is. */
function isNamedAsStage(unit: FileUnit, id: ValueId): boolean {
  if (!STAGE_VARIABLE.test(lastSegment(keyAt(unit, id)))) return false;
  const call = unit.callOf(id);
  return call === undefined ? unit.value(id)?.kind === 'member' : STAGE_SETTING_GETTER.test(calleeText(unit, call));
}

/** `config.isDev`, `process.env.IS_OFFLINE`, `process.env.LOCALSTACK_HOST`, but not `user.isDev`. */
function isDevelopmentFlag(unit: FileUnit, id: ValueId): boolean {
  const name = lastSegment(keyAt(unit, id));
  const isVariable = unit.value(id)?.kind !== 'import' && LOCAL_RUNNER_VARIABLE.test(name);
  return (isVariable || DEVELOPMENT_FLAG.test(name)) && isOwnSetting(unit, id);
}

/** Whether other code writes the member that is read or called, or a subclass has a method of its own in its place. */
function mayBeReplaced(program: Program, unit: FileUnit, id: ValueId): boolean {
  const call = unit.callOf(id);
  if (laterWritesTo(program, { unit, id: call?.callee ?? id }).length > 0) return true;
  const receiver = unit.receiverId(call);
  const owners = receiver === undefined ? [] : possibleValuesOf(program.evaluate({ unit, id: receiver }));
  return owners.some((owner) => {
    const declared = owner.is === 'instance' ? owner.unit.class(owner.class) : undefined;
    if (owner.is !== 'instance' || declared === undefined) return false;
    const method = program.property(owner, unit.methodName(call));
    return implementations(program, owner.unit, declared.value)
      .map((instance) => program.property(instance, unit.methodName(call)))
      .some((own) => own.is !== 'function' || method.is !== 'function' || own.unit !== method.unit || own.function !== method.function);
  });
}

/**
 * The tests behind a name: that of an imported constant, of a member of the settings, or of a function that only returns it.
 * An alternative that is no test is undefined.
 */
function definitionsOf(program: Program, unit: FileUnit, id: ValueId): readonly (Ref | undefined)[] {
  const value = unit.value(id);
  if (value?.kind === 'result') return [returnedTest(program, unit, id)].filter((test) => test !== undefined);
  if (value?.kind === 'variable') {
    const [write, another] = unit.binding(value.binding)?.writes ?? [];
    return write === undefined || another !== undefined ? [] : [{ unit, id: write.value }];
  }
  if (!['import', 'module', 'this', 'object'].includes(unit.value(rootOf(unit.facts, id))?.kind ?? '')) return [];
  const exported = importedExpression(program, { unit, id });
  if (exported !== undefined) return [exported];
  const tests = possibleValuesOf(program.evaluate({ unit, id })).map((held) => (held.is === 'computed' ? held.ref : undefined));
  return tests.some((test) => test !== undefined) ? tests : [];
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
