/** In which calling contexts does a parameter get its value? */
import { callersOf } from './callers.ts';
import { defineQuery } from '../query/query.ts';
import { MAX_ALTERNATIVES, type Frame, type MaybeRef } from '../values/abstract.ts';
import { frameOfCall } from '../values/frames.ts';
import type { Program } from '../values/program.ts';

/**
 * One frame for each call chain that passes the parameter down, as `start() → migrate(db) → lock(db)` does. `undefined` stands for
 * no context: the expression is not a parameter, or its callers are unknown.
 */
export const framesBinding = defineQuery(findFrames, { initial: [], key: (_program, { unit, id }) => unit.value(id) ?? unit });

function findFrames(program: Program, { unit, id }: MaybeRef): readonly (Frame | undefined)[] {
  const parameter = unit.value(id);
  if (parameter?.kind !== 'parameter') return [undefined];
  const frames = callersOf(program, { unit, function: parameter.function }).flatMap((caller) => {
    const outerFrames = framesBinding(program, { unit: caller.unit, id: caller.call.arguments[parameter.index]?.value });
    return outerFrames.map((frame) => frameOfCall(program, caller.target, { ...caller, frame }));
  });
  return frames.length === 0 || frames.length > MAX_ALTERNATIVES ? [undefined] : frames;
}
