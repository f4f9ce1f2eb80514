/** The product that a client connects to, including the database behind an ORM. */
import { dialects, type LibraryFacts, type Product } from '../../catalog/index.ts';
import { tokenise } from '../../link/heuristics/index.ts';
import { isFrom, libraryRef, optionsIncludingUnresolved, packagesInArguments, possibleValuesOf } from '../../link/values/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { awsProduct, productNamed, productOfModule } from '../../models/libraries/index.ts';
import { databaseNamed, databasesAt, onlyDatabase, prismaProvider } from '../../models/schemas/index.ts';
import { clientLayers } from '../locks/index.ts';
import { memberRef } from '../retries/index.ts';
import { optionObjects } from './address.ts';

/** `creation` is the construction of the client, where it was found, and `path` the file that uses it. */
export function clientProduct(
  program: Program,
  library: LibraryFacts,
  { module, path }: { readonly module: string | undefined; readonly path: string },
  creation: CallRef | undefined,
): Product | undefined {
  if (library.category === 'mail' && creation && sendsThroughSes(program, creation)) return productNamed('AWS SES');
  if (library.product !== undefined) return productNamed(library.product);
  const name = creation?.unit.callName(creation.call) ?? '';
  const imported = productOfModule(module ?? '');
  if (library.traits?.namesAwsService === true) return imported ?? awsProduct(/^[A-Z]/.test(name) ? name.replace(/Client$/, '') : '');
  if (library.traits?.wrapsStore === true) return creation && (storeOfDriver(program, creation) ?? wrappedStore(program, creation, name));
  if (library.category !== 'database') return imported ?? onlyProductOf(program, library, path);
  // `firebase-admin` also exports the client of a database.
  const product = imported === undefined || imported.kind === 'external' ? productOfModule(library.packages[0] ?? '') : imported;
  if (product?.oneOf === undefined || creation === undefined) return product;
  const provider = library.traits?.hasPrismaSchema === true ? prismaProvider(program, creation.unit) : undefined;
  return databaseNamed(name) ?? configuredDatabase(program, creation) ?? provider ?? product;
}

/** The Azure SDK has a package for each product, so only a manifest that lists just one of them says which is meant. */
function onlyProductOf({ binder }: Program, library: LibraryFacts, path: string): Product | undefined {
  const only = (packages: readonly string[]): Product | undefined => {
    const [first, ...others] = new Set(packages.map(productOfModule));
    return others.length === 0 ? first : undefined;
  };
  return only(library.packages) ?? only(binder.dependenciesAt(binder.packageOf(path)).filter((name) => isFrom(library, name)));
}

/** `createTransport({ SES })` talks to no SMTP server. */
export function sendsThroughSes(program: Program, creation: CallRef): boolean {
  return memberRef(program, optionsIncludingUnresolved(program, creation, 'any'), (key) => key === 'SES') !== undefined;
}

/** Redis, for `createStorage({ driver })` with a driver from `unstorage/drivers/redis`. */
function storeOfDriver(program: Program, { unit, call, frame }: CallRef): Product | undefined {
  const client = program.evaluate({ unit, id: call.result, frame });
  const driver = client.is === 'library' ? clientLayers(program, client).at(-1) : undefined;
  if (driver?.creation === undefined) return undefined;
  return productOfModule(libraryRef(program, driver.library, driver.creation.unit.path, driver.creation.call.callee).module ?? '');
}

/** Redis, for `new RateLimiterRedis(…)` and for `createCache({ stores: [createKeyv(url)] })`. */
function wrappedStore(program: Program, creation: CallRef, name: string): Product | undefined {
  const named = [...tokenise(name).map(productNamed), ...packagesInArguments(program, creation).map(productOfModule)];
  return named.find((product) => product?.kind === 'cache' || product?.kind === 'database');
}

/** The database that the options of an ORM name. */
export function configuredDatabase(program: Program, creation: CallRef): Product | undefined {
  const written = optionObjects(program, optionsIncludingUnresolved(program, creation, 'any'))
    .flatMap(possibleValuesOf)
    .flatMap((options) => dialects.options.flatMap((option) => memberRef(program, options, (key) => key === option) ?? []));
  return onlyDatabase(written.flatMap((ref) => databasesAt(program, ref)));
}
