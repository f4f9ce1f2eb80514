import { DELETE_WORDS, LOCK_WORDS, mentionsLeader, OTHER_LOCK_WORDS, tokenise, VERSION_CONDITION } from '../../link/heuristics/index.ts';
import { functionName, isAwaitedOrReturned, type FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import { calleeText, libraryCallees, type CallRef, type Program, type Ref } from '../../link/values/index.ts';
import { lastOfChain } from '../../models/calls/index.ts';
import { columnTestsOf, keyText, namesHolder, partsOfEffect, sideEffectOf, sideEffectsAt } from '../../models/side-effects/index.ts';
import { scriptAt, scriptEffect, writesOfScript } from '../../models/redis/index.ts';
import { maintainsRegistration } from '../discovery/index.ts';
import { claimsForHolder, lockHelpersIn, mayAcquireLock, mayChangeConnection, sweepsClaims } from '../locks/index.ts';
import { clearsClaim, concernsPerson, mentionsLockIncidentally } from './lock-mentions.ts';
import { anyMatches, argumentNames, declarationSpan, mayCallStore, mayWriteToStore, siteAt } from './site.ts';

/** A helper's lock is judged, and asked about, at each of its callers. Its other writes, such as that of a token, belong to it. */
export function lockWrites(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const sites = possibleLockWrites(program, unit);
  const helpers = sites.some(({ kind }) => kind === 'lock-write') ? lockHelpersIn(program, unit.path) : [];
  const taken = sites.filter(({ location }) => helpers.some((helper) => helper.location.start.offset === location.start.offset));
  const isInHelper = ({ kind, extent }: HotspotSite): boolean =>
    kind === 'lock-write' && taken.some((lock) => lock.extent.start.offset === extent.start.offset);
  return sites.map((site) => (isInHelper(site) ? { ...site, negligible: true } : site));
}

/** Store writes with lock or lease vocabulary and no condition on a version. */
function possibleLockWrites(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return unit.facts.calls.flatMap((call) => {
    if (mayAcquireLock(program, { unit, call }) || claimsForHolder(program, { unit, call }))
      return [siteAt(unit, 'lock-write', calleeText(unit, call), call.span)];
    if (!mayCallStore(program, { unit, call })) return [];
    const callee = calleeText(unit, call);
    const names = [callee, ...argumentNames({ unit, call })];
    if (!anyMatches(LOCK_WORDS, names) || !mayWriteToStore(program, { unit, call })) return [];
    const context = [...names, functionName(unit, call.function)];
    if (anyMatches(OTHER_LOCK_WORDS, context) || anyMatches(VERSION_CONDITION, names)) return [];
    if (maintainsRegistration(program, { unit, call }) || storesExpiringData(program, { unit, call }, context)) return [];
    const kind = anyMatches(DELETE_WORDS, context) ? 'lock-delete' : 'lock-write';
    const doesOpposite =
      kind === 'lock-write'
        ? clearsClaim({ unit, call }) || presentsToken(program, { unit, call }) || sweepsClaims(program, { unit, call })
        : inserts(program, { unit, call });
    const negligible = doesOpposite || mentionsLockIncidentally({ unit, call }) || concernsPerson(unit.path, context);
    return [{ ...siteAt(unit, kind, callee, call.span, declarationSpan(unit, call)), negligible }];
  });
}

/** `UPDATE cards SET points = $1 WHERE lock_token = $2` uses a lock that is already held, as does a script that only reads it. */
function presentsToken(program: Program, ref: CallRef): boolean {
  const script = scriptAt(program, ref);
  if (script !== undefined) {
    const mayBeLock = (key: Ref | undefined): boolean => key === undefined || anyMatches(LOCK_WORDS, [keyText(program, key).words]);
    return (
      scriptEffect(script.text) === 'compares' && script.keys.some(mayBeLock) && !writesOfScript(script).some(({ key }) => mayBeLock(key))
    );
  }
  return sideEffectsAt(program, ref)
    .flatMap((effect) => partsOfEffect(program, effect))
    .flatMap((effect) => columnTestsOf(program, effect))
    .some(
      ({ column, relation, operand, stores }) => namesHolder(column) && relation === 'equal' && operand !== undefined && stores !== 'other',
    );
}

function inserts(program: Program, ref: CallRef): boolean {
  return libraryCallees(program, ref).some(
    (callee) => callee.operation.is === 'remote-call' && sideEffectOf(program, ref, callee).operation === 'insert',
  );
}

/** Session locks in SQL that are not visibly taken and released on one connection. */
export function sessionLocks(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return unit.facts.calls
    .filter((call) => mayChangeConnection(program, { unit, call }))
    .map((call) => siteAt(unit, 'session-lock', calleeText(unit, call), call.span));
}

/**
 * `await lease.put('certificates/' + host).value(pem)`: the lease is only a TTL. The put is sent outside a transaction, so it
 * excludes nobody, and neither its key nor the surrounding names suggest a lock.
 */
function storesExpiringData(program: Program, ref: CallRef, names: readonly string[]): boolean {
  const { unit, call } = ref;
  const isLeasedPut = libraryCallees(program, ref).some(({ library, name, on }) =>
    (library.leases ?? []).some((facts) => facts.attaches === name && facts.member === on?.kind),
  );
  const [key] = call.arguments;
  if (!isLeasedPut || key === undefined || !isAwaitedOrReturned(lastOfChain(unit, call))) return false;
  const otherWords = names.flatMap(tokenise).filter((word) => word !== 'lease');
  const words = [keyText(program, { unit, id: key.value }).words, otherWords.join(' ')];
  return !anyMatches(LOCK_WORDS, words) && !words.some(mentionsLeader);
}
