/** The places where an address is used: requests, proxies, federation gateways and servers. A setting that reaches none joins nothing. */
import type { Category } from '../../catalog/schema.ts';
import { operationsIn } from '../../link/callgraph/index.ts';
import { API_CLIENT_FACTORY, HTTP_REQUEST, PROXY_PACKAGE, SUBGRAPH_LIST } from '../../link/heuristics/index.ts';
import type { AddressSource } from '../../link/index.ts';
import { argumentId, callsNamed, locate, rootOf, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { absent, argument, callees, calleeText, libraryCalleeOf, type CallRef, type Program, type Ref } from '../../link/values/index.ts';
import { clientOf } from '../deadlines/index.ts';
import { addressSources, EACH } from './address-sources.ts';

const ADDRESSED: ReadonlySet<Category> = new Set(['http', 'rpc', 'graphql', 'realtime']);

/** The sources of every address that the file sends requests to. */
export function targetsIn(program: Program, unit: FileUnit): readonly AddressSource[] {
  return [requests, clients, proxies, subgraphs, dataSources, uncatalogued].flatMap((find) => find(program, unit));
}

/** `app.listen(process.env.PORT ?? 3001)`, `serve({ port })`, `server.bindAsync('0.0.0.0:50051')`. */
export function portsIn(program: Program, unit: FileUnit): readonly AddressSource[] {
  return [
    ...callsNamed(unit, ['listen', 'serve', 'bindAsync']).flatMap((call) => ofArguments(program, { unit, call }, [0])),
    ...callsNamed(unit, ['startStandaloneServer']).flatMap((call) => ofArguments(program, { unit, call }, [1], ['listen'])),
  ];
}

function argumentRefs({ unit, call, frame }: CallRef, positions: readonly number[]): readonly Ref[] {
  return call.arguments.filter((_, index) => positions.includes(index)).map(({ value }) => ({ unit, id: value, frame }));
}

function ofArguments(program: Program, ref: CallRef, positions: readonly number[], path?: readonly string[]): readonly AddressSource[] {
  return addressSources(program, locate(ref.unit, ref.call.span), argumentRefs(ref, positions), path);
}

/** `fetch(url)`, `client.get('/orders')`, `proxy.web(req, res, { target })`. */
function requests(program: Program, unit: FileUnit): readonly AddressSource[] {
  return operationsIn(program, unit, 'remote-call').flatMap(({ call, callee: { library, operation, on, name } }) => {
    if (!ADDRESSED.has(library.category)) return [];
    const creation = clientOf(program, on)?.creation;
    const base = creation === undefined ? [] : addressSources(program, locate(unit, call.span), argumentRefs(creation, [0, 1]));
    const hasUrl = library.category === 'http' || (creation === undefined && name === 'request');
    if (!hasUrl || base.some(({ names, texts }) => names.length + texts.length > 0)) return base;
    return ofArguments(program, { unit, call }, PROXY_PACKAGE.test(library.id) ? [2, 3] : [operation.url ?? 0]);
  });
}

/** `axios.create({ baseURL })`, `io(url)`, `HttpModule.register({ baseURL })`: their calls cannot always be traced to them. */
function clients(program: Program, unit: FileUnit): readonly AddressSource[] {
  return operationsIn(program, unit, 'client')
    .filter(({ callee }) => ADDRESSED.has(callee.library.category))
    .flatMap(({ call }) => ofArguments(program, { unit, call }, [0, 1]));
}

/** `createProxyMiddleware({ target })`, `proxy(url)`, `app.register(proxy, { upstream })`, `gateway({ routes })`. */
function proxies(program: Program, unit: FileUnit): readonly AddressSource[] {
  if (!unit.facts.imports.some(({ specifier }) => PROXY_PACKAGE.test(specifier))) return [];
  const isProxy = (id: ValueId | undefined): boolean => {
    const root = id === undefined ? undefined : unit.value(rootOf(unit.facts, id));
    return root !== undefined && 'specifier' in root && PROXY_PACKAGE.test(root.specifier);
  };
  return unit.facts.calls
    .filter((call) => isProxy(call.callee) || isProxy(argumentId(call, 0)))
    .flatMap((call) => {
      const ref = { unit, call };
      const listed = (key: string): readonly AddressSource[] => ofArguments(program, ref, [0], [key, EACH]);
      // `clients` has its target. A search for an absent option would count as another, unknown one.
      if (libraryCalleeOf(program, ref)?.operation.is === 'client')
        return program.property(argument(program, ref, 0) ?? absent, 'router').is === 'object' ? listed('router') : [];
      return [...[0, 1].flatMap((position) => ofArguments(program, ref, [position])), ...listed('routes'), ...listed('router')];
    });
}

/** `new IntrospectAndCompose({ subgraphs: [{ name, url }] })`. */
function subgraphs(program: Program, unit: FileUnit): readonly AddressSource[] {
  return unit.index.objects
    .flatMap(({ members }) => members)
    .flatMap((member) => {
      if (member.kind !== 'property' || !SUBGRAPH_LIST.test(member.key)) return [];
      return addressSources(program, locate(unit, member.span), [{ unit, id: member.value }], [EACH, 'url']);
    });
}

/** `class Orders extends RESTDataSource { baseURL = url }`. */
function dataSources(program: Program, unit: FileUnit): readonly AddressSource[] {
  return unit.facts.classes
    .filter((one) => unit.identifier(one.extends) === 'RESTDataSource')
    .flatMap(({ fields }) => fields.filter(({ name }) => name === 'baseURL'))
    .flatMap(({ initialiser, writes, span }) => {
      const id = initialiser ?? writes[0]?.value;
      const location = locate(unit, span);
      return id === undefined ? [{ location, callers: [], names: [], texts: [] }] : addressSources(program, location, [{ unit, id }]);
    });
}

/** `new OrdersClient(url)` of a generated or unknown package, and `this.http.get(url)` on a client without a type. */
function uncatalogued(program: Program, unit: FileUnit): readonly AddressSource[] {
  return unit.facts.calls
    .filter((call) => API_CLIENT_FACTORY.test(unit.callName(call)) || HTTP_REQUEST.test(calleeText(unit, call)))
    .filter((call) => callees(program, { unit, call }).every(({ is }) => is === 'external' || is === 'unknown' || is === 'parameter'))
    .flatMap((call) => ofArguments(program, { unit, call }, [0]));
}
