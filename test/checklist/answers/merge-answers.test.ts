import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { parseValidAnswers, storedEntries, type EntryEdit, type EntryValues } from '../../../checklist/answers/index.ts';
import { editAnswers } from '../../support/edit-answers.ts';
import { shop, write } from './shop.ts';

const FILE = 'design-review.yml';
const hash = (n: number) => createHash('md5').update(String(n)).digest('hex');
const SECTIONS = {
  answers: { id: (n: number) => `${n + 1}.1`, values: { answer: 'no', why: 'Same' } },
  hotspots: { id: hash, values: { answer: 'no', why: 'Same' } },
  risks: { id: (n: number) => `r${hash(n).slice(0, 4)}`, values: { title: 'Same', item: '1.1', severity: 'high', reason: 'Same' } },
  triage: { id: hash, values: { owner: 'Same' } },
  conclusion: { id: (n: number) => ['scope', 'system', 'recommendation'][n % 3] ?? '', values: { text: 'Same' } },
  decisions: { id: (n: number) => `d${n}`, values: { question: 'Same', proposal: 'Same' } },
  actions: { id: (n: number) => `action-${n}`, values: { number: 1, action: 'Same', size: 'S', blocks: true } },
  dependencies: { id: (n: number) => `store-${n}`, values: { number: 1, name: 'Same', usedBy: ['API'] } },
  guidelines: { id: (n: number) => `G${n + 1}`, values: { rating: 'met', why: 'Same' } },
} as const;
type Section = keyof typeof SECTIONS;
const NAMES = Object.keys(SECTIONS) as Section[];

function draft(section: Section, n: number, placeCount = 2, proposed = true): EntryEdit {
  const places = Array.from({ length: placeCount }, (_, index) => ({ path: 'a.ts', line: index + 1, digest: '1:ab' }));
  const values = { ...SECTIONS[section].values, by: 'Ada', on: '2026-01-01', proposed, places };
  return { action: 'set', section, id: SECTIONS[section].id(n), values };
}

/** Appended entries without comments, as 0.5.0 wrote them. */
function oldFile(edits: readonly EntryEdit[]): string {
  const sections = [...new Set(edits.map(({ section }) => section))].map((section) => {
    const entries = edits
      .filter((edit) => edit.section === section)
      .map(
        ({ id, values }) =>
          [id, { ...values, places: values?.places?.map(({ line, digest }) => ({ at: `a.ts:${line}`, digest })) }] as const,
      );
    return stringify({ [section]: section === 'risks' ? entries.map(([id, values]) => ({ id, ...values })) : Object.fromEntries(entries) });
  });
  return `version: 1\n${sections.join('')}`;
}

const edited = (text: string, edits: readonly EntryEdit[]) => editAnswers(FILE, text, edits);
const entries = (text: string) =>
  Object.fromEntries(storedEntries(parseValidAnswers(FILE, text)).map(({ section, id, values }) => [`${section} ${id}`, values]));
const keepBoth = (text: string) => text.replace(/^\|{7}[^]*?^={7}\n|^(?:<{7}|={7}|>{7}).*\n/gm, '');
const git = (cwd: string, ...args: string[]) =>
  spawnSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@example.com', '-c', 'commit.gpgsign=false', ...args], {
    cwd,
    encoding: 'utf8',
  });

function merge(root: string, texts: { ours: string; base: string; theirs: string }, ...flags: string[]): string {
  for (const [name, text] of Object.entries(texts)) write(root, name, text);
  return git(root, '-c', 'merge.conflictStyle=merge', 'merge-file', '-p', ...flags, 'ours', 'base', 'theirs').stdout;
}

const RUNS = { numRuns: Number(process.env.PROPERTY_RUNS ?? 40), seed: Number(process.env.PROPERTY_SEED ?? 1) };
const risk = (id: string, values: EntryValues): EntryEdit => ({
  action: 'set',
  section: 'risks',
  id,
  values: { ...SECTIONS.risks.values, ...values },
});
const word = fc.constantFrom('one', 'two');
/** Successive values of one risk. No two of its lines are equal. */
const revisions = fc.array(
  fc
    .tuple(fc.dictionary(fc.constantFrom('fix', 'owner', 'ticket', 'by', 'confirmedBy'), word), fc.subarray([1, 2, 3, 4]), fc.nat(2))
    .map(([values, lines, age]): EntryValues => ({
      ...values,
      places: lines.map((line) => ({ path: 'a.ts', line, digest: `1:a${line}${age}`, ...(age > 0 && { note: `note ${line}` }) })),
    })),
  { minLength: 2, maxLength: 5 },
);

describe('a line whose value does not change', () => {
  const valueOf = (line: string) => line.replace(/ #.*|['",\s]|\.\//g, '');
  const linesOf = (text: string) => text.split(/[\r\n]+/).filter((line) => valueOf(line) !== '');
  const unmarked = (text: string) => text.replace(/\s+# .*/g, '');
  const respelled = (text: string) =>
    text.replace(/(at|note|digest|owner|title): ([^#\n]*[^#\s])/g, "$1:  '$2'").replaceAll('a.ts', './a.ts');

  it.each<[string, (text: string) => string]>([
    ['marks', (text) => text],
    ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
    ['CR', (text) => text.replaceAll('\n', '\r')],
    ['other spelling', respelled],
    ['comments', (text) => respelled(unmarked(text)).replaceAll('\n', ' # ours\n')],
    ['a block scalar', (text) => text.replace(/reason: .*/, 'reason: |\n      Same')],
    ['inherited keys', (text) => respelled(text).replace('severity: high', '<<: { severity: high }')],
    [
      'a flow list of several lines',
      (text) =>
        unmarked(text)
          .replace(/- (at: .*(?:\n {8}.*)*)/g, (_, keys: string) => `{${keys.replace(/\n */g, ',  ')}},`)
          .replace(/places:([^]*)/, 'places: [$1    ]\n'),
    ],
  ])('stays byte for byte in an entry with %s', async (_, layout) => {
    const property = fc.property(revisions, ([first = {}, ...later]) => {
      let text = layout(edited('version: 1\n', [risk('x', first)]));
      for (const values of later) {
        const before = new Map(linesOf(text).map((line) => [valueOf(line), line]));
        text = edited(text, [risk('x', values)]);
        expect(linesOf(text)).toEqual(linesOf(text).map((line) => before.get(valueOf(line)) ?? line));
        expect(edited(text, [risk('x', values)])).toBe(text);
      }
    });
    await fc.assert(property, RUNS);
  });
});

describe('keeping both sides of a merge', () => {
  it.each([...NAMES.map((name) => [name]), NAMES].map((names) => ({ names })))('gives the entries of both in $names', async ({ names }) => {
    const root = shop();
    const entry = fc.record({ section: fc.constantFrom(...names), places: fc.nat(3), proposed: fc.boolean() });
    const order = fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6, 7, 8, 9], { minLength: 10 });
    const property = fc.property(fc.array(entry, { minLength: 3, maxLength: 10 }), order, fc.nat(2), (chosen, numbers, age) => {
      const all = chosen.map(({ section, places, proposed }, index) => draft(section, numbers[index] ?? 0, places, proposed));
      const edits = [...new Map(all.map((edit) => [`${edit.section} ${edit.id}`, edit])).values()];
      const share = (part: number) => edits.filter((_, index) => index % 3 === part);
      const base = age === 0 ? edited('version: 1\n', share(2)) : oldFile(age === 1 ? share(2) : []);
      const texts = { base, ours: edited(base, share(0)), theirs: share(1).reduce((text, edit) => edited(text, [edit]), base) };
      const byHand = [[], ['--diff3']].map((flags) => keepBoth(merge(root, texts, ...flags)));
      const both = { ...entries(texts.ours), ...entries(texts.theirs) };
      for (const merged of new Set(byHand)) {
        expect(entries(merged)).toEqual(both);
        const kept = base.split('\n');
        for (const line of merged.split('\n')) if (line === kept[0]) kept.shift();
        expect(kept).toEqual([]);
      }
    });
    await fc.assert(property, RUNS);
  });

  it('gives a file that can be edited, after a conflict between branches', () => {
    const root = shop();
    const commit = (text: string) => {
      write(root, FILE, text);
      git(root, 'add', '.');
      git(root, 'commit', '-m', 'change');
    };
    const base = oldFile([draft('answers', 5)]);
    const drafts = (n: number, proposed = true) => NAMES.map((section) => draft(section, n, 2, proposed));
    git(root, 'init');
    commit(base);
    git(root, 'checkout', '-b', 'other');
    commit(edited(edited(base, drafts(0)), drafts(0, false)));
    git(root, 'checkout', '-');
    commit(edited(base, drafts(1)));
    expect(git(root, 'merge', '--no-edit', 'other').status).toBe(1);
    const merged = keepBoth(readFileSync(path.join(root, FILE), 'utf8'));
    expect(entries(merged)).toEqual(entries(edited(base, [...drafts(0, false), ...drafts(1)])));
    const later = [...drafts(0, false), ...drafts(1, false), ...drafts(2)];
    expect(entries(edited(merged, later))).toEqual(entries(edited(base, later)));
  });

  it('gives both new entries after each was edited on its branch', async () => {
    const root = shop();
    const base = edited('', [draft('risks', 0)]);
    const property = fc.property(revisions, (steps) => {
      const [ours = '', theirs = ''] = ['x', 'y'].map((id) => steps.reduce((text, values) => edited(text, [risk(id, values)]), base));
      expect(entries(keepBoth(merge(root, { base, ours, theirs })))).toEqual({ ...entries(ours), ...entries(theirs) });
    });
    await fc.assert(property, RUNS);
  });

  it('names both lines where both sides changed one key', () => {
    const owned = (owner: string) => edited('', [{ action: 'set', section: 'triage', id: 'x', values: { owner } }]);
    const texts = { base: owned('a'), ours: owned('b'), theirs: owned('c') };
    expect(() => entries(keepBoth(merge(shop(), texts)))).toThrow(':6: this key appears twice, here and at line 5');
    expect(() => entries(merge(shop(), texts))).toThrow(':5: this is a conflict marker');
  });
});

it('removes the marks of an entry with it', () => {
  const base = edited('', [draft('risks', 0)]);
  expect(edited(base, [draft('risks', 1), { ...draft('risks', 1), action: 'remove' }])).toBe(base);
});

it('inserts an entry before the one with the next id', () => {
  const answers = (...numbers: number[]) => numbers.map((n) => draft('answers', n));
  const text = edited(oldFile(answers(4, 0, 8)), answers(9, 2, 6));
  expect(parseValidAnswers(FILE, text).items.map(({ item }) => item)).toEqual(['3.1', '5.1', '1.1', '7.1', '9.1', '10.1']);
});
