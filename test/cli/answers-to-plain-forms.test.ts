import path from 'node:path';
import { assert, expect, it } from 'vitest';
import { listedOn } from '../../checklist/index.ts';
import { readCases } from '../support/cases.ts';
import { placesOf, reviewOf } from '../support/places-project.ts';
import { scratch } from '../support/scratch.ts';

const cases = readCases(path.resolve(import.meta.dirname, '../../fixtures/cases'));

it.each([
  ['lock-checked-before-write', 'b864fe08', 'settled'],
  ['lock-never-released', '9b326b61', 'settled'],
  ['path-ends-in-send', 'fc43ac51', 'settled'],
  ['second-try-in-catch', 'a62b8087', 'settled'],
  // That the node may get one invoice twice says nothing about a second invoice.
  ['lightning-payment-of-new-invoice', 'f40a1fff', 'open'],
])('in %s, the answer to hotspot %s is shown and %s', async (folder, hotspot, state) => {
  const files = cases.find(({ name }) => name === `plain/${folder}`)?.files;
  assert(files);
  const review = await reviewOf(
    scratch({ '.git/': '', ...Object.fromEntries(files), 'design-review.yml': files.get('answered-in-0.13.yml') }),
  );
  const place = placesOf(review).find(({ id }) => id.startsWith(hotspot));
  expect(place).toMatchObject({ state, note: expect.stringContaining('Looked at before') as unknown });
  expect(JSON.stringify(review)).toContain('This hotspot is now a');
  // An outcome stores a hash of these words, and 0.13.0 had others.
  const asReleased = JSON.parse(JSON.stringify(review).replaceAll('This hotspot is now', 'This question is now')) as typeof review;
  expect(listedOn(review)).toBe(listedOn(asReleased));
});
