/** Does an early return report a failure, as `if (!user) return res.status(404).end();` does? Successful requests get past it. */
import { callsBehind, flowsFrom } from '../../../link/dataflow/index.ts';
import { FAILURE_STATUS, SUCCESS_FLAG } from '../../../link/heuristics/index.ts';
import { argumentIds, enclosuresOf, exitsOf, isLiteral, literalProperties, nodesIn } from '../../../link/ir/index.ts';
import type { CallEvent, Condition, FileUnit, Region, Value, ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isErrorClass } from '../../retries/index.ts';

/** Whether the condition is an earlier region in which every `return` reports a failure. */
export function isErrorReturn(program: Program, unit: FileUnit, { kind, region }: Condition): boolean {
  const mayReturnEarly = kind === 'left';
  if (!mayReturnEarly) return false;
  const body = [region];
  const returns = exitsOf(body, ['return']);
  return (
    returns.length > 0 &&
    returns.every((exit) => {
      if (exit.value !== undefined) return isAlwaysFailure(program, unit, exit.value, firstTestIn(region));
      // `res.sendStatus(403); return;`
      const block = enclosuresOf(body, exit).at(-1)?.block ?? [];
      return block.some((node) => node.kind === 'call' && sendsErrorResponse(program, unit, node));
    })
  );
}

/** The test of a branch, also in a loop: `for (const input of inputs) if (input instanceof Error) return input;`. */
function firstTestIn(region: Region): ValueId | undefined {
  return (region.kind === 'loop' ? nodesIn(region.body) : [region]).find((node) => node.kind === 'branch')?.test;
}

/** Whether every alternative of a returned value reports a failure. */
function isAlwaysFailure(program: Program, unit: FileUnit, returned: ValueId, test: ValueId | undefined): boolean {
  const isAwaitOrTernary = (value: Value): boolean => value.kind === 'awaited' || (value.kind === 'choice' && value.operator === '?:');
  const success = flowsFrom(unit, returned, {
    edges: ['awaited', 'choice'],
    barrier: (_value, id) => isTestedError(unit, test, id),
    matches: (value, id) => !isAwaitOrTernary(value) && !isTestedError(unit, test, id) && !isErrorValue(program, unit, id),
  });
  return !success.found;
}

/** `if (result instanceof Error) return result;`. */
function isTestedError(unit: FileUnit, test: ValueId | undefined, id: ValueId): boolean {
  return flowsFrom(unit, test, {
    edges: ['choice'],
    matches: (value) => value.kind === 'binary' && value.operator === 'instanceof' && value.left === id,
  }).found;
}

function isErrorValue(program: Program, unit: FileUnit, id: ValueId): boolean {
  const call = unit.callOf(id);
  if (call === undefined) return isErrorBody(unit, id);
  return (call.construct && isErrorClass(program, unit, call.callee)) || sendsErrorResponse(program, unit, call);
}

/** `response.status(404).json(…)`, `response.sendStatus(403)`, `Response.json({ error })`. */
function sendsErrorResponse(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const chain = callsBehind(unit, call.result, { edges: ['receiver'] });
  return chain.flatMap(argumentIds).some((id) => isErrorStatus(program, unit, id) || isErrorBody(unit, id));
}

/** `404`, `{ status: 503 }`. */
function isErrorStatus(program: Program, unit: FileUnit, id: ValueId): boolean {
  const value = program.evaluate({ unit, id });
  const status = value.is === 'object' ? program.property(value, 'status') : value;
  return status.is === 'constant' && typeof status.value === 'number' && status.value >= 400 && status.value < 600;
}

/** `{ error: … }`, `{ errors: [error] }`, `{ success: false }`, `{ status: 'ERROR' }`. */
function isErrorBody(unit: FileUnit, body: ValueId): boolean {
  return literalProperties(unit, body).some(({ key, value: id }) => {
    const value = unit.value(id);
    if (key === 'status') return value?.kind === 'constant' && typeof value.value === 'string' && FAILURE_STATUS.test(value.value);
    if (SUCCESS_FLAG.test(key)) return isLiteral(unit, id, false);
    if (key === 'errors') return value?.kind === 'array' && value.elements.length > 0;
    const isFalsy = value?.kind === 'undefined' || (value?.kind === 'constant' && !value.value);
    return key === 'error' && !isFalsy;
  });
}
