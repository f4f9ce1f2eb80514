/** Confines an exception of the analyser to the expression that threw it, so that a query over all files goes on without it. */
import type { Span } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import type { Program } from '../values/program.ts';
import { definePlacedLimit } from './placed.ts';
import { Deferred } from './solver.ts';
import { FAULT } from './truncation.ts';

/** The reason of an unknown value or callee that stands for one whose evaluation threw. */
export const LOST_TO_FAULT = 'fallacies failed on it';

/**
 * Reports the exception for the file, or throws it again if it only unwinds the stack or ends the work. Inside another evaluation it
 * is thrown again too: a stack overflow depends on the depth, so nothing that is made from it may be cached.
 */
export function containFault(program: Program, error: unknown, unit: FileUnit, span: Span | undefined): void {
  const isControlFlow = error instanceof Deferred || program.effort.isStop(error);
  if (isControlFlow || program.evaluation.depth > 0 || program.onFault === undefined) throw error;
  program.onFault(unit.path, error);
  if (span !== undefined) noteFault(unit, span);
}

export const noteFault = definePlacedLimit(FAULT);
