import { cpSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { toChecklist, type Review } from '../../src/index.ts';
import { toHtml, toMarkdown } from '../../src/report/index.ts';
import { write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { itemOf, server } from '../system/support.ts';
import { DEMO, DEMO_DATE } from './reviews.ts';

/** Each format's checklist as plain text, with an item or a group's label at the start of a line. */
const FORMATS = {
  checklist: (review: Review) => plain(toChecklist(review).split('\n## Actions')[0] ?? ''),
  md: (review: Review) => plain(/<summary>G1 [^]+<summary>G10 [^]+?<\/details>/.exec(toMarkdown(review))?.[0] ?? ''),
  html: async (review: Review) => {
    const html = await toHtml(review, { source: () => undefined, rulePage: () => undefined });
    return plain(/<details id="g1"[^]+id="item-10\.\d"[^]+?<details id=/.exec(html)?.[0].replaceAll(/<(?:p|li)\b/g, '\n$&') ?? '');
  },
};

const plain = (markup: string): string => markup.replaceAll(/<[^>]*>|[*`\\]/g, '');

async function reviewOf(root: string): Promise<Review> {
  const { code, stdout, stderr } = await fallacies(root, 'review', '--date', DEMO_DATE, '--format', 'json');
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout) as Review;
}

async function draftedDemo(): Promise<Review> {
  const root = scratch();
  cpSync(DEMO, root, { recursive: true });
  const draft = { severity: 'high', reason: 'The long reason.', places: ['payments/src/credit.ts:8'], proposed: true };
  const risks = [
    { ...draft, id: 'kept-lock', title: 'A crash keeps the lock', item: '7.4' },
    { ...draft, id: 'loop', title: 'One query for each row', item: '2.3' },
    { ...draft, id: 'pool', title: 'The pool has no limit', item: '2.2' },
  ];
  const answers = {
    '2.1': { answer: 'accepted', why: 'Traffic is low.', expires: '2030-01-01' },
    '2.5': { answer: 'yes', why: 'Orders are queued.', proposed: true },
    '5.6': { answer: 'yes', why: 'Nothing is cached.', expires: '2027-01-05' },
    '9.7': { answer: 'yes', why: 'The mesh exports them.' },
  };
  write(root, 'design-review.yml', JSON.stringify({ version: 1, by: 'Ada', on: '2027-01-04', risks, answers }));
  return reviewOf(root);
}

let review: Review;
let built: Review | undefined;
beforeEach(async () => {
  review = built ??= await draftedDemo();
});

it('records which drafts dispute a pass or n/a, and keeps the verdict', () => {
  const disputed = review.guidelines.flatMap(({ items }) => items).filter(({ disputedBy }) => disputedBy !== undefined);
  expect(disputed).toMatchObject([
    { id: '2.3', verdict: 'n/a', disputedBy: ['loop'] },
    { id: '7.4', verdict: 'pass', disputedBy: ['kept-lock'] },
  ]);
  expect(violations('review', review)).toEqual([]);
});

describe.each(Object.entries(FORMATS))('the checklist in %s', (_format, render) => {
  it('groups the items of a guideline, and leaves out empty groups', async () => {
    const second = /G2 [^]+?G3 /.exec(await render(review))?.[0] ?? '';
    const outline = second.match(
      /^(?:Problems|Accepted or dismissed|Checked, nothing found|Questions|Not applicable)$|(?<= )2\.\d(?= [A-Z])/gm,
    );
    expect(outline?.join(' ')).toBe('Problems 2.2 2.3 Accepted or dismissed 2.1 Checked, nothing found 2.4 2.6 Questions 2.5');
  });

  it('asks the question of an open item, and says where to start', async () => {
    const text = await render(review);
    expect(text).not.toMatch(/checked by this tool|Only a person|needs a person|Looked for|Not decided/);
    expect(text).toMatch(/1\.3 .+ When a caller gives up, does the work that it started stop\?/);
    expect(text).toMatch(/6\.5 .+ lost update prevented\? Start at orders\/src\/main\.ts:\d+\./);
  });

  it('gives the sentence of an answer, and marks one that does not count', async () => {
    const text = await render(review);
    expect(text).toMatch(/9\.7 .+Answered yes by Ada.*: The mesh exports them\./);
    expect(text).toMatch(/\[\w+\] Answered yes by Ada: Orders are queued\./);
    expect(text).toMatch(/Nothing is cached\. The answer .+ expired on 2027-01-05\./);
  });

  it('names the risk that disputes an item, without its reason', async () => {
    const text = await render(review);
    expect(text).toMatch(/Disputed pass: 7\.4 [^]+?\[\w+\] Risk kept-lock: A crash keeps the lock\./);
    expect(text).toContain('Disputed n/a: 2.3 ');
    expect(text).toContain('G7 Prefer safety over false progress (1 disputed)');
    expect(text).not.toContain('The long reason.');
  });
});

it("gives a guideline's rating and its reason in the format checklist", () => {
  const entry = { path: 'design-review.yml', line: 1, column: 1 };
  const rating = {
    rating: 'partly',
    why: 'One <b>call</b> hangs',
    next: 'Add a timeout',
    by: 'Ada',
    proposed: true,
    citations: [],
    entry,
  } as const;
  const guidelines = review.guidelines.map((one) => (one.number === 1 ? { ...one, rating } : one));
  const text = toChecklist({ ...review, guidelines });
  expect(text).toMatch(/## G1 .+\n\n.+\?\n\n\*\*Rated partly by Ada\.\*\* \[draft\]<br>Why: One .+hangs.*<br>Next step: Add a timeout/);
  expect(text).not.toContain('<b>');
});

it.each(['api/admin/fill.js', 'api/scripts/fill.js'])('cites the service before %s', async (script) => {
  const code =
    "import pg from 'pg';\nconst db = new pg.Pool();\nexport const save = async () => { await db.query('UPDATE a SET b = 1'); await fetch('https://a.example'); };";
  const api = server('api', "import { save } from './store.js';\napp.post('/a', async (req, res) => { await save(); res.end(); });", {
    pg: '8.16.0',
  });
  const found = await reviewOf(scratch({ ...api, 'api/store.js': code, [script]: code }));
  expect(itemOf(found, '1.1').evidence[0]?.path).toBe('api/store.js');
  expect(toChecklist(found)).toMatch(/1\.1 .+api\/store\.js/);
  expect(toChecklist(found)).toMatch(/6\.5 .+Start at `api\/store\.js/);
});
