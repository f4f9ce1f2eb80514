import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { rules } from '../../rules/registry.ts';
import { readCases } from '../support/cases.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const files = readdirSync(path.join(ROOT, 'test'), { recursive: true, encoding: 'utf8' })
  .map((name) => ['test', ...name.split(path.sep)].join('/'))
  .filter((file) => file.endsWith('.test.ts') && !file.startsWith('test/lint/'));
const leftOut = JSON.parse(read('test/all-only.json')) as readonly string[];
const chosen = files.filter((file) => !leftOut.includes(file));

describe('a plain `npm test`', () => {
  it('leaves out only files that exist', () => {
    expect(leftOut.filter((file) => !files.includes(file))).toEqual([]);
  });

  it('runs the fixtures of every rule', () => {
    expect(chosen).toContain('test/rules/fixtures.test.ts');
    const tested = readCases(path.join(ROOT, 'fixtures/rules')).map(({ rule }) => rule);
    expect(new Set(tested)).toEqual(new Set(rules.map(({ id }) => id)));
  });

  it('installs no program', () => {
    const installs = /\binstall(?:Program|LanguageServer)\(|support\/(?:eslint-versions|sarif-schema)\.ts/;
    expect(chosen.filter((file) => installs.test(read(file)))).toEqual([]);
  });

  it('has no test that is skipped on some systems, except for want of a browser', () => {
    const skips = /^ *(?:(?:it|describe)\.(?:skip|runIf|todo)|skip\()/m;
    expect(chosen.filter((file) => skips.test(read(file)))).toEqual([]);
  });
});
