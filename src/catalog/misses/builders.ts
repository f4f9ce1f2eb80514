/** What query builders give for a write that matches nothing. */
import { MYSQL_PAIR, PG_RESULT, POSTGRES_JS_RESULT, WRITES } from './drivers.ts';
import type { MissFact, MissShape } from '../schema.ts';
import { proven } from './shape.ts';

const RETURNING = '^returning';
const KNEX_CHANGE = '^(?:update|del|delete|increment|decrement)$';

export const knex: readonly MissFact[] = [
  { methods: ['^raw$'], database: 'PostgreSQL', gives: PG_RESULT, evidence: proven('knex#raw') },
  { methods: ['^raw$'], database: 'MySQL', sql: WRITES, gives: MYSQL_PAIR, evidence: proven('knex-mysql#raw') },
  // MySQL has no RETURNING.
  { methods: [KNEX_CHANGE], database: 'MySQL', gives: 0, evidence: proven('knex-mysql#update', 'knex-mysql#returning') },
  { methods: ['^insert$'], database: 'MySQL', gives: [0], evidence: proven('knex-mysql#insert', 'knex-mysql#insertReturning') },
  { methods: [RETURNING], gives: [], evidence: proven('knex#returning', 'knex#insertReturning') },
  { methods: ['^(?:update|insert)$'], columnsAt: 1, gives: [], evidence: proven('knex#columns') },
  { methods: ['^del(?:ete)?$'], columnsAt: 0, gives: [], evidence: proven('knex#deleteColumns') },
  { methods: [KNEX_CHANGE], gives: 0, evidence: proven('knex#update', 'knex#column', 'knex#delete', 'knex#decrement') },
  { methods: ['^insert$'], database: 'PostgreSQL', gives: PG_RESULT, evidence: proven('knex#insert') },
];

export const objection: readonly MissFact[] = [
  { methods: ['^throwIfNotFound$'], gives: 'rejects', evidence: proven('objection#throwIfNotFound') },
  { methods: ['^(?:patch|update)AndFetchById$'], gives: 'undefined', evidence: proven('objection#fetch') },
  { methods: [RETURNING, '^(?:first|findById)$'], gives: 'undefined', evidence: proven('objection#first', 'objection#byId') },
  { methods: [RETURNING, '^(?:\\$|insert|findOne|deleteById)'], gives: 'unknown', evidence: [] },
  { methods: [RETURNING], gives: [], evidence: proven('objection#returning') },
  { methods: ['^(?:patch|update|del|delete|increment|decrement)$'], gives: 0, evidence: proven('objection#patch', 'objection#delete') },
];

function kyselyCounts(start: string, gives: MissShape): readonly MissFact[] {
  const verb = `^${start}$`;
  const trial = `kysely#${start}.execute`;
  return [
    { methods: [verb, '^executeTakeFirst'], gives, evidence: proven(`${trial}TakeFirst`, `${trial}TakeFirstOrThrow`) },
    { methods: [verb], gives: [gives], evidence: proven(trial) },
  ];
}

export const kysely: readonly MissFact[] = [
  { on: 'raw', gives: { numAffectedRows: '0n', numChangedRows: 'unknown', rows: [] }, evidence: proven('kysely#raw') },
  { methods: [RETURNING, 'OrThrow$'], gives: 'rejects', evidence: proven('kysely#returning.executeTakeFirstOrThrow') },
  { methods: [RETURNING, 'TakeFirst$'], gives: 'undefined', evidence: proven('kysely#returning.executeTakeFirst') },
  { methods: [RETURNING], gives: [], evidence: proven('kysely#returning.execute') },
  // These may ask for rows too.
  { methods: ['^(?:\\$if|\\$call|output)'], gives: 'unknown', evidence: [] },
  ...kyselyCounts('updateTable', { numUpdatedRows: '0n', numChangedRows: 'unknown' }),
  ...kyselyCounts('deleteFrom', { numDeletedRows: '0n' }),
  ...kyselyCounts('insertInto', { numInsertedOrUpdatedRows: '0n' }),
];

/** Without `returning`, it passes on the driver's result. */
export const drizzle: readonly MissFact[] = [
  { methods: ['^get$'], gives: 'unknown', evidence: [] },
  { methods: [RETURNING], gives: [], evidence: proven('drizzle#returning', 'drizzle-postgres-js#returning') },
  { origin: '/node-postgres$', gives: PG_RESULT, evidence: proven('drizzle#update', 'drizzle#execute') },
  { origin: '/postgres-js$', gives: POSTGRES_JS_RESULT, evidence: proven('drizzle-postgres-js#update', 'drizzle-postgres-js#execute') },
  { sql: ['select'], gives: 'unknown', evidence: [] },
  { origin: '/mysql2$', gives: MYSQL_PAIR, evidence: proven('drizzle-mysql#update', 'drizzle-mysql#execute') },
];
