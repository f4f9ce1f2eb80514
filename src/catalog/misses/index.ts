/** What a conditional write gives when it matches nothing. A call that no fact covers has an unknown result. */
import { drizzle, knex, kysely, objection } from './builders.ts';
import { mongodb, mongoose } from './documents.ts';
import { d1, mariadb, mssql, mysql2, pg, pgPromise, planetscale, postgres, slonik } from './drivers.ts';
import { mikroOrm, prisma, sequelize, typeorm } from './orms.ts';
import { proven, type MissFact } from './shape.ts';

export { postgrestMisses } from './postgrest.ts';
export { rejectedMisses } from './rejections.ts';
export { countMembers, probedMembers, rowMembers, type MissFact, type MissShape } from './shape.ts';

/** The server's replies, which hold for every client of a cache. */
export const cacheMisses: readonly MissFact[] = [
  { methods: [/^set$/], gives: null, evidence: proven('ioredis#set') },
  { methods: [/^(?:h?setnx|sadd)$/i], gives: 0, evidence: proven('ioredis#setnx', 'ioredis#hsetnx', 'ioredis#sadd') },
];

/** By library id. */
export const missFacts: Readonly<Record<string, readonly MissFact[]>> = {
  'cloudflare-d1': d1,
  'drizzle-orm': drizzle,
  knex,
  kysely,
  mariadb,
  'mikro-orm': mikroOrm,
  mongodb,
  'mongodb-4': mongodb,
  mongoose,
  'mongoose-6': mongoose,
  mssql,
  mysql2,
  'nestjs-mongoose': mongoose,
  'nestjs-sequelize': sequelize,
  'nestjs-typeorm': typeorm,
  objection,
  pg,
  'pg-promise': pgPromise,
  'planetscale-database': planetscale,
  postgres,
  prisma,
  sequelize,
  slonik,
  typegoose: mongoose,
  typeorm,
};
