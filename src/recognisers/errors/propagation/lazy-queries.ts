/** Recognises query builders that are sent when they are awaited: `const query = db('orders'); try { await query; } catch {}`. */
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import { callees, possibleValuesOf, type Program } from '../../../link/values/index.ts';
import type { ReachedCall } from '../../../models/calls/index.ts';

/** Gives the call that built each query, so that a message can name it. */
export function awaitedLazyQueries(program: Program, unit: FileUnit, awaited: readonly ValueId[]): readonly ReachedCall[] {
  return awaited
    .flatMap((id) => possibleValuesOf(program.evaluate({ unit, id })))
    .flatMap((value) => {
      if (value.is !== 'library' || value.creation === undefined) return [];
      // The catalog marks a builder by saying what awaiting it gives.
      if (value.library.kinds[value.kind]?.awaited === undefined) return [];
      const callee = callees(program, value.creation).find((target) => target.is === 'operation' && target.library === value.library);
      return callee?.is === 'operation' ? [{ ref: value.creation, callee }] : [];
    });
}
