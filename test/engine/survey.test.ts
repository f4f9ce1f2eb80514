import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { MOVES } from '../../src/contexts/index.ts';
import { createFileHost } from '../../src/discover/index.ts';
import { findFiles } from '../../src/engine/find-files.ts';
import { openRepository, type Repository } from '../../src/engine/repository.ts';
import { surveyFiles, type Survey } from '../../src/engine/survey.ts';
import { createBinder } from '../../src/link/index.ts';

const PATHS = ['lib/rates.ts', 'lib/main.ts', 'lib/Desk.vue', 'scripts/seed.ts', 'pages/home.tsx', 'e2e/order.ts'];
const IMPORT = "import { rate } from '../lib/rates';\n";
const TEXTS = [
  'export const rate = 1;\n',
  'export const rate = setInterval(poll, 1000);\n',
  '// @generated\n',
  IMPORT,
  `'use client';\n${IMPORT}`,
  `${IMPORT}export function getServerSideProps() {\n  return rate;\n}\n`,
  `${IMPORT}export function getServerSideProps() {\n  return 1;\n}\n`,
];

const root = mkdtempSync(path.join(tmpdir(), 'fallacies-survey-'));

beforeAll(() => {
  writeFileSync(path.join(root, 'package.json'), JSON.stringify({ private: true, dependencies: { next: '15', react: '19' } }));
  for (const file of PATHS) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), '');
  }
});

afterAll(() => {
  rmSync(root, { recursive: true, force: true });
});

function open(texts: ReadonlyMap<string, string>): Repository {
  return openRepository({ ...createFileHost(root), readSource: (file) => ({ text: texts.get(file) ?? '' }) });
}

function surveyor(repository: Repository): (previous?: Survey) => Survey {
  const binder = createBinder(repository.host);
  const found = findFiles(repository, { root, contexts: ['server'] });
  return (previous) => surveyFiles(repository, found, new Set(['server']), binder, previous);
}

const visible = ({ files }: Survey): unknown => files.map((file) => ({ ...file, source: file.source.text }));

it('equals a fresh survey after any edits', async () => {
  const reasons = new Set<string>();
  const edit = fc.tuple(fc.constantFrom(...PATHS), fc.constantFrom(...TEXTS));
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 10 }), (edits) => {
      const texts = new Map<string, string>();
      const next = surveyor(open(texts));
      let survey = next();
      for (const [file, text] of edits) {
        texts.set(file, text);
        survey = next(survey);
        expect(visible(survey)).toEqual(visible(next()));
        for (const { contextReason } of survey.files) reasons.add(contextReason);
      }
    }),
    { seed: 1, numRuns: 30 },
  );
  expect([...reasons]).toEqual(
    expect.arrayContaining([MOVES.importedByBrowser.because, MOVES.importedByTools.because, MOVES.importedByEndToEndTests.because]),
  );
});

it('classifies only the edited file, and keeps the reclassification while its imports stay', () => {
  const texts = new Map([['lib/main.ts', IMPORT]]);
  const repository = open(texts);
  const classify = vi.fn(repository.classify);
  const next = surveyor({ ...repository, classify });
  const first = next();
  classify.mockClear();
  texts.set('lib/main.ts', `${IMPORT}rate();\n`);
  expect(next(first).moves).toBe(first.moves);
  expect(classify).toHaveBeenCalledTimes(1);
});

it('classifies unchanged texts again in a reopened repository', () => {
  const first = surveyor(open(new Map()))();
  const second = surveyor({ ...open(new Map()), classify: () => ({ context: 'test', certain: true, because: 'new settings' }) })(first);
  expect(new Set(second.files.map(({ context }) => context))).toEqual(new Set(['test']));
  expect(second.files[0]?.source).toBe(first.files[0]?.source);
});
