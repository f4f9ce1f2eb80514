/** Queries through PostgREST, such as Supabase's `from('orders').update(…).eq('id', id)`. */
import { argument, sqlText, type CallRef, type OperationCallee, type Program } from '../../../link/values/index.ts';

export function isPostgrestQuery({ library, on }: OperationCallee): boolean {
  return library.postgrest !== undefined && library.postgrest === on?.kind;
}

/** The tests in `.or('status.eq.paid,status.is.null')`. Empty for any other call. */
export function alternativeFilters(program: Program, ref: CallRef): readonly { readonly name: string; readonly operator: string }[] {
  const filter = ref.unit.methodName(ref.call) === 'or' ? argument(program, ref, 0) : undefined;
  const text = (filter && sqlText(filter)) ?? '';
  return [...text.matchAll(/(?:^|[,(])\s*(\w+)\.(\w+)\./g)].map(([, name = '', operator = '']) => ({ name, operator }));
}

/** `add_credits` in `rpc('add_credits', { … })`. */
export function databaseFunctionOf(program: Program, { ref, callee }: { ref: CallRef; callee: OperationCallee }): string | undefined {
  const name = callee.library.postgrest !== undefined && callee.name === 'rpc' ? argument(program, ref, 0) : undefined;
  return name && sqlText(name);
}
