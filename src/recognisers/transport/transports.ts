/** Whether the connections that a file opens are encrypted and verified. */
import { transport } from '../../catalog/index.ts';
import { CONNECTION_URL_OPTION, PAYLOAD_OPTION } from '../../link/heuristics/index.ts';
import { argumentId, callsNamed, locate, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import type { TransportSite } from '../../link/program-facts.ts';
import { defineLocalQuery } from '../../link/query/index.ts';
import { argument, calleeOf, EVIDENCE, runsWhenDeployed, type Program } from '../../link/values/index.ts';
import { hostScope, remoteCallLiterals } from '../addresses/index.ts';
import { unverifiedIn } from './certificates.ts';

const url = /^([a-z]+):\/\/(?:[^/\s]*@)?(\[[\da-f:.]+\]|[^/:?#\s,]*)/i;
/** Stands for an interpolated part of a template. */
const HOLE = '$';

/** TLS settings, literal URLs that are connected to, and gRPC channels without TLS. */
export function transportsOf(program: Program, unit: FileUnit): readonly TransportSite[] {
  return [...unverifiedIn(program, unit), ...urlsIn(program, unit), ...insecureChannelsIn(program, unit)];
}

function urlsIn(program: Program, unit: FileUnit): readonly TransportSite[] {
  if (unit.facts.addressLiterals.length === 0) return [];
  const dialled = remoteCallLiterals(program, unit);
  return unit.facts.addressLiterals.flatMap((id): readonly TransportSite[] => {
    const use = dialled.get(id);
    const value = unit.value(id);
    if (use === undefined || use.isPayload || use.development || (value?.kind !== 'constant' && value?.kind !== 'template')) return [];
    if (payloadsIn(unit).has(id)) return [];
    const [, scheme = '', host = ''] =
      url.exec((value.kind === 'template' ? value.quasis.join(HOLE) : String(value.value)).toLowerCase()) ?? [];
    const location = locate(unit, value.span);
    const secure = transport.schemes.get(scheme);
    if (secure === undefined)
      return [...transport.schemes.values()].includes(scheme) && !use.fallback ? [{ kind: 'encrypted', location }] : [];
    const upgrade = transport.upgradeOptions.get(scheme);
    const mayUpgrade = upgrade !== undefined && mayHaveOptions(program, unit, id, upgrade);
    const isResolved = host !== '' && !host.includes(HOLE) && !use.fallback && !mayUpgrade;
    return [{ kind: 'plaintext', location, host, scope: isResolved ? hostScope(host) : 'unresolved', secure: `${secure}://` }];
  });
}

/** `connect('mqtt://…', { cert, key })`. For a URL that is no direct argument of a library, any object of the file counts. */
function mayHaveOptions(program: Program, unit: FileUnit, address: ValueId, keys: readonly string[]): boolean {
  const calls = unit.facts.calls.filter((call) => argumentId(call, 0) === address && calleeOf(program, { unit, call }).is === 'operation');
  if (calls.length === 0) return keys.every((key) => propertyKeysIn(unit).has(key));
  return calls.some((call) => {
    const options = argument(program, { unit, call }, 1);
    return options !== undefined && keys.every((key) => program.property(options, key).is !== 'undefined');
  });
}

const propertyKeysIn = defineLocalQuery(
  ({ index }: FileUnit): ReadonlySet<string> =>
    new Set(index.objects.flatMap(({ members }) => members.flatMap((one) => (one.kind === 'property' ? [one.key] : [])))),
);

/** Values that are sent and not connected to: in a header, in a parameter, or in the middle of another string. */
const payloadsIn = defineLocalQuery(({ facts, index }: FileUnit): ReadonlySet<ValueId> => {
  const addresses = new Set(facts.addressLiterals);
  const properties = index.objects.flatMap(({ members }) => members.filter((one) => one.kind === 'property'));
  const options = properties.filter(({ key, value }) => addresses.has(value) && !CONNECTION_URL_OPTION.test(key));
  const holders = new Set(properties.filter(({ key }) => PAYLOAD_OPTION.test(key)).map(({ value }) => value));
  const held = index.objects.filter(({ id }) => holders.has(id)).flatMap(({ members }) => members);
  const embedded = facts.values.flatMap((value) => {
    if (value.kind === 'template') return value.parts.filter((id) => value.quasis[0] !== '' || value.parts[0] !== id);
    return value.kind === 'binary' && value.operator === '+' ? [value.right] : [];
  });
  return new Set([...options, ...held].flatMap((one) => ('value' in one ? [one.value] : [])).concat(embedded));
});

function insecureChannelsIn(program: Program, unit: FileUnit): readonly TransportSite[] {
  return callsNamed(unit, [transport.insecureCredentials]).flatMap((call): readonly TransportSite[] => {
    if (calleeOf(program, { unit, call }).is !== 'operation' || !runsWhenDeployed(program, unit, call, EVIDENCE.stageName)) return [];
    const client = unit.facts.calls.find((one) => argumentId(one, 1) === call.result);
    const address = client && argument(program, { unit, call: client }, 0);
    const [, host = ''] = (address?.is === 'constant' ? /^(?:dns:\/*)?([\w.-]+)(?::\d+)?$/.exec(String(address.value)) : null) ?? [];
    const scope = host === '' ? 'unresolved' : hostScope(host);
    return [{ kind: 'plaintext', location: locate(unit, call.span), host, scope, secure: 'credentials.createSsl()' }];
  });
}
