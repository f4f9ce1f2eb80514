import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const BARE = "axios.get('https://rates.shop.io')";
const TIMED = "axios.get('https://rates.shop.io', { timeout: 900 })";
const source = (calls: string[]) => `import axios from 'axios';
import express from 'express';
const app = express();
${calls.map((call, index) => `app.get('/${index}', async (req, res) => {\n  res.json(await ${call});\n});`).join('\n')}
app.listen(80).setTimeout(5000);
`;
const shop = () => scratch({ 'package.json': '{ "name": "shop" }', 'src/rates.ts': source([BARE, TIMED, TIMED, TIMED]) });

async function run(root: string, ...args: string[]) {
  const { code, stdout, stderr } = await fallacies(root, ...args);
  expect(code, stderr).toBe(0);
  return stdout;
}

describe('the evidence of a guideline', () => {
  it('counts four routes and their calls once each, with questions apart', async () => {
    const review = JSON.parse(await run(shop(), 'review', '--format', 'json')) as Review;
    expect(review.guidelines[0]?.evidence).toEqual({ total: 7, holds: 6, breaks: 1, accepted: 0, unknown: 0, questions: 2 });
  });

  it('is compared, also from a report that has no counts', async () => {
    const root = shop();
    const review = JSON.parse(await run(root, 'review', '--format', 'json')) as Review;
    const guidelines = review.guidelines.map((guideline) => ({ ...guideline, evidence: undefined }));
    writeFileSync(path.join(root, 'old.json'), JSON.stringify({ ...review, guidelines }));
    writeFileSync(path.join(root, 'src/rates.ts'), source([TIMED, TIMED, TIMED, TIMED]));
    const { changes } = JSON.parse(await run(root, 'review', '--since', 'old.json', '--json')) as Review;
    expect(changes?.evidence?.[0]).toMatchObject({ guideline: 1, from: { breaks: 1 } });
  });
});

describe('the format of a review', () => {
  it.each([
    ['page.html', [], '<!doctype html>'],
    ['page.html', ['--format', 'md'], '# Design review'],
    ['page.txt', ['--no-cache'], '# Design review'],
  ])('written to %s with %j starts with %s', async (file, flags, start) => {
    const root = shop();
    await run(root, 'review', '--output', file, ...flags);
    expect(readFileSync(path.join(root, file), 'utf8').slice(0, start.length)).toBe(start);
  });
});
