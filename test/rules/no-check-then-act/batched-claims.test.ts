import { expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

const CLAIM = `db.prepare("UPDATE vouchers SET status = 'redeemed' WHERE id = ? AND status = 'open'").bind(id)`;
const credit = (condition = '') =>
  `db.prepare("UPDATE wallets SET balance = balance + ?1 WHERE id = ?2 ${condition}").bind(voucher.amount, voucher.owner)`;

it.each([
  ['finding', 'follows the claim', [CLAIM, credit()]],
  ['finding', 'precedes the claim', [credit(), CLAIM]],
  ['nothing', 'tests the status itself', [credit("AND EXISTS (SELECT 1 FROM vouchers WHERE owner = ?2 AND status = 'open')"), CLAIM]],
  ['nothing', 'tests the count of the claim', [CLAIM, credit('AND changes() = 1')]],
])('gives %s for a credit in a D1 batch that %s', async (result, _name, statements) => {
  const source = `import type { D1Database } from '@cloudflare/workers-types';
    export async function redeem(db: D1Database, id: string) {
      const voucher = await db.prepare('SELECT status, amount, owner FROM vouchers WHERE id = ?').bind(id).first();
      if (voucher.status !== 'open') return false;
      const [first] = await db.batch([${statements.join()}]);
      return first.meta.changes > 0;
    }`;
  expect(await reported('no-check-then-act', source)).toBe(result);
});
