import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { subjects } from '../../lab/progress/subjects.ts';
import { cures, type Cure } from '../../rules/shared/advice/cures.ts';

const all: Record<string, Cure> = cures;
const REJECT_A_WRITE =
  'claim compareAndSet deduplication fence idempotencyKey lockExpiry ownerCheckedRelease permanentClaim scheduleClaim storeLease storeVersion versionCheck';

it.each(REJECT_A_WRITE.split(' '))('%s has trials of progress', (name) => {
  expect(Object.values(subjects).flatMap(({ texts }) => texts.map((id) => id.split('.')[0]))).toContain(name);
});

it.each(Object.entries(subjects))('the texts of %s exist, and name its costs', (_name, { texts, noteIn, costs = {} }) => {
  if (noteIn !== undefined) {
    const notes = readFileSync(new URL(`../../${noteIn}`, import.meta.url), 'utf8');
    for (const words of Object.values(costs)) expect(notes).toContain(words);
  }
  for (const id of texts) {
    const [name = '', variant] = id.split('.');
    const text = variant === undefined ? all[name]?.fix : all[name]?.variants?.[variant];
    expect(text, id).toBeDefined();
    for (const words of Object.values(costs)) expect(text).toContain(words);
  }
});
