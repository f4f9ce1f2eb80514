import { describe, expect, it } from 'vitest';
import { loadHeuristics } from '../../../bench/accuracy/heuristics.ts';
import { examplesOf } from '../../../src/link/heuristics/define.ts';
import { snakeCase, spacedWords, tokenise } from '../../../src/link/heuristics/tokenise.ts';

describe('heuristics', () => {
  it('match their examples, reject their near misses and keep no state', async () => {
    for (const [id, pattern] of await loadHeuristics()) {
      const examples = examplesOf(pattern);
      expect
        .soft(
          examples?.matches.filter((text) => !pattern.test(text)),
          `${id} must match`,
        )
        .toEqual([]);
      expect
        .soft(
          examples?.rejects.filter((text) => pattern.test(text)),
          `${id} must reject`,
        )
        .toEqual([]);
      expect.soft(pattern.flags, id).not.toMatch(/[gy]/);
    }
  });

  it('have unique names and patterns', async () => {
    const all = [...(await loadHeuristics())];
    const repeated = (texts: unknown[]) => texts.filter((text, index) => texts.indexOf(text) !== index);
    expect(repeated(all.map(([id]) => id.split('/').at(-1)))).toEqual([]);
    expect(repeated(all.map(([, pattern]) => String(pattern)))).toEqual([]);
  });
});

describe('the tokeniser', () => {
  it.each([
    ['putS3Object', 'put_s3_object', ['put', 's', 'object'], ' put s3 object '],
    ['#job:lockKey', '#job:lock_key', ['job', 'lock', 'key'], ' job lock key '],
    ['LOCK_TTL', 'lock_ttl', ['lock', 'ttl'], ' lock ttl '],
    ['', '', [], '  '],
  ])('splits "%s"', (name, snake, words, spaced) => {
    expect([snakeCase(name), tokenise(name), spacedWords(name)]).toEqual([snake, words, spaced]);
  });
});
