import type { ItemFacts } from '../schema.ts';

/** The same in both majors of the SDK, and in their document clients. */
export const items = {
  table: 'TableName',
  key: 'Key',
  item: 'Item',
  condition: 'ConditionExpression',
  update: 'UpdateExpression',
  names: 'ExpressionAttributeNames',
  values: 'ExpressionAttributeValues',
  absent: 'attribute_not_exists',
  present: 'attribute_exists',
  transaction: 'TransactItems',
  encoder: 'marshall',
  types: ['S', 'N', 'B', 'BOOL', 'L', 'M', 'SS', 'NS', 'BS'],
  evidence: [
    {
      kind: 'documented',
      address: 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Expressions.ConditionExpressions.html',
      says: 'a put, update or delete whose condition does not hold is refused',
    },
  ],
} as const satisfies ItemFacts;
