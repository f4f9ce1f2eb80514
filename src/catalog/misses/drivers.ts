/** What SQL drivers give for a write that matches nothing. */
import type { Evidence } from '../schema.ts';
import type { MissFact } from '../schema.ts';
import { proven } from './shape.ts';

export const WRITES = ['update', 'delete', 'insert'];
export const PG_RESULT = { rowCount: 0, rows: [] };
export const POSTGRES_JS_RESULT = { length: 0, count: 0 };
export const MYSQL_HEADER = { affectedRows: 0, changedRows: 0 };
export const MYSQL_PAIR = [MYSQL_HEADER, 'undefined'];

export const pg: readonly MissFact[] = [{ gives: PG_RESULT, evidence: proven('pg#update', 'pg#returning', 'pg#insert') }];

export const postgres: readonly MissFact[] = [{ gives: POSTGRES_JS_RESULT, evidence: proven('postgres#update', 'postgres#unsafe') }];

export const pgPromise: readonly MissFact[] = [
  { methods: ['^(?:one|many)$'], gives: 'rejects', evidence: proven('pg-promise#one', 'pg-promise#many') },
  { methods: ['^(?:oneOrNone|none)$'], gives: null, mapper: 2, evidence: proven('pg-promise#oneOrNone', 'pg-promise#none') },
  { methods: ['^result$'], gives: PG_RESULT, mapper: 2, evidence: proven('pg-promise#result') },
  // The third argument of `query` says how many rows to expect.
  { arguments: 3, gives: 'unknown', evidence: [] },
  { methods: ['^(?:query|any|manyOrNone)$'], gives: [], evidence: proven('pg-promise#query', 'pg-promise#any', 'pg-promise#manyOrNone') },
];

export const slonik: readonly MissFact[] = [
  { methods: ['^(?:one|many)'], gives: 'rejects', evidence: proven('slonik#one', 'slonik#oneFirst', 'slonik#many', 'slonik#manyFirst') },
  { methods: ['^maybeOne'], gives: null, evidence: proven('slonik#maybeOne', 'slonik#maybeOneFirst') },
  { methods: ['^any'], gives: [], evidence: proven('slonik#any', 'slonik#anyFirst') },
  { methods: ['^query$'], gives: PG_RESULT, evidence: proven('slonik#query') },
];

/** Only the promise API gives a pair. */
export const mysql2: readonly MissFact[] = [
  { origin: '^(?:mysql2/)?promise$', sql: WRITES, gives: MYSQL_PAIR, evidence: proven('mysql2#query', 'mysql2#execute') },
  { origin: '^(?:mysql2/)?promise$', sql: ['select'], gives: [[], 'unknown'], evidence: proven('mysql2#select') },
];

export const mariadb: readonly MissFact[] = [
  { sql: ['update'], gives: { affectedRows: 0 }, evidence: proven('mariadb#query', 'mariadb#execute') },
];

export const mssql: readonly MissFact[] = [
  {
    gives: { rowsAffected: [0], recordset: 'unknown' },
    evidence: [
      { kind: 'source', version: '12.7.14', file: 'lib/base/request.js', says: 'a request resolves to recordset and rowsAffected' },
    ],
  },
];

export const planetscale: readonly MissFact[] = [
  { gives: { rowsAffected: 0, rows: [] }, evidence: [{ kind: 'types', version: '1.20.2', says: 'ExecutedQuery' }] },
];

const neonTypes: readonly Evidence[] = [{ kind: 'types', version: '1.2.2', says: 'NeonQueryFunction and QueryResult' }];

export const neon: readonly MissFact[] = [
  { on: 'sql', methods: ['^query$'], options: [[2, 'fullResults', '^true$']], gives: 'unknown', evidence: [] },
  { on: 'sql', gives: [], evidence: neonTypes },
  { on: 'configuredSql', gives: 'unknown', evidence: [] },
  { gives: PG_RESULT, evidence: neonTypes },
];

export const vercelPostgres: readonly MissFact[] = [
  {
    gives: PG_RESULT,
    evidence: [
      { kind: 'source', version: '0.10.0', file: 'dist/chunk-7IR77QAQ.js', says: 'sql asks Neon for fullResults, or calls query' },
    ],
  },
];

export const libsql: readonly MissFact[] = [
  { methods: ['^execute$'], gives: { rowsAffected: 0, rows: [] }, evidence: [{ kind: 'types', version: '0.18.0', says: 'ResultSet' }] },
];

const d1Types: readonly Evidence[] = [{ kind: 'types', version: '5.20261223.1', says: 'D1PreparedStatement and D1Result' }];
const D1_RESULT = { gives: { success: true, meta: { changes: 0 }, results: [] }, evidence: d1Types };

export const d1: readonly MissFact[] = [
  { methods: ['^first$'], gives: null, evidence: d1Types },
  { methods: ['^(?:run|all)$'], ...D1_RESULT },
];
