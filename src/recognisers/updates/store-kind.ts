/** Groups stores by the safeguards that they offer, which decides the advice. */
import type { StoreKind } from '../../link/program-facts.ts';
import { isPostgrestQuery, type Access } from '../../models/side-effects/index.ts';

export function storeKindOf({ callee, statement }: Access): StoreKind {
  if (statement.item !== undefined) return 'dynamodb';
  if (isPostgrestQuery(callee)) return 'supabase';
  return callee.library.binding ?? (callee.library.category === 'cache' ? 'keys' : 'rows');
}
