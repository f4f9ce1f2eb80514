import type { Driver, Server } from './driver.ts';

const UPDATE = "UPDATE orders SET status = 'refunded' WHERE id = ${id} AND status = 'paid'";
const update = `\`${UPDATE}\``;
const returning = `\`${UPDATE} RETURNING id\``;
const erase = "`DELETE FROM orders WHERE id = ${id} AND status = 'paid'`";
const insert = '`INSERT INTO orders (id) VALUES (${id}) ON CONFLICT DO NOTHING RETURNING id`';
const select = "`SELECT id FROM orders WHERE id = ${id} AND status = 'paid' FOR UPDATE`";
const SET = "{ status: 'refunded' }";
const WHERE = "{ id, status: 'paid' }";
const pg = { pg: '8.23.1' };
const mysql2 = { mysql2: '3.24.6' };

const each = (methods: readonly string[], sql: string): Driver['trials'] =>
  Object.fromEntries(methods.map((method) => [method, `db.${method}(${sql})`]));
const on = (server: Server, packages: Driver['packages']): Pick<Driver, 'server' | 'packages'> => ({
  server,
  packages: { ...packages, ...(server === 'mysql' ? mysql2 : pg) },
});

function knex(server: Server): Driver {
  const rows = `db('orders').where(${WHERE})`;
  return {
    ...on(server, { knex: '3.3.0' }),
    setup: `import knex from 'knex';
      const db = knex({ client: '${server === 'mysql' ? 'mysql2' : 'pg'}', connection: process.env.DB });`,
    trials: {
      update: `${rows}.update(${SET})`,
      column: `${rows}.update('status', 'refunded')`,
      columns: `${rows}.update(${SET}, ['id'])`,
      returning: `${rows}.update(${SET}).returning('id')`,
      delete: `${rows}.del()`,
      deleteColumns: `${rows}.del(['id'])`,
      decrement: `${rows}.decrement('total', 1)`,
      insert: "db('orders').insert({ id }).onConflict('id').ignore()",
      insertReturning: "db('orders').insert({ id }).onConflict('id').ignore().returning('id')",
      raw: `db.raw(${update})`,
    },
  };
}

function drizzle(module: string, base: Pick<Driver, 'server' | 'packages'>): Driver {
  const [core, integer] = base.server === 'mysql' ? ['mysql', 'int'] : ['pg', 'integer'];
  const write = `db.update(orders).set(${SET}).where(and(eq(orders.id, id), eq(orders.status, 'paid')))`;
  return {
    ...base,
    packages: { 'drizzle-orm': '0.45.4', ...base.packages },
    setup: `import { and, eq, sql } from 'drizzle-orm';
      import { drizzle } from 'drizzle-orm/${module}';
      import { ${core}Table, ${integer}, text } from 'drizzle-orm/${core}-core';
      const orders = ${core}Table('orders', { id: ${integer}('id'), status: text('status') });
      const db = drizzle(process.env.DB);`,
    trials: { update: write, execute: `db.execute(sql${update})`, ...(core === 'pg' && { returning: `${write}.returning()` }) },
  };
}

function sequelize(server: Server): Driver {
  return {
    ...on(server, { sequelize: '6.37.8' }),
    setup: `import { Sequelize, DataTypes, QueryTypes } from 'sequelize';
      const db = new Sequelize(process.env.DB, { dialect: '${server}', logging: false });
      const Order = db.define('order', { status: DataTypes.TEXT, total: DataTypes.INTEGER }, { timestamps: false });`,
    trials: {
      update: `Order.update(${SET}, { where: ${WHERE} })`,
      row: `Order.build({ id }, { isNewRecord: false }).update(${SET}, { where: ${WHERE} })`,
      destroy: `Order.destroy({ where: ${WHERE} })`,
      decrement: `Order.decrement('total', { where: ${WHERE} })`,
      query: `db.query(${update})`,
      typeUpdate: `db.query(${update}, { type: QueryTypes.UPDATE })`,
      typeBulk: `db.query(${update}, { type: QueryTypes.BULKUPDATE })`,
      ...(server === 'postgres' && {
        returning: `Order.update(${SET}, { where: ${WHERE}, returning: true })`,
        insert: `db.query(${insert})`,
        typeSelect: `db.query(${returning}, { type: QueryTypes.SELECT })`,
        plain: `db.query(${returning}, { type: QueryTypes.SELECT, plain: true })`,
      }),
    },
  };
}

function typeorm(server: Server): Driver {
  return {
    ...on(server, { typeorm: '0.3.31' }),
    setup: `import { DataSource, EntitySchema } from 'typeorm';
      const columns = { id: { type: Number, primary: true }, status: { type: String }, total: { type: Number } };
      const Order = new EntitySchema({ name: 'orders', columns });
      const db = new DataSource({ type: '${server}', url: process.env.DB, entities: [Order] });
      await db.initialize();
      const orders = db.getRepository(Order);`,
    trials: {
      update: `orders.update(${WHERE}, ${SET})`,
      delete: `orders.delete(${WHERE})`,
      decrement: `orders.decrement(${WHERE}, 'total', 1)`,
      builder: `orders.createQueryBuilder().update().set(${SET}).where(${WHERE}).execute()`,
      query: `db.query(${update})`,
      querySelect: `db.query(${select})`,
      queryDelete: `db.query(${erase})`,
      ...(server === 'postgres' && {
        queryInsert: `db.query(${insert})`,
        insert: "orders.createQueryBuilder().insert().values({ id }).orIgnore().returning('id').execute()",
      }),
    },
  };
}

const kyselyWhere = ".where('id', '=', id).where('status', '=', 'paid')";
const kyselyWrites = {
  updateTable: `db.updateTable('orders').set(${SET})${kyselyWhere}`,
  deleteFrom: `db.deleteFrom('orders')${kyselyWhere}`,
  insertInto: "db.insertInto('orders').values({ id }).onConflict((conflict) => conflict.doNothing())",
  returning: `db.updateTable('orders').set(${SET})${kyselyWhere}.returning('id')`,
};
const kyselyTrials = Object.entries(kyselyWrites).flatMap(([name, write]) =>
  ['execute', 'executeTakeFirst', 'executeTakeFirstOrThrow'].map((method) => [`${name}.${method}`, `${write}.${method}()`] as const),
);
const postgresJs = { server: 'postgres', packages: { postgres: '3.4.9' } } as const;
const patch = `Order.query().patch(${SET}).where(${WHERE})`;

export const sqlDrivers: Readonly<Record<string, Driver>> = {
  pg: {
    ...on('postgres', {}),
    setup: "import pg from 'pg'; const db = new pg.Pool({ connectionString: process.env.DB });",
    trials: { update: `db.query(${update})`, returning: `db.query(${returning})`, insert: `db.query(${insert})` },
  },
  postgres: {
    ...postgresJs,
    setup: "import postgres from 'postgres'; const sql = postgres(process.env.DB);",
    trials: { update: `sql${update}`, unsafe: `sql.unsafe(${returning})` },
  },
  'pg-promise': {
    ...on('postgres', { 'pg-promise': '12.7.1' }),
    setup: "import pgPromise from 'pg-promise'; const db = pgPromise()(process.env.DB);",
    trials: each(['query', 'any', 'manyOrNone', 'many', 'one', 'oneOrNone', 'none', 'result'], returning),
  },
  slonik: {
    ...on('postgres', { slonik: '47.3.2', zod: '3.25.76' }),
    setup: "import { createPool, sql } from 'slonik'; const db = await createPool(process.env.DB);",
    trials: each(
      ['query', 'any', 'anyFirst', 'many', 'manyFirst', 'one', 'oneFirst', 'maybeOne', 'maybeOneFirst'],
      `sql.unsafe${returning}`,
    ),
  },
  mysql2: {
    ...on('mysql', {}),
    setup: "import mysql from 'mysql2/promise'; const db = mysql.createPool(process.env.DB);",
    trials: { ...each(['query', 'execute'], update), select: `db.query(${select})` },
  },
  mariadb: {
    server: 'mysql',
    packages: { mariadb: '3.5.5' },
    setup: "import { createConnection } from 'mariadb'; const db = await createConnection(process.env.DB.replace('mysql', 'mariadb'));",
    trials: each(['query', 'execute'], update),
  },
  knex: knex('postgres'),
  'knex-mysql': knex('mysql'),
  objection: {
    ...on('postgres', { objection: '3.1.5', knex: '3.3.0' }),
    setup: `import { Model } from 'objection'; ${knex('postgres').setup}
      class Order extends Model { static tableName = 'orders'; }
      Model.knex(db);`,
    trials: {
      patch,
      delete: `Order.query().delete().where(${WHERE})`,
      returning: `${patch}.returning('id')`,
      first: `${patch}.returning('id').first()`,
      byId: `Order.query().findById(id).patch(${SET}).where(${WHERE}).returning('id')`,
      fetch: `Order.query().patchAndFetchById(id, ${SET}).where(${WHERE})`,
      throwIfNotFound: `${patch}.throwIfNotFound()`,
    },
  },
  kysely: {
    ...on('postgres', { kysely: '0.28.18' }),
    setup: `import pg from 'pg';
      import { Kysely, PostgresDialect, sql } from 'kysely';
      const db = new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool({ connectionString: process.env.DB }) }) });`,
    trials: { ...Object.fromEntries(kyselyTrials), raw: `sql${update}.execute(db)` },
  },
  drizzle: drizzle('node-postgres', on('postgres', {})),
  'drizzle-postgres-js': drizzle('postgres-js', postgresJs),
  'drizzle-mysql': drizzle('mysql2', on('mysql', {})),
  sequelize: sequelize('postgres'),
  'sequelize-mysql': sequelize('mysql'),
  typeorm: typeorm('postgres'),
  'typeorm-mysql': typeorm('mysql'),
};
