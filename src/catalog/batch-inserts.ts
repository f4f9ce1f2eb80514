/** The methods of ORMs and query builders that can insert several rows at once, from their first argument. */
export const batchInsertMethods: readonly string[] = [
  'createMany', // Prisma
  'createManyAndReturn', // Prisma
  'insertMany', // MongoDB, Mongoose
  'bulkCreate', // Sequelize
  'insert', // Knex, Supabase, TypeORM
  'values', // Drizzle, Kysely
  'save', // TypeORM
];
