/** The gRPC services and tRPC routers that a file serves or calls. */
import { operationsIn } from '../../link/callgraph/index.ts';
import { GRPC_CREDENTIALS, GRPC_DECORATOR, GRPC_PACKAGE, TRPC_ADAPTER, TRPC_CLIENT } from '../../link/heuristics/index.ts';
import type { Contract } from '../../link/index.ts';
import { argumentId, callsNamed, locate, type CallEvent, type FileUnit, type Span, type ValueId } from '../../link/ir/index.ts';
import { argument, namesInChain, type Program } from '../../link/values/index.ts';
import { clientOf } from '../deadlines/index.ts';

export function rpcContractsIn(program: Program, unit: FileUnit): readonly Contract[] {
  return [...grpcServers(unit), ...grpcControllers(program, unit), ...grpcClients(program, unit), ...trpcContracts(program, unit)];
}

function grpc(side: Contract['side'], name: string | undefined, unit: FileUnit, span: Span): readonly Contract[] {
  return name === undefined ? [] : [{ kind: 'grpc', side, name, location: locate(unit, span), callers: [] }];
}

function importsGrpc({ facts }: FileUnit): boolean {
  return facts.imports.some(({ specifier }) => GRPC_PACKAGE.test(specifier));
}

/** `Orders` of `proto.shop.Orders.service`. */
function definitionName(unit: FileUnit, id: ValueId | undefined): string | undefined {
  const value = unit.value(id);
  const name = unit.identifier(value?.kind === 'member' && value.property === 'service' ? value.object : id);
  return value?.kind === 'parameter' ? undefined : name;
}

/** `server.addService(Orders.service, …)`, Connect's `router.service(Orders, …)`, nice-grpc's `server.add(OrdersDefinition, …)`. */
function grpcServers(unit: FileUnit): readonly Contract[] {
  return callsNamed(unit, importsGrpc(unit) ? ['addService', 'service', 'add'] : ['addService'])
    .filter((call) => call.arguments.length > 1)
    .flatMap((call) => grpc('receives', definitionName(unit, argumentId(call, 0)), unit, call.span));
}

function firstText(program: Program, unit: FileUnit, call: CallEvent): string | undefined {
  const value = argument(program, { unit, call }, 0);
  return value?.is === 'constant' ? String(value.value) : definitionName(unit, argumentId(call, 0));
}

/** `@GrpcMethod('Orders')`, which defaults to the name of its class, and ts-proto's `@OrdersControllerMethods()`. */
function grpcControllers(program: Program, unit: FileUnit): readonly Contract[] {
  return unit.facts.classes.flatMap(({ name: className, decorators, methods }) =>
    [...decorators, ...methods.flatMap((method) => unit.function(method.function)?.decorators ?? [])]
      .flatMap((id) => unit.callOf(id) ?? [])
      .flatMap((call) => {
        const name = unit.callName(call);
        if (name.endsWith('ControllerMethods')) return grpc('receives', name, unit, call.span);
        return GRPC_DECORATOR.test(name) ? grpc('receives', firstText(program, unit, call) ?? className, unit, call.span) : [];
      }),
  );
}

/** The stubs that the file makes, and its calls on stubs that are made anywhere. */
function grpcClients(program: Program, unit: FileUnit): readonly Contract[] {
  const calls = operationsIn(program, unit, 'remote-call').flatMap(({ call, callee }) => {
    const nestStub = callee.operation.observable && callee.on?.creation;
    const creation = callee.library.category === 'rpc' ? clientOf(program, callee.on)?.creation : nestStub;
    return grpc('sends', creation && stubName(program, creation.unit, creation.call), unit, call.span);
  });
  return [...calls, ...unit.facts.calls.flatMap((call) => grpc('sends', stubName(program, unit, call), unit, call.span))];
}

/** `new OrdersClient(address, credentials)`, `createClient(Orders, transport)`, Nest's `client.getService('Orders')`. */
function stubName(program: Program, unit: FileUnit, call: CallEvent): string | undefined {
  const name = unit.callName(call);
  const [first, second] = call.arguments;
  if (name === 'getService') {
    return unit.facts.imports.some(({ specifier }) => specifier === '@nestjs/microservices') ? firstText(program, unit, call) : undefined;
  }
  if (second === undefined) return undefined;
  if (['createClient', 'createPromiseClient'].includes(name)) return importsGrpc(unit) ? definitionName(unit, first?.value) : undefined;
  return call.construct && importsGrpc(unit) && namesInChain(unit, second.value).some((word) => GRPC_CREDENTIALS.test(word))
    ? name
    : undefined;
}

/** `createTRPCClient<AppRouter>(…)`, and the import of an adapter that serves a router. */
function trpcContracts(program: Program, unit: FileUnit): readonly Contract[] {
  const served = unit.facts.imports
    .filter(({ specifier, typeOnly }) => !typeOnly && TRPC_ADAPTER.test(specifier))
    .map(({ span }): Contract => ({ kind: 'trpc', side: 'receives', name: undefined, location: locate(unit, span), callers: [] }));
  const used = callsNamed(
    unit,
    [...unit.index.callsNamed.keys()].filter((name) => TRPC_CLIENT.test(name)),
  ).flatMap((call): Contract[] => {
    const type = unit.value(call.typeArguments[0]?.references[0]);
    if (type?.kind !== 'import') return [];
    const target = program.binder.resolve(unit.path, type.specifier);
    const definedIn = target.kind === 'file' ? target.path : undefined;
    return [{ kind: 'trpc', side: 'sends', name: type.name, definedIn, location: locate(unit, call.span), callers: [] }];
  });
  return [...served, ...used];
}
