/** Recognises a program's requests to itself: to the host that it listens on, or to its port on the loopback interface. */
import { unitsInScope } from '../../link/callgraph/index.ts';
import { argumentIds, methodCalls, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../link/query/index.ts';
import { argument, possibleValuesOf, type Abstract, type CallRef, type Program, type Ref } from '../../link/values/index.ts';

interface HostAndPort {
  readonly host: Ref;
  readonly port?: Ref;
}

export function callsOwnServer(program: Program, ref: CallRef, position: number): boolean {
  const address = argument(program, ref, position);
  return (
    address !== undefined &&
    possibleValuesOf(address).every((one) => {
      const place = hostAndPortOf(program, one);
      return place !== undefined && (isOwnPort(program, place) || listensOn(program, place.host));
    })
  );
}

/** Extracts the host and port from `http://${host}:${port}/orders`, `{ hostname, port }` or `{ url }`. */
function hostAndPortOf(program: Program, address: Abstract): HostAndPort | undefined {
  if (address.is !== 'template' && address.is !== 'object') return undefined;
  const { ref } = address;
  const value = ref.unit.value(ref.id);
  const at = (id: ValueId | undefined): Ref | undefined => (id === undefined ? undefined : { ...ref, id });
  if (value?.kind === 'template') {
    const host = /^https?:\/\/$/i.test(value.quasis[0] ?? '') ? at(value.parts[0]) : undefined;
    const port = value.quasis[1] === ':' ? at(value.parts[1]) : undefined;
    return host && { host, ...(port && { port }) };
  }
  const member = (name: string): Ref | undefined =>
    at(
      value?.kind === 'object'
        ? value.members.flatMap((one) => (one.kind === 'property' && one.key === name ? [one.value] : []))[0]
        : undefined,
    );
  const url = member('url');
  if (url !== undefined) return hostAndPortOf(program, program.evaluate(url));
  const host = member('hostname') ?? member('host');
  const port = member('port');
  return host && { host, ...(port && { port }) };
}

const LOOPBACK = /^(?:localhost|127(?:\.\d{1,3}){3}|\[?::1\]?)$/i;

/** By convention, the environment variable PORT holds the port that the process itself listens on. */
function isOwnPort(program: Program, { host, port }: HostAndPort): boolean {
  if (
    port === undefined ||
    !possibleValuesOf(program.evaluate(host)).some((one) => one.is === 'constant' && LOOPBACK.test(String(one.value)))
  )
    return false;
  return possibleValuesOf(program.evaluate(port)).some((one) => one.is === 'environment' && one.name === 'PORT');
}

function listensOn(program: Program, { unit, id }: Ref): boolean {
  const setting = settingKeyOf(program, unit, id);
  return setting !== undefined && hostsListenedOn(program, unit).has(setting);
}

/** The settings that are passed to `listen` as the host. Keys include the package, since another package is another service. */
const hostsListenedOn = defineQuery(
  (program: Program, seenFrom: FileUnit): ReadonlySet<string> => {
    return new Set(
      unitsInScope(program, seenFrom).flatMap((unit) => {
        const hosts = methodCalls(unit, 'listen').flatMap(({ call }) => listenHostArguments(unit, argumentIds(call)));
        return hosts.flatMap((id) => settingKeyOf(program, unit, id) ?? []);
      }),
    );
  },
  { key: programOrFile, initial: new Set() },
);

/** The host argument of `listen(port, host)` or `listen({ port, host })`. */
function listenHostArguments(unit: FileUnit, [first, second]: readonly ValueId[]): readonly ValueId[] {
  const options = unit.value(first);
  if (options?.kind === 'object')
    return options.members.flatMap((one) => (one.kind === 'property' && one.key === 'host' ? [one.value] : []));
  return second === undefined ? [] : [second];
}

/** A key for an imported setting such as `config.orders.host`, made of the reading package, the imported file and the member path. */
function settingKeyOf(program: Program, unit: FileUnit, id: ValueId): string | undefined {
  const names: string[] = [];
  let value = unit.value(id);
  while (value?.kind === 'member' && typeof value.property === 'string') {
    names.unshift(value.property);
    value = unit.value(value.object);
  }
  if (names.length === 0 || (value?.kind !== 'import' && value?.kind !== 'module')) return undefined;
  const resolution = program.binder.resolve(unit.path, value.specifier);
  if (resolution.kind !== 'file') return undefined;
  return [program.binder.packageOf(unit.path), resolution.path, value.kind === 'import' ? value.name : '', ...names].join(' ');
}
