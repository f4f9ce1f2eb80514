import {
  ADDRESS_WORDS,
  API_FACTORY,
  CLIENT_FACTORY,
  CLIENT_TYPE,
  CONNECTION_OPTION,
  QUERY_CACHE_PACKAGE,
  TELEMETRY_PACKAGE,
  TIME_LIMIT_WORDS,
} from '../../link/heuristics/index.ts';
import { argumentIds, literalProperties, type FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import { calleeOf, calleeText, libraryCallees, type CallRef, type Program } from '../../link/values/index.ts';
import { isUnresolvedCallee } from '../../models/summaries/index.ts';
import { anyMatches, argumentNames, keysOf, namesIn, siteAt } from './site.ts';

/** Clients of packages outside the catalog whose arguments mention no time limit. */
export function uncataloguedClients(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return unit.facts.calls.flatMap((call) => {
    const callee = calleeOf(program, { unit, call });
    if (callee.is !== 'external' || !isUnresolvedCallee(callee) || TELEMETRY_PACKAGE.test(callee.package)) return [];
    if (QUERY_CACHE_PACKAGE.test(callee.package)) return [];
    const name = calleeText(unit, call);
    if (!call.construct && !isClientFactory(name, { unit, call })) return [];
    const given = call.arguments.flatMap(({ value }) => [unit.identifier(value) ?? '', ...keysOf(unit.value(value))]);
    const isClient = !call.construct || CLIENT_TYPE.test(name) || given.some((option) => CONNECTION_OPTION.test(option));
    if (!isClient || anyMatches(TIME_LIMIT_WORDS, argumentNames({ unit, call }))) return [];
    // What is named as a client may use another one only as its cache.
    const negligible = call.construct && !CLIENT_TYPE.test(name) && isGivenClient(program, { unit, call });
    return [{ ...siteAt(unit, 'uncatalogued-client', `\`${name}\` (${callee.package})`, call.span), negligible }];
  });
}

/** `connect()` or `createVaultApi(url)`. An API with no address is one that the program defines, as with Redux's `createApi`. */
function isClientFactory(callee: string, ref: CallRef): boolean {
  const name = callee.split('.').at(-1) ?? '';
  return CLIENT_FACTORY.test(name) || (API_FACTORY.test(name) && anyMatches(ADDRESS_WORDS, ownArgumentNames(ref)));
}

/** Of an options object, only the keys count: in `{ baseQuery: fetchBaseQuery({ baseUrl }) }`, the address is another call's. */
function ownArgumentNames({ unit, call }: CallRef): readonly string[] {
  return argumentIds(call).flatMap((id) => (unit.value(id)?.kind === 'object' ? keysOf(unit.value(id)) : namesIn(unit, [id])));
}

/** `new Mailbox({ sqs })` sends through a catalogued client, whose timeout is judged where it is made. */
function isGivenClient(program: Program, { unit, call }: CallRef): boolean {
  return argumentIds(call)
    .flatMap((id) => [id, ...literalProperties(unit, id).map(({ value }) => value)])
    .map((id) => program.evaluate({ unit, id }))
    .flatMap((value) => (value.is === 'library' && value.creation !== undefined ? libraryCallees(program, value.creation) : []))
    .some(({ operation }) => operation.is === 'client' && operation.deadline !== undefined);
}
