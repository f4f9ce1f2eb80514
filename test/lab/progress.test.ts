import { expect, it } from 'vitest';
import { subjects } from '../../lab/progress/subjects.ts';

const REJECT_A_WRITE =
  'claim compareAndSet deduplication fence idempotencyKey lockExpiry ownerCheckedRelease permanentClaim scheduleClaim storeLease storeVersion versionCheck';

it.each(REJECT_A_WRITE.split(' '))('%s has trials of progress', (name) => {
  expect(Object.values(subjects).flatMap(({ texts }) => texts.map((id) => id.split('.')[0]))).toContain(name);
});
