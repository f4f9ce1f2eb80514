/** Which argument is the TTL, in a call that the catalog does not describe? */
import { isDurationName, TTL_OPTION, unitOfName } from '../../../link/heuristics/index.ts';
import { fieldsOf, isEndlessTtl, type Program, type Ref } from '../../../link/values/index.ts';
import { UNRESOLVED_TTL, type Ttl } from '../model/site-fields.ts';
import { nameAndAliases } from '../model/syntax.ts';
import { ttlFromValue } from '../stores/ttl-values.ts';

export interface TtlArgument {
  readonly ref: Ref;
  /** The names of its option and its variable, which may show the unit: `ttlSeconds`. */
  readonly names: readonly string[];
}

/** Finds an option such as `{ ttl: 5000 }`. A `timeout` does not count: it is how long the caller waits for the lock. */
function findTtlOption(program: Program, args: readonly Ref[]): TtlArgument | undefined {
  const option = args.flatMap((arg) => fieldsOf(program, arg)).find(({ key }) => TTL_OPTION.test(key));
  return option && { ref: option.ref, names: [option.key, ...nameAndAliases(option.ref.unit, option.ref.id)] };
}

/** Finds a TTL option, or else a duration after the first argument: `acquire(key, 30_000)`, `acquire(key, leaseMs)`. */
export function findTtlArgument(program: Program, args: readonly Ref[]): TtlArgument | undefined {
  const ref = args.slice(1).find((arg) => looksLikeDuration(program, arg));
  return findTtlOption(program, args) ?? (ref && { ref, names: nameAndAliases(ref.unit, ref.id) });
}

function looksLikeDuration(program: Program, ref: Ref): boolean {
  const value = program.evaluate(ref);
  if (value.is === 'object' || value.is === 'function') return false;
  // A 1 is more likely the stored value, as in `setnx(key, 1)`.
  const isAboveOne = value.is === 'constant' && typeof value.value === 'number' && value.value > 1;
  return (
    isAboveOne || isEndlessTtl(value) || nameAndAliases(ref.unit, ref.id).some((name) => isDurationName(name) || TTL_OPTION.test(name))
  );
}

/** The TTL has a length only if a name shows the unit. A value of 0 is unknown, since the unresolved callee defines its meaning. */
export function ttlFromArgument(program: Program, arg: TtlArgument | undefined): Ttl {
  if (arg === undefined) return UNRESOLVED_TTL;
  const value = program.evaluate(arg.ref);
  const inSeconds = arg.names.some((name) => unitOfName(name) === 's');
  const ttl = ttlFromValue(value, inSeconds ? 's' : 'ms');
  if (ttl.kind !== 'finite') return isEndlessTtl(value) ? ttl : UNRESOLVED_TTL;
  const hasUnit = arg.names.some((name) => unitOfName(name) !== undefined);
  return hasUnit || ttl.ms === undefined ? ttl : { kind: 'finite', shortestMs: ttl.ms };
}
