import { describe, expect, it } from 'vitest';
import { type Files, outcomes, loop } from '../../support/rules/retry-outcomes.ts';

const dependsOn = (name: string, version: string): Files => ({ 'package.json': JSON.stringify({ dependencies: { [name]: version } }) });

describe('the retries of a library inside a retry', () => {
  const notion = `import { Client } from '@notionhq/client'; const api = new Client({}); ${loop('api.users.list({})')}`;
  const got = `import got from 'got'; ${loop("got.get('https://rates.acme.dev')")}`;

  it.each([
    ['@notionhq/client', '2.3.0', 'holds', notion],
    ['@notionhq/client', '5.9.0', 'holds', notion],
    ['@notionhq/client', '5.10.0', 'low', notion],
    ['got', '^8.0.0', 'unknown', got],
    ['got', '^11.0.0', 'low', got],
  ])('%s %s: %s', async (name, version, expected, text) => {
    expect(await outcomes('no-nested-retry', text, dependsOn(name, version))).toEqual([expected]);
  });

  it.each([
    ['', 'load(s3: S3)', 'unknown'],
    ['const s3 = new S3({ maxAttempts: Number(process.env.ATTEMPTS) });', 'load()', 'unknown'],
    ['const s3 = new S3({ maxAttempts: 1 });', 'load()', 'holds'],
  ])('%s %s: %s', async (client, head, expected) => {
    const text = `import { S3 } from '@aws-sdk/client-s3'; ${loop('s3.listBuckets({})', undefined, head)} ${client}`;
    expect((await outcomes('no-nested-retry', text))[0]).toBe(expected);
  });
});

describe('an inner retry that marks its error', () => {
  it.each([
    ['throw new GaveUp()', 'error.final === true', false],
    ['throw new GaveUp()', 'error instanceof GaveUp', false],
    ['error.retryable = false; throw error', 'error.retryable === false', false],
    ['throw Object.assign(error, { final: true })', 'error.final', false],
    ['error.final = false; throw error', 'error.final', true],
    ['if (error.status === 400) error.final = true; throw error', 'error.final', true],
    ['throw error', 'error.final', true],
  ])('%s, tested by %s', async (giveUp, test, reported) => {
    const text = `import axios from 'axios'; class GaveUp extends Error { final = true; }
      ${loop('axios.get(url)', `if (attempt === 3) { ${giveUp}; }`, 'inner()')} ${loop('inner()', `if (${test}) throw error`)}`;
    expect((await outcomes('no-nested-retry', text)).includes('low')).toBe(reported);
  });
});
