/** Small services whose marks say what a user of the preset `all` sees. fixtures/README.md explains the marks. */
import path from 'node:path';
import { expect, it } from 'vitest';
import { analyse } from '../../src/index.ts';
import { readCases } from '../support/cases.ts';
import { inDirectory } from '../support/run-case.ts';

const MARK = /\/\/ (expect|notice|quiet|advice): ([a-z|-]+)(?: (has|lacks) \/([^/]*)\/)?/g;

const marksIn = (file: string, text: string) =>
  text.split('\n').flatMap((line, index) =>
    [...line.matchAll(MARK)].map(([mark, kind, rules = '', test, pattern = '']) => ({
      mark,
      file,
      line: index + 1,
      kind,
      rules,
      test,
      pattern,
    })),
  );

it.each(readCases(path.resolve(import.meta.dirname, '../../fixtures/cases')))('$name', async ({ files }) => {
  const marks = [...files].flatMap(([file, text]) => marksIn(file, text));
  const hasNotice = marks.some(({ kind }) => kind === 'notice');
  const unmarked = new Map([...files].map(([file, text]) => [file, text.replaceAll(MARK, '')]));
  const { findings, hotspots = [] } = await inDirectory(unmarked, (root) => analyse({ root, preset: 'all', hotspots: hasNotice }));
  const questions = hotspots.map((hotspot) => ({ ...hotspot, message: hotspot.question }));
  expect(marks).not.toEqual([]);
  for (const { mark, file, line, kind, rules, test, pattern } of marks) {
    const messages = [...findings, ...(kind === 'expect' ? [] : questions)]
      .filter(
        ({ rule, location: at }) => rules.split('|').includes(rule) && at.path === file && at.start.line <= line && line <= at.end.line,
      )
      .map(({ message }) => message);
    const isReported = messages.some((message) => new RegExp(pattern).test(message) === (test !== 'lacks'));
    expect.soft(isReported, `${file}:${String(line)} ${mark}: ${messages.join(' | ')}`).toBe(kind !== 'quiet');
  }
});
