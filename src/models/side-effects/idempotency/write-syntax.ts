/** Which syntax can guard a write against a repeat or a late writer. */
import type { WriteSyntax } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { paymentKeyOf } from '../requests/payment-provider.ts';
import { databaseOf } from '../statements/client.ts';
import type { Access } from '../statements/operation.ts';

export function syntaxOf(program: Program, write: Access): WriteSyntax | undefined {
  const { category, traits } = write.callee.library;
  const [field] = paymentKeyOf(program, write.ref, write.callee)?.fields ?? [];
  if (field === 'idempotencyKey') return 'keyOption';
  // A provider with a field of its own ignores the usual header.
  if (category === 'http') return field === undefined || field === 'Idempotency-Key' ? 'keyHeader' : undefined;
  if (category !== 'database') return undefined;
  const database = databaseOf(program, write);
  if (database?.name === 'MongoDB') return traits?.hasPrismaSchema === true ? undefined : 'mongodb';
  if (database?.name === 'PostgreSQL') return 'postgres';
  return database === undefined || database.name.includes('SQL') ? 'sql' : undefined;
}
