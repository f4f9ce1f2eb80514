import { describe, expect, it } from 'vitest';
import { analyse, buildReview, type Review } from '../../src/index.ts';
import { meta } from '../support/analysis-literals.ts';
import { scratch } from '../support/scratch.ts';

async function reviewOf(files: Readonly<Record<string, string>>): Promise<Review> {
  return buildReview(await analyse({ root: scratch(files), contexts: ['server'], preset: 'all' }), meta());
}

describe('the entry points of a service', () => {
  const head = `import express from 'express'; import { parse } from 'some-addresses'; import { search } from 'some-index';
    const app = express();
    const read = (ms: number) => fetch('https://stock.acme.dev', { signal: AbortSignal.timeout(ms) });`;

  async function worstCases(...bodies: readonly string[]): Promise<readonly string[]> {
    const routes = bodies.map((body, at) => `app.get('/${String(at)}', async (request, response, next) => { ${body} });`);
    const { entries } = await reviewOf({ 'app.ts': [head, ...routes].join('\n') });
    return [...entries].sort((a, b) => a.at.line - b.at.line).map(({ latency }) => latency.text);
  }

  it('wait for a chain of calls of a package only where its end is waited for', async () => {
    expect(await worstCases('const range = parse(request.ip).range(); await read(1000); response.end(range);', 'await read(1000); return search(request.query).limit(10);')).toEqual([
      '1 s', 'at least 1 s; unknown: what some-index does is not known',
    ]);
  });
});
