import { CLIENT_FACTORY, CLIENT_TYPE, QUERY_CACHE_PACKAGE, TELEMETRY_PACKAGE, TIME_LIMIT_WORDS } from '../../heuristics/hotspots.ts';
import { CONNECTION_OPTION } from '../../heuristics/unresolved-clients.ts';
import type { FileUnit } from '../../ir/unit.ts';
import type { HotspotSite } from '../../program-facts.ts';
import { isUnresolvedCallee } from '../../summaries/unresolved-clients.ts';
import { calleeOf } from '../../values/callee.ts';
import { calleeName } from '../../values/name.ts';
import type { Program } from '../../values/program.ts';
import { wordOf } from '../../values/words.ts';
import { anyMatches, argumentNames, keysOf, siteAt } from './site.ts';

/** Clients of packages outside the catalog whose arguments mention no time limit. */
export function uncataloguedClients(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return unit.facts.calls.flatMap((call) => {
    const callee = calleeOf(program, { unit, call });
    if (callee.is !== 'external' || !isUnresolvedCallee(callee) || TELEMETRY_PACKAGE.test(callee.package)) return [];
    if (QUERY_CACHE_PACKAGE.test(callee.package)) return [];
    const name = calleeName(unit, call);
    if (!call.construct && !CLIENT_FACTORY.test(name.split('.').at(-1) ?? '')) return [];
    const given = call.arguments.flatMap(({ value }) => [wordOf(unit, value) ?? '', ...keysOf(unit.facts.values[value])]);
    const isClient = !call.construct || CLIENT_TYPE.test(name) || given.some((option) => CONNECTION_OPTION.test(option));
    if (!isClient || anyMatches(TIME_LIMIT_WORDS, argumentNames({ unit, call }))) return [];
    return [siteAt(unit, 'uncatalogued-client', `${name} (${callee.package})`, call.span)];
  });
}
