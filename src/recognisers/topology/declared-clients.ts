/** Clients that are recognised by their package and name alone. The calls on them are not traced. */
import { dialects, type Category, type Product, type Traits } from '../../catalog/index.ts';
import { CLIENT_CLASS, CLIENT_SETUP_METHOD } from '../../link/heuristics/index.ts';
import { exportedWordIn, locate, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import type { Location } from '../../link/program-facts.ts';
import { bareSpecifier, calleeText, type Program } from '../../link/values/index.ts';
import { importedFrom, productOfModule } from '../../models/libraries/index.ts';
import { impliedDatabase } from '../../models/schemas/index.ts';
import { clientAddress } from './address.ts';
import { configuredDatabase } from './client-product.ts';
import type { PeerCall } from './facts.ts';

const CATEGORIES: Readonly<Record<Product['kind'], Category>> = {
  database: 'database',
  cache: 'cache',
  broker: 'broker',
  external: 'vendor',
};

/** `new CosmosClient(…)`, `ElasticsearchModule.register(…)`, `neon(url)`. `traced` are the calls that the catalog describes. */
export function declaredClientsIn(program: Program, unit: FileUnit, traced: ReadonlySet<CallEvent>): readonly PeerCall[] {
  const modules = unit.facts.imports
    .map(({ specifier }) => specifier)
    .filter((specifier) => program.binder.resolve(unit.path, specifier).kind === 'package')
    .map((specifier) => bareSpecifier(program, unit, specifier))
    .filter((module) => productOfModule(module) !== undefined);
  if (modules.length === 0) return [];
  return unit.facts.calls.flatMap((call): readonly PeerCall[] => {
    const imported = importedFrom(unit, call.callee);
    const module = imported === undefined ? '' : bareSpecifier(program, unit, imported);
    const listed = modules.includes(module) && !traced.has(call) ? productOfModule(module) : undefined;
    if (listed === undefined || !createsClient(exportedWordIn(unit.facts, call.callee) ?? 'default', module, listed)) return [];
    const isOrm = listed.oneOf !== undefined && listed.kind === 'database';
    const traits: Traits = dialects.prismaPackages.some((name) => module.startsWith(name)) ? { hasPrismaSchema: true } : {};
    const product = isOrm ? (configuredDatabase(program, { unit, call }) ?? impliedDatabase(program, unit, { traits })) : listed;
    if (product === undefined || product.embedded === true) return [];
    return [
      {
        ...clientAt(locate(unit, call.span)),
        callee: calleeText(unit, call),
        library: { id: module, title: module, module },
        category: CATEGORIES[product.kind],
        address: clientAddress(program, { unit, call }, undefined),
        tlsOption: 'unknown',
        product,
        untraced: true,
      },
    ];
  });
}

/** The fields that are the same for every construction of a client. */
export function clientAt(location: Location): Omit<PeerCall, 'callee' | 'library' | 'category' | 'address' | 'tlsOption'> {
  return {
    role: 'client',
    location,
    origin: location,
    client: location,
    effect: 'unknown',
    kind: 'sync',
    payment: undefined,
  };
}

function createsClient(name: string, module: string, { creates = [], helpers = [] }: Product): boolean {
  if (helpers.some((helper) => `${module}/`.startsWith(`${helper}/`))) return false;
  if (['default', '*', ...creates].includes(name) || CLIENT_SETUP_METHOD.test(name)) return true;
  if (CLIENT_CLASS.test(name)) return !name.startsWith('is');
  // Named after its package: `new Spanner()`, `createGroq()`.
  const word = name.replace(/^create/, '').toLowerCase();
  return word.length > 3 && module.replaceAll('-', '').includes(word);
}
