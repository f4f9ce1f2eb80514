import { describe, expect, it } from 'vitest';
import { sitesOf } from '../../../src/recognisers/index.ts';
import { programOf } from '../../support/program.ts';

const siteIn = (chain: string) =>
  sitesOf(
    programOf({
      'a.ts': `import request from 'request'; export function load(url: string, log: Log, save: Save) { request(url)${chain}; }`,
    }),
    'a.ts',
  ).deadlines[0];

describe('a request with event listeners', () => {
  it('is unawaited if it has only an error listener', () => {
    expect(siteIn(`.on('error', log)`)?.letGo).toBe(true);
  });

  it('is awaited if the chain has a response listener', () => {
    const site = siteIn(`.on('error', log).on('response', save)`);
    expect(site?.deadline.kind).toBe('none');
    expect(site?.letGo).toBeUndefined();
  });
});
