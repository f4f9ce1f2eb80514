import { describe, expect, it } from 'vitest';
import { keysOfMigrations, type UniqueKey } from '../../../src/link/sql/migrations.ts';
import { keysOfPrismaSchema } from '../../../src/link/sql/prisma-schema.ts';

const print = (keys: readonly UniqueKey[]) =>
  keys
    .filter(({ isLoose }) => !isLoose)
    .map(({ table, columns }) => `${table}(${columns.join()})`)
    .join(' ');

describe('unique keys', () => {
  it.each([
    ['CREATE TABLE `t`(a int, b int, UNIQUE KEY `k` (`a`,`b`)) ENGINE=InnoDB', 't(a,b)'],
    ['ALTER TABLE ONLY public.t ADD CONSTRAINT k PRIMARY KEY (a, b)', 't(a,b)'],
    ['CREATE UNIQUE INDEX CONCURRENTLY k ON t USING btree (a DESC)', 't(a)'],
    ['CREATE UNIQUE INDEX k ON t (a) WHERE active', ''],
    ['CREATE INDEX k ON t (a); /* CREATE UNIQUE INDEX k ON t (a); */', ''],
    ["CREATE TABLE t (a text DEFAULT 'unique', unique_name text)", ''],
    ['CREATE UNIQUE INDEX k ON t (a); ALTER INDEX k RENAME TO m; DROP INDEX IF EXISTS m', ''],
    ['CREATE TABLE t (a int UNIQUE); ALTER TABLE t RENAME TO u; ALTER TABLE u RENAME COLUMN a TO b', 'u(b)'],
    ['CREATE TABLE t (a int PRIMARY KEY); ALTER TABLE t DROP PRIMARY KEY', ''],
    ['CREATE TABLE t (a int UNIQUE);\r\n-- migrate:down\r\nDROP TABLE t;', 't(a)'],
  ])('of %s', (migration, expected) => {
    expect(print(keysOfMigrations([migration]))).toBe(expected);
  });

  it('of a Prisma model, under both of its names', () => {
    const schema =
      'model Seat {\n  model String\n  row Int @map("line") // @unique\n  @@unique([model, row(sort: Desc)])\n  @@map("seats")\n}';
    expect(print(keysOfPrismaSchema(schema))).toBe('seat(model,row) seats(model,line)');
  });
});
