/** Which store keeps a compared time? Stores differ in their precision, and in how their own clock is read. */
import { callsWithin, contains } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { limits } from '../../../link/query/index.ts';
import { sideEffectsOfCalls } from '../../../models/side-effects/index.ts';
import type { AgeCheck } from '../leases/age-checks.ts';

const MONGODB_PACKAGES: ReadonlySet<string> = new Set(['mongodb', 'mongoose']);

/** The request that contains the check decides. For a check outside any request, the first one of its function does: it reads the time. */
export function storeOf({ program, unit, scope, span }: Pick<AgeCheck, 'program' | 'unit' | 'scope' | 'span'>): ClockDecision['store'] {
  const calls = callsWithin(unit, scope.id).map((call) => ({ unit, call, frame: undefined }));
  const { effects } = sideEffectsOfCalls(program, calls, limits.updates.wrapperHops);
  const request = effects.find(({ effect: { ref } }) => ref.unit === unit && contains(ref.call.span, span)) ?? effects[0];
  if (request === undefined) return undefined;
  const { statement, callee } = request.effect;
  if (statement.item !== undefined) return 'dynamodb';
  if (statement.sql !== undefined) return 'sql';
  return callee.library.packages.some((name) => MONGODB_PACKAGES.has(name)) ? 'mongodb' : undefined;
}
