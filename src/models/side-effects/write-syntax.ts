/** Which syntax can guard a write against a repeat or a late writer. */
import { withoutRowLocks } from '../../catalog/index.ts';
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import type { Location, StoreSyntax, WriteSyntax } from '../../link/program-facts.ts';
import { limits } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import { productNamed, productOfModule } from '../libraries/index.ts';
import { unseenStore } from '../summaries/index.ts';
import { sideEffectsOfCalls } from './reached.ts';
import { paymentKeyOf } from './requests/payment-provider.ts';
import { databaseOf, originsOf } from './statements/client.ts';
import type { Access } from './statements/operation.ts';
import { isPostgrestQuery } from './statements/postgrest.ts';

/** A driver in the manifest says nothing about what `storage.write(…)` writes to. */
function isUnknownStore({ callee, statement }: Access): boolean {
  return callee.library === unseenStore && statement.sql === undefined;
}

export function syntaxOf(program: Program, write: Access): WriteSyntax | undefined {
  const { binding, category, packages, traits } = write.callee.library;
  const key = paymentKeyOf(program, write.ref, write.callee);
  if (key?.isInvoice === true) return 'invoice';
  const field = key?.fields[0];
  if (field === 'idempotencyKey') return 'keyOption';
  // A provider with a field of its own ignores the usual header.
  if (category === 'http') return field === undefined || field === 'Idempotency-Key' ? 'keyHeader' : undefined;
  if (category !== 'database' || isUnknownStore(write)) return undefined;
  const database = databaseOf(program, write) ?? productOfModule(packages[0] ?? '');
  if (database?.name === 'MongoDB') return traits?.hasPrismaSchema === true ? undefined : 'mongodb';
  if (database?.name === 'PostgreSQL') return 'postgres';
  if (database === undefined) return write.statement.sql !== undefined || binding === 'd1' ? 'sql' : undefined;
  const anySql = productNamed('SQL database');
  return database === anySql || anySql?.oneOf?.includes(database.name) === true ? 'sql' : undefined;
}

export function storeSyntaxOf(program: Program, access: Access): StoreSyntax | undefined {
  const { category, packages } = access.callee.library;
  if (access.statement.item !== undefined || category === 'coordination') return 'other';
  if (category === 'cache') return packages.some((name) => /redis|valkey/.test(name)) ? 'redis' : 'other';
  if (isPostgrestQuery(access.callee)) return 'sql';
  if (category !== 'database' || isUnknownStore(access)) return undefined;
  const syntax = syntaxOf(program, access);
  if (syntax === 'sql' || syntax === 'postgres') return 'sql';
  return syntax === 'mongodb' ? syntax : 'other';
}

/** Whether code can run between `SELECT … FOR UPDATE` and the commit. Each request to PostgREST is a transaction of its own. */
export function canHoldRowLock(program: Program, access: Access): boolean {
  const { callee } = access;
  if (storeSyntaxOf(program, access) !== 'sql' || isPostgrestQuery(callee) || callee.library.binding === 'd1') return false;
  const { products, origins } = withoutRowLocks;
  return !products.includes(databaseOf(program, access)?.name ?? '') && !originsOf(access).some((origin) => origins.includes(origin));
}

/** The request to a store around a place, or else in the nearest function around it that has one. A database outranks its cache. */
export function storeAccessAt(program: Program, unit: FileUnit, place: Location): Access | undefined {
  const isAround = ({ span }: Pick<CallEvent, 'span'>): boolean => span[0] <= place.start.offset && place.end.offset <= span[1];
  const { calls, functions } = unit.facts;
  const bodies = functions.filter(isAround).map(({ id }) => calls.filter((call) => call.function === id));
  const [own = [], ...outer] = bodies.reverse();
  for (const group of [own.filter(isAround), own, ...outer]) {
    const refs = group.map((call) => ({ unit, call, frame: undefined }));
    const { effects } = sideEffectsOfCalls(program, refs, limits.updates.wrapperHops);
    const stores = effects.map(({ effect }) => effect).filter((effect) => storeSyntaxOf(program, effect) !== undefined);
    if (stores.length > 0) return stores.find((store) => storeSyntaxOf(program, store) !== 'redis') ?? stores[0];
  }
  return undefined;
}
