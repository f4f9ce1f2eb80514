import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CALL = "export default () => fetch('https://stock.acme.dev');\n";
const FRONT_END = {
  'package.json': JSON.stringify({ private: true, dependencies: { react: '19', 'react-dom': '19' }, devDependencies: { vite: '7' } }),
  'src/App.tsx': "import { useState } from 'react';\nexport default () => <p>{useState(0)}</p>;\n",
  'src/remote/index.ts': CALL,
};

describe.each([
  ['netlify.toml', '[functions]\ndirectory = "src/remote"\n'],
  ['wrangler.toml', 'name = "shop"\nmain = "src/remote/index.ts"\n'],
  ['firebase.json', '{\n"functions": { "source": "src/remote" } }\n'],
])('server code that %s names', (name, text) => {
  it('is judged if the manifest has a byte order mark and CRLF', async () => {
    const { findings, warnings } = await checkJson(scratch({ ...FRONT_END, [name]: `\uFEFF${text.replaceAll('\n', '\r\n')}` }));
    expect(findings.map(({ location }) => location.path)).toEqual(['src/remote/index.ts']);
    expect(warnings).toEqual([]);
  });

  it('is not skipped in silence if the manifest is broken', async () => {
    const root = scratch({ ...FRONT_END, [name]: text.replace('"src', 'src') });
    expect((await checkJson(root)).warnings).toMatchObject([{ path: name, line: 2 }]);
    expect((await fallacies(root, 'check', '--strict-input')).code).toBe(2);
  });
});

it('cites no limit of Node in a Deno project', async () => {
  const { findings } = await checkJson(scratch({ 'deno.json': '{}', 'lib/stock.ts': CALL }));
  expect(findings[0]?.message).toContain('fetch has no default timeout');
});

it('does not call communication not applicable in a function that only uses Netlify Blobs', async () => {
  const code =
    "import { getStore } from '@netlify/blobs';\nexport default async () => new Response(await getStore('notes').get('latest'));\n";
  const { stdout } = await fallacies(scratch({ ...FRONT_END, 'netlify/functions/notes.ts': code }), 'review', '--format', 'json');
  const { serviceDependencies, guidelines } = JSON.parse(stdout) as Review;
  expect(serviceDependencies).toMatchObject([{ peer: 'Netlify Blobs' }]);
  expect(guidelines[0]?.verdict).toBe('partial');
});
