/** Queries through PostgREST, such as Supabase's `from('orders').update(…).eq('id', id)`. */
import { methodOf } from '../../ir/chain.ts';
import type { CallRef } from '../../values/abstract.ts';
import { argument } from '../../values/arguments.ts';
import type { OperationCallee } from '../../values/callee.ts';
import { sqlText } from '../../values/effect.ts';
import type { Program } from '../../values/program.ts';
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

/** The tests in `.or('status.eq.paid,status.is.null')`. Empty for any other call. */
export function alternativeFilters(program: Program, ref: CallRef): readonly { readonly name: string; readonly operator: string }[] {
  const filter = methodOf(ref.unit, ref.call) === 'or' ? argument(program, ref, 0) : undefined;
  const text = (filter && sqlText(filter)) ?? '';
  return [...text.matchAll(/(?:^|[,(])\s*(\w+)\.(\w+)\./g)].map(([, name = '', operator = '']) => ({ name, operator }));
}

/** `add_credits` in `rpc('add_credits', { … })`. */
export function databaseFunctionOf(program: Program, { ref, callee }: { ref: CallRef; callee: OperationCallee }): string | undefined {
  const name = callee.library.postgrest !== undefined && callee.name === 'rpc' ? argument(program, ref, 0) : undefined;
  return name && sqlText(name);
}
