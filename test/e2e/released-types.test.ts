import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { declarationErrors, errorsOfRelease, typeBreaks } from '../support/type-breaks.ts';

const FOLDER = path.resolve(import.meta.dirname, '../../fixtures/compatibility/declarations');
const declarationsOf = (release: string, name = 'index'): string => readFileSync(path.join(FOLDER, release, `${name}.d.ts`), 'utf8');

describe.each([
  ['index', 'fallacies'],
  ['eslint', 'fallacies/eslint'],
])('a program that was written against %s.d.ts', (name, entryPoint) => {
  const releaseByText = new Map(readdirSync(FOLDER).map((release) => [declarationsOf(release, name), release]));

  it.each([...releaseByText.values()])('of %s compiles', (release) => {
    expect(typeBreaks(declarationsOf(release, name), entryPoint)).toEqual({});
    expect(errorsOfRelease()).toBe('');
  });
});

it('the built declarations have no error', () => {
  typeBreaks(declarationsOf('0.8.0'));
  expect(declarationErrors()).toBe('');
});

/** What breaks if the release had declared the second text of each pair in place of the first. */
function breaksWith(...edits: readonly (readonly [string, string])[]): Record<string, string> {
  return typeBreaks(edits.reduce((text, [from, to]) => text.replace(from, to), declarationsOf('0.8.0')));
}

describe('the check of released types', () => {
  it('fails on three fields as 0.7.0 declared them', () => {
    const breaks = breaksWith(
      ['usedBy?: readonly (string | DependencyUse)[]', 'usedBy?: readonly string[]'],
      ['how?: readonly Note[]', 'how?: string'],
      ['needsWhenShared?: Note', 'needsWhenShared?: string'],
    );
    expect(breaks.DependencyEntry).toContain("'usedBy'");
    expect(breaks.Acknowledgement).toContain("'how'");
    expect(breaks.ShortLivedGuard).toContain("'needsWhenShared'");
    expect(breaks.analyse).toContain("'sites'");
  });

  it('fails on a removed export or optional field, a wider union, and an argument that is no longer accepted', () => {
    const breaks = breaksWith(
      ['export type {', 'export type { Note as Remark,'],
      ['interface Progress {', 'interface Progress { readonly file?: string;'],
      ["type HotspotKind = 'endless-default' |", 'type HotspotKind ='],
      ['toChecklist(review: Review)', 'toChecklist(review: Review | string)'],
      ['update(path: string', 'update(path: string | number'],
    );
    expect(Object.keys(breaks)).toEqual(expect.arrayContaining(['Remark', 'Progress', 'HotspotKind', 'toChecklist', 'Workspace']));
  });
});
