/** The ORMs that need a newer Node than the project. */
import prisma8 from '../proofs/prisma-8.ts';
import type { Driver } from './driver.ts';

const SET = "{ status: 'refunded' }";
const WHERE = "{ id, status: 'paid' }";
const orders = `db.orm.public.Order.where(${WHERE})`;
const duplicate = "[{ id, status: 'paid' }], { onConflict: 'skip' }";
const UPDATE = "UPDATE orders SET status = 'refunded' WHERE id = ${id} AND status = 'paid'";

export const ormDrivers: Readonly<Record<string, Driver>> = {
  'prisma-8': {
    server: 'postgres',
    packages: { '@prisma/orm-postgres': '8.0.1', ...prisma8.peers },
    node: prisma8.node ?? '*',
    isolated: true,
    setup: `import { defineContract, postgres15, postgresDriver } from '@prisma/orm-postgres/contract-builder';
      import postgres from '@prisma/orm-postgres/runtime';
      const contract = defineContract({ requiredCapabilities: [...postgres15, ...postgresDriver] }, ({ field, model, type }) => {
        const fields = { id: field.column(type.Int()).id(), status: field.column(type.String()) };
        return { models: { Order: model('Order', { fields }).sql({ table: 'orders' }) } };
      });
      const db = postgres({ contract, url: process.env.DB });`,
    trials: {
      ...Object.fromEntries(
        ['First', 'All', 'AndCount'].flatMap((form) => [
          [`update${form}`, `${orders}.update${form}(${SET})`],
          [`delete${form}`, `${orders}.delete${form}()`],
        ]),
      ),
      createAll: `db.orm.public.Order.createAll(${duplicate})`,
      createAndCount: `db.orm.public.Order.createAndCount(${duplicate})`,
      execute: `db.execute(db.raw.sql\`${UPDATE}\`.affectedCount().build())`,
      query: `db.query(db.raw.sql\`${UPDATE} RETURNING id\`.returnsRow({ id: 'pg/int4@1' }).build())`,
    },
  },
  'mikro-orm-7': {
    server: 'postgres',
    packages: { '@mikro-orm/postgresql': '7.2.16', '@mikro-orm/core': '7.2.16' },
    node: '>=22.17.0',
    isolated: true,
    setup: `import { EntitySchema, MikroORM } from '@mikro-orm/postgresql';
      const properties = { id: { type: 'number', primary: true }, status: { type: 'string' } };
      const Order = new EntitySchema({ name: 'Order', tableName: 'orders', properties });
      const em = (await MikroORM.init({ clientUrl: process.env.DB, entities: [Order] })).em.fork();`,
    trials: { nativeUpdate: `em.nativeUpdate(Order, ${WHERE}, ${SET})`, nativeDelete: `em.nativeDelete(Order, ${WHERE})` },
  },
};
