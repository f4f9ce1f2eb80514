import { beforeEach, describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { toHtml, toMarkdown as markdownOf, toSummary } from '../../src/report/index.ts';
import { ACTING } from '../support/hostile.ts';
import { fallacies } from '../support/real-cli.ts';
import { concludedDemo, HOSTILE_TEXT } from './answered-demo.ts';
import { DEMO, DEMO_DATE, withoutConclusion } from './reviews.ts';

const toMarkdown = (review: Review) => markdownOf(review, { evidence: true });
const FORMATS = {
  md: toMarkdown,
  summary: (review: Review) => toSummary(review, { colours: false, evidence: true }),
  html: (review: Review) => toHtml(review, { source: () => undefined, rulePage: () => undefined }, { evidence: true }),
};
const occurrences = (text: string, part: string): number => text.split(part).length - 1;
const row = (review: Review, start: string) =>
  toMarkdown(review)
    .split('\n')
    .find((line) => line.startsWith(`| ${start}`));
const reviewOf = async (root: string) =>
  JSON.parse((await fallacies(root, 'review', '--date', DEMO_DATE, '--format', 'json')).stdout) as Review;

let demo: Review;
let concluded: Review;
let built: readonly [Review, Review] | undefined;
beforeEach(async () => {
  [demo, concluded] = built ??= [await reviewOf(DEMO), await reviewOf(concludedDemo(HOSTILE_TEXT))];
});

describe.each(Object.entries(FORMATS))('the evidence in %s', (_format, render) => {
  const headings = async (review: Review) =>
    (await render(review)).match(
      /(?<=^|^## |<h2>)(?:Recommendation|Summary|Agenda|Decision \d|(?:Other top|Top) risks|Ask in|The ten|The map|Actions|Scope and)/gm,
    );

  it('has its parts in order, and none of the conclusion', async () => {
    expect(await headings(concluded)).toEqual(['Summary', 'Top risks', 'Ask in', 'The ten', 'The map', 'Actions', 'Scope and']);
    expect(await render(concluded)).not.toMatch(ACTING);
  });

  it('says that it is evidence only, and leaves out the empty parts, without a reviewer', async () => {
    const evidence = { ...withoutConclusion(demo), reviewerRisks: [], actions: [] };
    expect(await headings(evidence)).toEqual(['Summary', 'Top risks', 'Ask in', 'The ten', 'The map', 'Scope and']);
    expect(await render(evidence)).toMatch(/Evidence only\..+No reviewer has read the code.+fallacies skill/);
  });

  it('states the reason of each risk once and whole', async () => {
    const reasonOf = (id: string) => `${'a long reason '.repeat(40)}of ${id}.`;
    const reviewerRisks = (concluded.reviewerRisks ?? []).map((risk) => ({ ...risk, reason: reasonOf(risk.id) }));
    const text = await render({ ...concluded, reviewerRisks });
    expect(reviewerRisks.map(({ id }) => occurrences(text, reasonOf(id)))).toEqual([1, 1, 1, 1, 1, 1]);
    expect(occurrences(text, 'A repeated request charges or pays twice.')).toBe(1);
  });
});

describe('a guideline', () => {
  it('has its worst failure, or else what held, beside its question', () => {
    const evidence = withoutConclusion(demo);
    expect(row(evidence, 'G7 ')).toContain('payments can still write after it has lost its lock');
    expect(row(evidence, 'G8 ')).toContain('Held at the checked places: Coordination through a proven service. 2 questions are open.');
    const guidelines = evidence.guidelines.map((one) => ({ ...one, items: one.items.filter(({ id }) => id !== '8.1') }));
    expect(row({ ...evidence, guidelines }, 'G8 ')).toMatch(/\? \| \[question\] \| [^|]+ 2 items are open\. \| 0 \|/);
  });
});

it("keeps a critical finding on the page when reviewers' risks fill the first five ranks", () => {
  const systemRisks = (demo.systemRisks ?? []).map((risk) => ({ ...risk, firstPage: false }));
  expect(toMarkdown({ ...withoutConclusion(demo), systemRisks }).split('## The ten')[0]).toContain('moves money through Stripe');
});

it('says what reaches each dependency', () => {
  expect(row(demo, '**Stripe**')).toContain('2 entry points: `POST /orders`, `POST /charges` | 8 s');
  expect(row(demo, '**api.carrier.example**')).toContain('| none set |');
});

it('says in the terminal how many changes it leaves out, and which new risks were only confirmed', () => {
  const at = { path: 'a.ts', line: 1, column: 1 };
  const entries = Array.from({ length: 7 }, (_, index) => ({ id: `r${index}`, what: 'It repeats', at, confirmed: index > 0 }));
  const reviewers = { new: entries, closed: [], recheck: [], dismissed: [], unchanged: 0 };
  const changes = { since: { date: DEMO_DATE }, new: [], fixed: [], unchanged: 0, notCompared: [], verdicts: [], notes: [], reviewers };
  const text = FORMATS.summary({ ...demo, changes });
  expect(text).toContain('7 new (1 from reviewers, 6 confirmed)');
  expect(text).toMatch(/\[confirmed\] It repeats\n[^]+ 2 more /);
});
