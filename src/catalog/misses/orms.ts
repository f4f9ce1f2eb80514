/** What ORMs give for a write that matches nothing. */
import { MYSQL_HEADER, PG_RESULT, WRITES } from './drivers.ts';
import type { MissFact } from '../schema.ts';
import { proven } from './shape.ts';

const QUERY = ['^query$'];
const PLAIN = [1, 'plain', '^true$'] as const;

export const sequelize: readonly MissFact[] = [
  { on: 'row', methods: ['^update$'], gives: {}, evidence: proven('sequelize#row') },
  { on: 'row', gives: 'unknown', evidence: [] },
  { methods: ['^update$'], options: [[1, 'returning', '^true$']], database: 'MySQL', gives: 'unknown', evidence: [] },
  { methods: ['^update$'], options: [PLAIN], gives: 'unknown', evidence: [] },
  { methods: ['^update$'], options: [[1, 'returning', '^true$']], gives: [0, []], evidence: proven('sequelize#returning') },
  { methods: ['^update$'], gives: [0], evidence: proven('sequelize#update', 'sequelize-mysql#update') },
  { methods: ['^destroy$'], gives: 0, evidence: proven('sequelize#destroy', 'sequelize-mysql#destroy') },
  { methods: ['^(?:in|de)crement$'], gives: [['unknown', 0]], evidence: proven('sequelize#decrement', 'sequelize-mysql#decrement') },
  { methods: QUERY, options: [[1, 'type', '^SELECT$'], PLAIN], gives: null, evidence: proven('sequelize#plain') },
  { methods: QUERY, options: [PLAIN], gives: 'unknown', evidence: [] },
  { methods: QUERY, options: [[1, 'type', '^SELECT$']], gives: [], evidence: proven('sequelize#typeSelect') },
  { methods: QUERY, options: [[1, 'type', '^UPDATE$']], database: 'PostgreSQL', gives: [[], 0], evidence: proven('sequelize#typeUpdate') },
  { methods: QUERY, options: [[1, 'type', '^UPDATE$']], gives: ['unknown', 0], evidence: proven('sequelize-mysql#typeUpdate') },
  { methods: QUERY, options: [[1, 'type', '^BULKUPDATE$']], gives: 0, evidence: proven('sequelize#typeBulk', 'sequelize-mysql#typeBulk') },
  { methods: QUERY, options: [[1, 'type', '.']], gives: 'unknown', evidence: [] },
  { methods: QUERY, options: [[1, 'model', '.']], gives: 'unknown', evidence: [] },
  { sql: ['insert'], database: 'PostgreSQL', gives: [[], 0], evidence: proven('sequelize#insert') },
  { methods: QUERY, database: 'PostgreSQL', gives: [[], PG_RESULT], evidence: proven('sequelize#query') },
  { sql: ['update'], database: 'MySQL', gives: [MYSQL_HEADER, MYSQL_HEADER], evidence: proven('sequelize-mysql#query') },
];

export const typeorm: readonly MissFact[] = [
  // A query runner can be asked for a structured result.
  { methods: QUERY, arguments: 3, gives: 'unknown', evidence: [] },
  { sql: ['select'], gives: [], evidence: proven('typeorm#querySelect', 'typeorm-mysql#querySelect') },
  { sql: ['update', 'delete'], database: 'PostgreSQL', gives: [[], 0], evidence: proven('typeorm#query', 'typeorm#queryDelete') },
  { sql: ['insert'], database: 'PostgreSQL', gives: [], evidence: proven('typeorm#queryInsert') },
  { sql: WRITES, database: 'MySQL', gives: MYSQL_HEADER, evidence: proven('typeorm-mysql#query', 'typeorm-mysql#queryDelete') },
  { methods: ['^insert$', '^returning$'], gives: { raw: [] }, evidence: proven('typeorm#insert') },
  {
    methods: ['^(?:update|delete|increment|decrement)$'],
    gives: { affected: 0, raw: [] },
    evidence: proven('typeorm#update', 'typeorm#delete', 'typeorm#decrement', 'typeorm#builder', 'typeorm-mysql#update'),
  },
];

const prismaTypes = [{ kind: 'types', version: '7.10.0', says: 'the result of each operation in runtime/client.d.ts' }] as const;
const rawQueries = [{ kind: 'documented', address: 'https://prisma.io/docs/orm/prisma-client/using-raw-sql/raw-queries' }] as const;

export const prisma: readonly MissFact[] = [
  {
    methods: ['^(?:update|delete)$'],
    gives: 'rejects',
    evidence: [...prismaTypes, { kind: 'source', version: '7.10.0', file: 'runtime/client.js', says: 'MISSING_RECORD is the error P2025' }],
  },
  { methods: ['^(?:create|update|delete)Many$'], gives: { count: 0 }, evidence: prismaTypes },
  { methods: ['ManyAndReturn$'], gives: [], evidence: prismaTypes },
  { methods: ['^\\$executeRaw'], gives: 0, evidence: rawQueries },
  { methods: ['^\\$queryRaw'], gives: [], evidence: rawQueries },
];

export const mikroOrm: readonly MissFact[] = [
  {
    methods: ['^native(?:Update|Delete)$'],
    gives: 0,
    evidence: [
      { kind: 'types', version: '6.6.16', says: 'both resolve to a number' },
      ...proven('mikro-orm-7#nativeUpdate', 'mikro-orm-7#nativeDelete'),
    ],
  },
];

export const prisma8: readonly MissFact[] = [
  { methods: ['^(?:update|delete)First$'], gives: null, evidence: proven('prisma-8#updateFirst', 'prisma-8#deleteFirst') },
  {
    methods: ['^(?:create|update|delete)All$'],
    gives: [],
    evidence: proven('prisma-8#createAll', 'prisma-8#updateAll', 'prisma-8#deleteAll'),
  },
  { methods: ['AndCount$'], gives: 0, evidence: proven('prisma-8#createAndCount', 'prisma-8#updateAndCount', 'prisma-8#deleteAndCount') },
  {
    methods: ['^(?:update|delete)$'],
    gives: null,
    evidence: [{ kind: 'types', version: '8.0.0-rc.13', says: 'both resolve to a row or null' }],
  },
  { methods: ['^execute$'], gives: { affectedRows: 0 }, evidence: proven('prisma-8#execute') },
  { methods: QUERY, gives: [], evidence: proven('prisma-8#query') },
];
