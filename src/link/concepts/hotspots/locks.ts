import { DELETE_WORDS, LOCK_WORDS, OTHER_LOCK_WORDS, VERSION_CONDITION } from '../../heuristics/hotspots.ts';
import type { FileUnit } from '../../ir/unit.ts';
import type { HotspotSite } from '../../program-facts.ts';
import { calleeName } from '../../values/name.ts';
import type { Program } from '../../values/program.ts';
import { maintainsRegistration } from '../discovery/index.ts';
import { mayAcquireLock, statusClaims } from '../locks/index.ts';
import { anyMatches, argumentNames, declarationSpan, mayCallStore, mayWriteToStore, siteAt } from './site.ts';

/** Store writes with lock or lease vocabulary and no condition on a version. */
export function lockWrites(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return unit.facts.calls.flatMap((call) => {
    if (mayAcquireLock(program, { unit, call })) return [siteAt(unit, 'lock-write', calleeName(unit, call), call.span)];
    if (!mayCallStore(program, { unit, call })) return [];
    const callee = calleeName(unit, call);
    const names = [callee, ...argumentNames({ unit, call })];
    if (!anyMatches(LOCK_WORDS, names) || !mayWriteToStore(program, { unit, call })) return [];
    const context = [...names, unit.facts.functions[call.function]?.name ?? ''];
    if (anyMatches(OTHER_LOCK_WORDS, context) || anyMatches(VERSION_CONDITION, names)) return [];
    if (maintainsRegistration(program, { unit, call })) return [];
    const kind = anyMatches(DELETE_WORDS, context) ? 'lock-delete' : 'lock-write';
    return [siteAt(unit, kind, callee, call.span, declarationSpan(unit, call))];
  });
}

/** Rows that a worker claims by their status alone. */
export function claimsByStatus(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return statusClaims(program, unit).map((call) => siteAt(unit, 'status-claim', calleeName(unit, call), call.span));
}
