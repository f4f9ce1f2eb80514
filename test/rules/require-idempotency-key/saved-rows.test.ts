import { expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const SETUP = `import pRetry from 'p-retry';
import { Column, DataSource, Entity, PrimaryColumn, PrimaryGeneratedColumn } from 'typeorm';
import { Payout } from '@acme/entities';
@Entity()
class Payment {
  @PrimaryGeneratedColumn() id: number;
  @Column() amount: number;
}
@Entity()
class Invoice {
  @PrimaryColumn() code: string;
  @Column() amount: number;
}
class Numbered {
  @PrimaryGeneratedColumn() serial: number;
}
@Entity()
class Refund extends Numbered {
  @Column() amount: number;
}
const { manager } = new DataSource({ type: 'postgres' });`;

it.each([
  ['save(Payment, { amount })', 1],
  ['save(Payment, { amount }, { reload: false })', 1],
  ['getRepository(Payment).save({ amount })', 1],
  ['save(Payment, { id: stored.id, amount })', 0],
  ['save(Payment, { ...stored, amount })', 0],
  ['save(stored, { reload: false })', 0],
  ['save(Invoice, { code: stored.code, amount })', 0],
  ['save(Refund, { amount })', 1],
  ['save(Refund, { serial: stored.serial, amount })', 0],
  ['getRepository(Refund).save({ serial: stored.serial, amount })', 0],
  ['save(Payout, { userId: stored.userId, amount })', 0],
])("a retry of TypeORM's `%s` gives %i findings", async (call, count) => {
  const code = `${SETUP}\nexport const pay = (stored, amount) => pRetry(() => manager.${call});`;
  expect(await findingsOf(new Map([['service.ts', code]]), { rules: ['require-idempotency-key'] })).toHaveLength(count);
});
