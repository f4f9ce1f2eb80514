/** Where database clients take names and pieces of a query, as opposed to values. */
import { items } from './shared/dynamodb.ts';

type Position = 'builders' | 'onClient' | 'raw' | 'nameOptions' | 'placeholderOptions' | 'expressionOptions';

const filters = (suffixes: readonly string[]): readonly string[] =>
  ['where', 'andWhere', 'orWhere', 'having', 'andHaving', 'orHaving'].flatMap((method) => suffixes.map((suffix) => method + suffix));

export const queryTexts: Readonly<Record<Position, readonly string[]>> = {
  /** The first argument is a name or SQL. These count on any receiver, since a builder is often an untyped parameter. */
  builders: [
    ...filters(['', 'Raw', 'Not', 'In', 'NotIn', 'Null', 'NotNull', 'Between', 'Ref']),
    ...['selectFrom', 'insertInto', 'updateTable', 'deleteFrom', 'innerJoin', 'leftJoin', 'innerJoinAndSelect', 'leftJoinAndSelect'],
    ...['orderBy', 'orderByRaw', 'onConflict', 'returning', 'collection', 'createQueryBuilder', 'setLock', 'setOnLocked'],
  ],
  /** The same, but only on a client that is known. */
  onClient: ['from', 'into', 'table', 'model', 'rpc', 'select', 'increment', 'decrement', 'getRepository'],
  /** Functions and tags that take SQL. */
  raw: ['sql', 'SQL', 'raw', 'literal', 'unsafe', 'prepare', '$executeRaw', '$executeRawUnsafe'],
  nameOptions: [items.table, items.names, 'IndexName', 'tableName'],
  placeholderOptions: [items.names, items.values],
  expressionOptions: [items.condition, items.update, 'KeyConditionExpression', 'FilterExpression', 'ProjectionExpression'],
};
