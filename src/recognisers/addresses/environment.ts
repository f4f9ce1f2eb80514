/** Evaluates conditions that test whether the program runs in production. */
import { foldOperands } from '../../link/dataflow/index.ts';
import { NON_PRODUCTION_FLAG, PRODUCTION_STAGE, STAGE_SETTING_GETTER, STAGE_VARIABLE } from '../../link/heuristics/index.ts';
import { argumentId, contains, functionAndParents, GuardSearch, isNegation, literalAt, nodesIn } from '../../link/ir/index.ts';
import type { Block, BranchRegion, CallEvent, FileUnit, ValueId } from '../../link/ir/index.ts';
import { defineLocalQuery } from '../../link/query/index.ts';
import { calleeText, lastSegment } from '../../link/values/index.ts';

/** The value of the condition in production. Undefined if the deployment stage does not decide it. */
export function inProduction(unit: FileUnit, test: ValueId): boolean | undefined {
  return foldOperands<boolean>(unit, test, ['unary', 'choice'], (value, _, truthOf) => {
    switch (value.kind) {
      case 'unary': {
        const inner = isNegation(value) ? truthOf(value.operand) : undefined;
        return inner === undefined ? undefined : !inner;
      }
      case 'binary':
        return comparisonInProduction(unit, value.operator, value.left, value.right);
      case 'choice': {
        const parts = value.options.map(truthOf);
        if (value.operator === '&&') return parts.includes(false) ? false : undefined;
        return value.operator === '||' && parts.includes(true) ? true : undefined;
      }
      default:
        return undefined;
    }
  });
}

function comparisonInProduction(unit: FileUnit, operator: string, left: ValueId, right: ValueId): boolean | undefined {
  const text = comparedStage(unit, right, left) ?? comparedStage(unit, left, right);
  if (text === undefined) return undefined;
  const same = PRODUCTION_STAGE.test(text);
  if (operator === '===' || operator === '==') return same;
  return operator === '!==' || operator === '!=' ? !same : undefined;
}

/** The string that is compared with a stage variable such as NODE_ENV. */
function comparedStage(unit: FileUnit, constant: ValueId, variable: ValueId): string | undefined {
  const text = literalAt(unit, constant);
  if (typeof text !== 'string') return undefined;
  const operand = unit.value(variable);
  if (operand?.kind === 'member') return typeof operand.property === 'string' && STAGE_VARIABLE.test(operand.property) ? text : undefined;
  // `config.get('mode') === 'cluster'` says nothing about the stage.
  const isStage = PRODUCTION_STAGE.test(text) || NON_PRODUCTION_FLAG.test(text);
  return isStage && STAGE_VARIABLE.test(settingReadAt(unit, variable) ?? '') ? text : undefined;
}

/** The last segment of a setting's key: `env` in `config.get('app.env')`. */
function settingReadAt(unit: FileUnit, id: ValueId): string | undefined {
  const call = unit.callOf(id);
  const key = call && STAGE_SETTING_GETTER.test(calleeText(unit, call)) ? literalAt(unit, argumentId(call, 0)) : undefined;
  return typeof key === 'string' ? lastSegment(key) : undefined;
}

const nonProductionGuardSearch = defineLocalQuery(
  (unit: FileUnit): GuardSearch => new GuardSearch(unit, ({ test, wanted }) => inProduction(unit, test) === !wanted),
);

/** Whether a condition rules out production wherever the call runs. */
export function isOutsideProduction(unit: FileUnit, call: CallEvent): boolean {
  if (nonProductionGuardSearch(unit).finds(call, call.function)) return true;
  return branchesAround(unit, call).some(
    ({ form, test, else: otherwise }) => form === 'if' && otherwise.length === 0 && inProduction(unit, test) === false,
  );
}

const branchesIn = defineLocalQuery((body: Block) => nodesIn(body).filter((node) => node.kind === 'branch'));

/** The branches in outer functions that enclose the call. Its function is created only if those branches are taken. */
function branchesAround(unit: FileUnit, call: CallEvent): readonly BranchRegion[] {
  const outerFunctions = functionAndParents(unit, call.function).slice(1);
  return outerFunctions.flatMap(({ body }) => branchesIn(body)).filter(({ span }) => contains(span, call.span));
}
