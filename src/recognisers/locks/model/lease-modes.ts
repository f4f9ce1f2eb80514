/** The modes in which a call to a coordination service creates a lease. */
import type { LeaseFacts } from '../../../catalog/index.ts';
import { argumentIds } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';

/** Some calls create a lease only in certain modes: `zk.create(path, CreateMode.EPHEMERAL)`. */
export function hasLeaseMode(program: Program, { unit, call, frame }: CallRef, { modes }: LeaseFacts): boolean {
  return (
    modes === undefined ||
    argumentIds(call).some((id) => {
      const value = program.evaluate({ unit, id, frame });
      return Object.entries(modes).some(
        ([name, mode]) => unit.identifier(id) === name || (value.is === 'constant' && value.value === mode),
      );
    })
  );
}
