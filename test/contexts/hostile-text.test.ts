import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { readText } from '../../src/contexts/text-signals.ts';
import { memoryHost } from '../support/memory-host.ts';

const service = { 'package.json': JSON.stringify({ name: 'api', private: true, dependencies: { express: '5', pg: '8' } }) };

function contextOf(path: string, text: string): string {
  return createClassifier(memoryHost({ ...service, [path]: text }))(path, text).context;
}

describe('input crafted to cause regex backtracking', () => {
  it.each([
    ['comments before the words of a directive', `${'/* a */\n'.repeat(20_000)}export const text = 'use client';`],
    ['an import that never comes from anywhere', 'import\n'.repeat(1_000_000)],
    ['spaces behind an import', `import${'\n'.repeat(200_000)}`],
    ['a long comment', `/*${'*\n'.repeat(100_000)} 'use client' */`],
  ])('is classified without hanging: %s', (_name, text) => {
    expect(contextOf('src/a.ts', text)).toBe('server');
  });

  it('is classified without hanging: a long file name', () => {
    expect(contextOf(`src/webpack.config${'-'.repeat(200)}!.ts`, '')).toBe('server');
  });
});

it('a type import is ignored, even after an export without a semicolon', () => {
  expect(readText("export enum Size { Small }\nimport type { Root } from 'react-dom/client'\nimport pg from 'pg'\n").imports()).toEqual([
    'pg',
  ]);
});

it('commented-out imports and comments inside an import are ignored', () => {
  expect(
    readText("// import pg from 'pg'\n  // const ws = require('ws')\nimport {\n  // we export this\n  Queue,\n} from 'bullmq'\n").imports(),
  ).toEqual(['bullmq']);
});
