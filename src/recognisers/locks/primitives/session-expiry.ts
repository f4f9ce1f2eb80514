/**
 * Does the session behind a lock end when its holder dies? A Consul session belongs to the agent, so without a TTL it outlives the process.
 *
 *     const session = await consul.session.create({ ttl: '30s' });
 *     await consul.kv.set({ key, value, acquire: session.ID });
 */
import type { LockSession } from '../../../catalog/schema.ts';
import { unitsInScope } from '../../../link/callgraph/index.ts';
import { arrayElements, callsNamed, contains } from '../../../link/ir/index.ts';
import { absent, argument, libraryCallees, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import type { Primitive } from '../model/acquisition.ts';
import type { Ttl } from '../model/site-fields.ts';

const UNRESOLVED_SESSION: Ttl = { kind: 'unknown', reason: 'cannot tell which session holds the lock' };

export function sessionExpiry(program: Program, primitive: Primitive, session: LockSession): Ttl {
  const [first, ...others] = creationsOf(program, primitive, session).map((creation) => expiryOf(program, creation, session));
  return first !== undefined && others.every(({ kind }) => kind === first.kind) ? first : UNRESOLVED_SESSION;
}

/** The calls that may have created the session. An id that cannot be resolved may come from any in the program. */
function creationsOf(program: Program, { ref, library }: Primitive, session: LockSession): readonly CallRef[] {
  const createsSession = (call: CallRef): boolean =>
    libraryCallees(program, call).some((callee) => callee.library.id === library.id && callee.operation.returns === session.kind);
  const ids = valuesOfOption(program, ref, [session.id]).filter((id) => !isUnset(id));
  const resolved = ids.flatMap((id) => (id.is === 'library' ? (id.creation ?? id.from?.creation ?? []) : [])).filter(createsSession);
  if (resolved.length > 0 && resolved.length === ids.length) return resolved;
  if (ids.some(({ is }) => is === 'environment' || is === 'constant')) return [];
  const candidates = unitsInScope(program, ref.unit)
    .flatMap((unit) => callsNamed(unit, [session.createdBy]).map((call) => ({ unit, call })))
    .filter(createsSession);
  const inFile = candidates.filter(({ unit }) => unit === ref.unit);
  // `session.create(options, (error, { ID }) => kv.set({ acquire: ID }))`
  const around = inFile.filter(({ call }) => contains(call.span, ref.call.span));
  if (around.length > 0) return around;
  return inFile.length > 0 ? candidates : [];
}

function expiryOf(program: Program, creation: CallRef, session: LockSession): Ttl {
  if (session.ttl.some((name) => isAlwaysSet(optionOf(program, creation, name)))) return { kind: 'bound' };
  if (!valuesOfOption(program, creation, session.ttl).every(isUnset))
    return { kind: 'unknown', reason: 'the TTL of its session could not be resolved' };
  const checks = valuesOfOption(program, creation, session.checks);
  if (checks.every((list) => isUnset(list) || checksOnlyTheAgent(program, list, session))) return { kind: 'none' };
  return { kind: 'unknown', reason: 'its session has no TTL, and ends only if a health check notices that the holder died' };
}

function optionOf(program: Program, ref: CallRef, name: string): Abstract {
  const options = argument(program, ref, 0) ?? absent;
  // `session.create(callback)` has no options.
  return options.is === 'function' ? absent : optionAt(program, options, name);
}

function valuesOfOption(program: Program, ref: CallRef, spellings: readonly string[]): readonly Abstract[] {
  return spellings.flatMap((name) => possibleValuesOf(optionOf(program, ref, name)));
}

/** `'30s'`, `` `${seconds}s` `` or `options.ttl ?? '30s'`. */
function isAlwaysSet(ttl: Abstract): boolean {
  const values = ttl.is === 'choice' && ttl.fallback ? ttl.options.slice(-1) : possibleValuesOf(ttl);
  return values.every((value) => ['constant', 'template', 'computed'].includes(value.is) && !isUnset(value));
}

function isUnset(value: Abstract): boolean {
  return value.is === 'undefined' || (value.is === 'constant' && [null, false, 0, '', '0s'].includes(value.value));
}

/** `checks: []` or `checks: ['serfHealth']`. */
function checksOnlyTheAgent(program: Program, list: Abstract, { agentCheck }: LockSession): boolean {
  if (list.is !== 'array') return false;
  const { unit, id } = list.ref;
  const mayGrow = callsNamed(unit, ['push', 'unshift']).some((call) => unit.receiverId(call) === id);
  const names = (arrayElements(unit, id) ?? []).map((element) => program.evaluate({ ...list.ref, id: element }));
  return !mayGrow && names.every((name) => name.is === 'constant' && name.value === agentCheck);
}
