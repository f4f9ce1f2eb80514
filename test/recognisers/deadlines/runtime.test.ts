import { describe, expect, it } from 'vitest';
import { sitesOf } from '../../../src/recognisers/index.ts';
import type { Program } from '../../../src/link/values/program.ts';
import { programOf } from '../../support/program.ts';

const call = `export const GET = () => fetch('https://a.acme.dev');`;
const deadlineIn = (program: Program) => sitesOf(program, 'app/route.ts').deadlines[0]?.deadline;

describe('fetch on an edge runtime', () => {
  it.each([`export const runtime = 'edge';`, `export const config = { runtime: 'edge' };`])(
    'is described as having no default timeout: %s',
    (text) => {
      expect(deadlineIn(programOf({ 'app/route.ts': `${text} ${call}` }))).toEqual({
        kind: 'none',
        cause: 'nothing-set',
        says: 'fetch has no default timeout',
      });
    },
  );

  it('is not assumed for runtime = "nodejs", where the message names the 300 s limit', () => {
    expect(deadlineIn(programOf({ 'app/route.ts': `export const runtime = 'nodejs'; ${call}` }))).toMatchObject({
      says: expect.stringContaining('300 s') as string,
    });
  });

  it.each([
    ['wrangler.jsonc', 'fetch has no default timeout'],
    ['vercel.json', expect.stringContaining('300 s') as string],
  ])('is assumed only for a Wrangler config file: %s', (name, says) => {
    const manifests = { listDirectory: (path: string) => (path === '' ? [name] : []), readText: () => undefined, readDocuments: () => [] };
    const program: Program = { ...programOf({ 'app/route.ts': call }), manifests };
    expect((deadlineIn(program) as { says?: string }).says).toEqual(says);
  });
});
