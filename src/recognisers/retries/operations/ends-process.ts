/** Recognises calls that end the process. */
import { functionBody, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { callees, type Program } from '../../../link/values/index.ts';

/** `process.exit()`, or a project function that ends with it. */
export function endsProcess(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return (
    isExitCall(program, unit, call) ||
    callees(program, { unit, call }).some((callee) => {
      if (callee.is !== 'function') return false;
      const last = functionBody(callee.fn.unit, callee.fn.function).at(-1);
      return last?.kind === 'call' && isExitCall(program, callee.fn.unit, last);
    })
  );
}

function isExitCall(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return callees(program, { unit, call }).some((callee) => callee.is === 'builtin' && callee.name === 'process.exit');
}
