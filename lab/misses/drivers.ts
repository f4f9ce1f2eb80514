import type { Driver } from './driver.ts';
import { ormDrivers } from './orm-drivers.ts';
import { sqlDrivers } from './sql-drivers.ts';

const FILTER = "{ _id: id, status: 'paid' }";
const CLAIM = `${FILTER}, { $set: { status: 'refunded' } }`;
const documentTrials = {
  updateOne: `orders.updateOne(${CLAIM})`,
  updateMany: `orders.updateMany(${CLAIM})`,
  replaceOne: `orders.replaceOne(${FILTER}, { status: 'refunded' })`,
  deleteOne: `orders.deleteOne(${FILTER})`,
  findOneAndUpdate: `orders.findOneAndUpdate(${CLAIM})`,
  findOneAndDelete: `orders.findOneAndDelete(${FILTER})`,
  metadata: `orders.findOneAndUpdate(${CLAIM}, { includeResultMetadata: true })`,
  noMetadata: `orders.findOneAndUpdate(${CLAIM}, { includeResultMetadata: false })`,
};

const mongodb = (version: string): Driver => ({
  server: 'mongodb',
  packages: { mongodb: version },
  isolated: true,
  setup: "import { MongoClient } from 'mongodb'; const orders = new MongoClient(process.env.DB).db().collection('orders');",
  trials: documentTrials,
});

const mongoose = (version: string): Driver => ({
  server: 'mongodb',
  packages: { mongoose: version },
  isolated: true,
  setup: `import mongoose from 'mongoose';
    await mongoose.connect(process.env.DB);
    const orders = mongoose.model('Order', new mongoose.Schema({ _id: Number, status: String }, { optimisticConcurrency: true }));`,
  trials: {
    ...documentTrials,
    orFail: `orders.updateOne(${CLAIM}).orFail()`,
    save: "Object.assign(orders.hydrate({ _id: id, status: 'paid', __v: 7 }), { status: 'refunded' }).save()",
  },
});

export const drivers: Readonly<Record<string, Driver>> = {
  ...sqlDrivers,
  ...ormDrivers,
  mongodb: mongodb('6.22.0'),
  'mongodb-5': mongodb('5.9.2'),
  mongoose: mongoose('8.24.15'),
  ioredis: {
    server: 'redis',
    packages: { ioredis: '5.8.2' },
    setup: "import Redis from 'ioredis'; const db = new Redis(process.env.DB);",
    trials: {
      set: "db.set('key', id, 'NX')",
      setnx: "db.setnx('key', id)",
      hsetnx: "db.hsetnx('hash', id, 1)",
      sadd: "db.sadd('set', id)",
    },
  },
};
