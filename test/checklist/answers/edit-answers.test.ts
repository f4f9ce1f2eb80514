import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseValidAnswers, type EntryEdit, type EntryValues, type Section } from '../../../checklist/answers/index.ts';
import { editAnswers } from '../../support/edit-answers.ts';
import { violations } from '../../support/schemas.ts';

const A = 'a'.repeat(32);
const B = 'b'.repeat(32);
const C = 'c'.repeat(32);
const RISK = { title: 'Lost rows', item: '3.10', severity: 'high' } as const;
const OUTCOME = { outcome: 'accepted', why: 'Rare', expires: '2027-01-01', outcomeBy: 'Bo', outcomeOn: '2026-02-01' } as const;
const DUPLICATE = { outcome: 'rejected', duplicateOf: 'z', outcomeProposed: true, ticket: '#412', confirmedBy: 'Cy' } as const;
const HEAD = 'version: 1\n';
const edited = (text: string, ...edits: EntryEdit[]): string => editAnswers('f.yml', text, edits);
const action =
  (name: EntryEdit['action']) =>
  (section: Section, id: string, values: EntryValues = {}): EntryEdit => ({ action: name, section, id, values });
const set = action('set');
const remove = action('remove');
const NO = set('answers', '3.10', { answer: 'no', why: 'New' });

describe('editing an answers file', () => {
  it.each<[string, string, EntryEdit, string]>([
    ['fills a blank entry', 'answers:\n  3.10: # Why?\n  4.6:\n', NO, 'answers:\n  3.10: # Why?\n    answer: no\n    why: New\n  4.6:\n'],
    [
      'fills blank keys',
      'answers:\n  3.10:\n    why: # c\n    answer:\n    by:\n',
      NO,
      'answers:\n  3.10:\n    why: New # c\n    answer: no\n',
    ],
    [
      'follows the indentation',
      'answers:\n    4.6: N',
      NO,
      'answers:\n    "3.10":\n        answer: no\n        why: New\n        # end of 3.10\n    4.6: N',
    ],
    ['follows flow style', 'answers:\n  4.6: {answer: N}\n', NO, 'answers:\n  "3.10": { answer: no, why: New }\n  4.6: {answer: N}\n'],
    ['keeps spelling', 'Answers:\n  3.10:\n    Answer:  N\n    WHY: see #412\n', NO, 'Answers:\n  3.10:\n    Answer:  N\n    WHY: New\n'],
    ['keeps mixed line endings', 'answers:\r\n  3.10: no\n  4.6: no\r\n', remove('answers', '3.10'), 'answers:\r\n  4.6: no\r\n'],
    ['drops a key', 'triage:\n  X: { owner: a, proposed: y }\n', set('triage', 'X', { owner: 'a' }), 'triage:\n  X: { owner: a }\n'],
    [
      'keeps the id of a renamed risk',
      'risks:\n-\n- { title: Old, item: 1.1, severity: low }\n',
      set('risks', 'old', { title: 'New', item: '1.1', severity: 'low' }),
      'risks:\n-\n- { title: New, item: 1.1, severity: low, id: old }\n',
    ],
    [
      'writes an author that equals the default',
      'by: a\ntriage:\n  x: { owner: b }\n',
      set('triage', 'x', { owner: 'c', by: 'a' }),
      'by: a\ntriage:\n  x: { owner: c, by: a }\n',
    ],
    [
      'splits a group',
      `hotspots:\n  ${A}: { answer: y, also: [${B}, ${C}] }\n`,
      set('hotspots', A, { answer: 'no' }),
      `hotspots:\n  ${A}: { answer: no }\n  "${B}": { answer: y, also: [${C}] }\n`,
    ],
    [
      'removes one of a group',
      `hotspots:\n  ${A}: { answer: y, also: ${B} }\n`,
      remove('hotspots', B),
      `hotspots:\n  ${A}: { answer: y }\n`,
    ],
  ])('%s', (_, before, edit, after) => {
    expect(edited(HEAD + before, edit)).toBe(HEAD + after);
  });

  it.each<[string, EntryEdit, RegExp]>([
    ['answers:\n  3.10: &a { answer: yes }\n  4.6: *a', NO, /f.yml:3: .*another entry \(answers 4.6\)/],
    ['answers:\n  4.6: maybe', NO, /f.yml:3: the answer must be/],
    ['on: 2020-01-01', NO, /its own `on`/],
    ['by: somebody else', NO, /its own `by`/],
    [`hotspots:\n  ${A}: no`, set('hotspots', B, { answer: 'yes', also: [A], proposed: true }), /a draft cannot replace/],
    ['', remove('risks', 'x'), /no such entry/],
    ['', set('answers', '4.6', { owner: 'a' }), /has no answer/],
    ['', set('triage', 'x', { why: 'a' }), /no key `why`/],
    ['', set('triage', 'x', { due: 'soon' }), /not a date/],
  ])('refuses an edit of %j', (text, edit, message) => {
    expect(() => edited(HEAD + text, edit)).toThrow(message);
  });

  it('starts a file that matches the schema', () => {
    const places = [
      { path: 'app/[id].ts', line: 1, endLine: 3, digest: '1:00' },
      { path: 'a.ts', line: 2 },
    ];
    const text = edited(
      '',
      NO,
      set('risks', 'x', { ...RISK, places, proposed: true }),
      set('hotspots', A, { answer: 'yes', also: ['1'.repeat(32)] }),
      set('risks', 'y', { ...RISK, ...OUTCOME }),
      set('risks', 'y2', { ...RISK, ...DUPLICATE }),
      set('hotspots', C, { answer: 'no', risk: 'x', ticket: 'OPS-1', confirmedBy: 'Cy' }),
      set('triage', B, { due: '2027-01-31' }),
    );
    expect(violations('answers', parse(text))).toEqual([]);
    expect(parseValidAnswers('f.yml', text).risks).toMatchObject([{ ...RISK, places }, OUTCOME, DUPLICATE]);
  });
});

const LAYOUTS = [
  `${HEAD}risks: # keep 1\n- { title: x, item: 1.1, severity: low }\nanswers:\nrisks:\n  - title: y\n    item: 1.1\n    severity: low\nanswers:\n  4.6: no\n`,
  '# keep 1',
  `${HEAD}answers: {} # keep 1\nrisks: []\nhotspots: ~\ntriage:\n  # keep 2\n...\n`,
  `{"version":1,"answers":{"3.10":"no","4.6":{"answer":,"why"}},"risks":[{"title":"x","item":"1.1","severity":"low"}]}`,
  `{ # keep 1\n  version: 1,\n  answers: {\n    3.10: no, # keep 2\n    4.6: { answer: y,\n      proposed: y } # keep 3\n  },\n}\n`,
  `${HEAD}answers:\n  1.1: &a { answer: no, owner: a } # keep 1\n  3.10: *a\n  4.6:\n    <<: *a\n    why: #412\nhotspots:\n  ${A}:\n    answer:\n    also: [${B}, ${C}]\n  ${B}: no`,
  `---
Version: 1
by: team # keep 1
on: 2020/1/1
Risks:
# keep 2
-   proposed: yes
    title: X
    item: 1.1
    severity: LOW
    places:
    - a.ts:1 # inner
    - b.ts:2
    reason: |+ # inner
      # text

answers:
\u00A0\u00A0 3.10:
      answer: Y
      why: two
        lines

   # keep 3
   '4.6':
      why: "a" #1
hotspots:
   ${A.toUpperCase()}:
      also: ${B}, ${C}
      answer: n
   # keep 4
   ${B}:
`,
];

describe('any edits of any layout', () => {
  const syntax = fc.constantFrom(...Array.from(' \n\r\t\0\u0085\u00A0\u2028\uFEFF\uFFFD\uD800#:,-?"\'\\{]&*|a1'), 'null', ' #4', '---');
  const text = fc.oneof(fc.string({ unit: syntax }), fc.string({ unit: 'binary' }), fc.string()).filter((value) => value.trim() !== '');
  const targets = fc.constantFrom(
    ...['3.10', '4.6', '9.1'].map((id) => set('answers', id, { answer: 'yes' })),
    ...[A, B, C].flatMap((id) => [[], [A], [B, C]].map((also) => set('hotspots', id, { answer: 'no', also }))),
    ...[OUTCOME, DUPLICATE].map((outcome) => set('risks', 'x', { ...RISK, ...outcome })),
    set('hotspots', A, { answer: 'no', risk: 'x', ticket: 'https://example.com/1?a#2', confirmedBy: 'Cy' }),
    ...['x', 'y'].flatMap((id) => [set('risks', id, RISK), set('triage', id, { due: '2027-01-01' })]),
  );
  const steps = fc.array(fc.tuple(targets, fc.constantFrom('set', 'remove'), text, fc.boolean()), { maxLength: 6 });

  function authors(source: string): Map<string, string | undefined> {
    const { items, hotspots = [], risks = [], triage = [] } = parseValidAnswers('f.yml', source);
    return new Map([
      ...items.map(({ item, by }) => [`answers ${item}`, by] as const),
      ...hotspots.flatMap(({ fingerprint, also = [], by }) => [fingerprint, ...also].map((id) => [`hotspots ${id}`, by] as const)),
      ...risks.map(({ id, by }) => [`risks ${id}`, by] as const),
      ...triage.map(({ id, by }) => [`triage ${id}`, by] as const),
    ]);
  }

  it('read back as given, and keep the comments and line endings', async () => {
    const property = fc.property(fc.constantFrom(...LAYOUTS), fc.constantFrom('\n', '\r\n', '\r'), steps, (layout, ending, chosen) => {
      let source = `# keep 0\n${layout}`.replaceAll('\n', ending);
      for (const [{ section, id, values }, wanted, by, cites] of chosen) {
        const key = `${section} ${id}`;
        const name = authors(source).has(key) ? wanted : 'set';
        const places = cites ? [{ path: 'a b/[c].ts', line: 1, digest: '1:0' }] : [];
        const given = { ...values, ...(section === 'answers' && { why: by }), by, on: '2026-01-01', places };
        source = edited(source, action(name)(section, id, given));
        expect(authors(source).get(key)).toBe(name === 'remove' ? undefined : by.trim());
      }
      expect(source.match(/# keep [1-9]/g)).toEqual(layout.match(/# keep [1-9]/g));
      expect(source.replaceAll(ending, '')).not.toMatch(/[\r\n]/);
    });
    await fc.assert(property, {
      numRuns: Number(process.env.PROPERTY_RUNS ?? 100),
      seed: Number(process.env.PROPERTY_SEED ?? 1),
    });
  });
});

it.each(['', 'version: 1\r\nrisks: []\r\n# End\r\n', '{ version: 1 }'])('adds a batch to %j as it adds single entries', (text) => {
  const edits = ['a', 'b', 'c', 'd'].map((id): EntryEdit => ({
    action: 'set',
    section: 'risks',
    id,
    values: { title: id, item: '4.6', severity: 'high', reason: 'Why.', places: [{ path: 'a.js', line: 1 }] },
  }));
  expect(editAnswers('a.yml', text, edits)).toBe(edits.reduce((before, edit) => editAnswers('a.yml', before, [edit]), text));
});
