/** MongoDB's driver is reported only before 4.13, so these use old versions. */
import { form, readWrite, work, type Form, type Forms } from '../form.ts';

const operations = readWrite(
  "return await items.findOne({ _id: 'seed' }, { projection: { id: { $literal: id } } });",
  'await items.updateOne({ _id: id }, { $inc: { n: 1 } }, { upsert: true }); return id;',
);

function driver(create: string, calls: string): Form {
  return form(
    'mongodb',
    ['mongodb'],
    ["import { MongoClient } from 'mongodb';", `const client = ${create};`, "const items = client.db('lab').collection('items');", calls],
  );
}

function mongoose(connect: string): Form {
  return form(
    'mongodb',
    ['mongoose'],
    [
      "import mongoose, { Mongoose } from 'mongoose';",
      `const db = await ${connect};`,
      "const Item = db.model('Item', new mongoose.Schema({ _id: String, n: Number }));",
      readWrite(
        'return await Item.aggregate([{ $limit: 1 }, { $project: { id: { $literal: id } } }]);',
        'await Item.updateOne({ _id: id }, { $inc: { n: 1 } }, { upsert: true }); return id;',
      ),
    ],
  );
}

export const mongodbForms: Forms = {
  mongodb: driver('new MongoClient(url)', operations),
  'mongodb-watch': driver(
    'new MongoClient(url, { /*OPT*/ })',
    work(`const changes = items.watch([{ $match: { 'documentKey._id': id } }]);
    const [change] = await Promise.all([changes.next(), sleep(3 * T).then(() => items.insertOne({ _id: id }))]); return change;`),
  ),
  mongoose: mongoose('mongoose.createConnection(url).asPromise()'),
};

export const otherMongodbForms: Forms = {
  'mongodb: connect': driver('await MongoClient.connect(url)', operations),
  'mongoose: connect': mongoose('new Mongoose().connect(url)'),
  'mongoose: openUri': mongoose('new Mongoose().connection.openUri(url)'),
};
