/** Recognises a streamed body whose reader may never learn of a timeout: `response.data.pipe(file)`. */
import type { DeadlineFacts } from '../../../catalog/index.ts';
import { forwardSlice } from '../../../link/dataflow/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { traitsOf } from './request-traits.ts';
import { takesStreams } from './streamed-responses.ts';

/** True unless the body is seen to go to `pipeline` or `for await`, which both reject. */
export function mayPipeBody(program: Program, { bodyStream }: DeadlineFacts, ref: CallRef): boolean {
  if (bodyStream === undefined) return false;
  const { options, reads } = traitsOf(program, ref);
  if (!options.includes(`${bodyStream.option}=${bodyStream.equals}`)) return false;
  if (reads.includes('pipe')) return true;
  const { unit, call } = ref;
  const { ids, uses } = forwardSlice(program, unit, call.result, { edges: ['same', 'object'] });
  const isIterated = unit.facts.values.some((value) => value.kind === 'element' && ids.has(value.of));
  return !isIterated && !uses.some((use) => use.as === 'argument' && takesStreams(unit, use.call));
}
