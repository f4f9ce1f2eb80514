import { cpSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

it.each(['rules/require-idempotency-key', 'repositories/commonjs-legacy'])('the reports on fixtures/%s are valid', async (folder) => {
  const root = scratch();
  cpSync(new URL(`../../fixtures/${folder}`, import.meta.url), root, { recursive: true });
  const check = await checkJson(root, '--preset', 'all', '--show', 'hotspots,unknown');
  expect(check.findings).not.toEqual([]);
  expect(violations('findings', check)).toEqual([]);
  expect(violations('review', JSON.parse((await fallacies(root, 'review', '--json')).stdout))).toEqual([]);
});
