/** Queries through PostgREST, such as Supabase's `from('orders').update(…).eq('id', id)`. */
import type { OperationCallee } from '../../values/callee.ts';
import { constant, EMPTY, objectOf, REJECTED, type MissValue } from './miss-values.ts';

export function isPostgrestQuery({ library, on }: OperationCallee): boolean {
  return library.postgrest !== undefined && library.postgrest === on?.kind;
}

/** The response to a write that misses, given the methods of its chain. Matching no row is an error only under `single()`. */
export function postgrestMiss(methods: readonly string[], failsOnDuplicate: boolean): MissValue {
  if (failsOnDuplicate || methods.includes('single')) {
    const code = constant(failsOnDuplicate ? '23505' : 'PGRST116');
    return methods.includes('throwOnError') ? REJECTED : objectOf({ data: constant(null), error: objectOf({ code }) });
  }
  const returnsList = methods.includes('select') && !methods.includes('maybeSingle');
  return objectOf({ data: returnsList ? EMPTY : constant(null), error: constant(null), count: constant(0) });
}
