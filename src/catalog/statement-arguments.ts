/** What the arguments of an ORM's methods mean. Source of the positions: lib/model.js of Mongoose 8.24.15 and Sequelize 6.37.8. */

export interface ArgumentFacts {
  /** The entity's class or name may come before the other arguments. */
  readonly entityFirst?: true;
  /** These reads take a bare filter, without `where`. */
  readonly filterFirst?: readonly string[];
  /** These methods take an id. Of an object in its place, they use only `field`. */
  readonly byId?: { readonly methods: readonly string[]; readonly field: string };
  /** By method: the only argument that is read as options. */
  readonly options?: Readonly<Record<string, number>>;
  /** The method that makes the next `save()` test and raise the version. */
  readonly requestsVersionCheck?: string;
}

const finders = ['find', 'findOne', 'findOneOrFail', 'findAndCount', 'count', 'countDocuments', 'exists'];
const findersBy = ['findBy', 'findOneBy', 'findOneByOrFail', 'findAndCountBy', 'countBy', 'existsBy'];

/** By library, then by the kind of the receiver. */
export const statementArguments: Readonly<Record<string, Readonly<Record<string, ArgumentFacts>>>> = {
  'mikro-orm': { em: { entityFirst: true, filterFirst: finders }, repository: { filterFirst: finders } },
  typeorm: { manager: { entityFirst: true, filterFirst: findersBy }, repository: { filterFirst: findersBy } },
  mongodb: { collection: { filterFirst: finders } },
  mongoose: {
    model: {
      filterFirst: finders,
      byId: { methods: ['findById', 'findByIdAndUpdate', 'findByIdAndDelete'], field: '_id' },
      options: {
        find: 2,
        findOne: 2,
        findById: 2,
        findOneAndUpdate: 2,
        findByIdAndUpdate: 2,
        findOneAndReplace: 2,
        updateOne: 2,
        updateMany: 2,
        update: 2,
        replaceOne: 2,
        findOneAndDelete: 1,
        findByIdAndDelete: 1,
        deleteOne: 1,
        deleteMany: 1,
        countDocuments: 1,
        exists: 1,
      },
    },
    document: { requestsVersionCheck: 'increment' },
  },
  sequelize: {
    model: {
      options: {
        findOne: 0,
        findAll: 0,
        findAndCountAll: 0,
        findOrCreate: 0,
        count: 0,
        destroy: 0,
        findByPk: 1,
        create: 1,
        bulkCreate: 1,
        update: 1,
        upsert: 1,
        increment: 1,
        decrement: 1,
        max: 1,
        min: 1,
        sum: 1,
      },
    },
    row: { options: { save: 0, reload: 0, destroy: 0, update: 1, increment: 1, decrement: 1 } },
  },
};
