import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { toChecklist, type Review } from '../../src/index.ts';
import { toHtml, toMarkdown, toSummary } from '../../src/report/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { answeredDemo } from './answered-demo.ts';
import { DEMO_DATE } from './reviews.ts';

const PAGES = {
  md: toMarkdown,
  summary: (review: Review) => toSummary(review, { colours: false }),
  html: (review: Review) => toHtml(review, { source: () => undefined, rulePage: () => undefined }),
};
const merged = async (review: Review): Promise<string> =>
  (await fallacies(scratch({ 'a.json': JSON.stringify(review) }), 'merge', 'a.json')).stdout;
const occurrences = (text: string, part: string): number => text.split(part).length - 1;

async function reviewWith(root: string, entries: object = {}): Promise<Review> {
  writeFileSync(path.join(root, 'design-review.yml'), JSON.stringify({ version: 1, by: 'Ada', on: '2027-01-04', ...entries }));
  const { code, stdout, stderr } = await fallacies(root, 'review', '--date', DEMO_DATE, '--format', 'json');
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout) as Review;
}

function service(): string {
  return scratch({
    'package.json': '{ "name": "api", "scripts": { "start": "node main.js" }, "dependencies": { "express": "5.1.0" } }',
    'main.js': [
      "import express from 'express';",
      'const app = express();',
      ...Array.from({ length: 7 }, (_, index) => `app.get('/r${index}', async () => { await fetch('https://rates.example/${index}'); });`),
      "app.get('/all', async () => Promise.all(app.locals.ids.map((id) => fetch(`https://rates.example/${id}`, { signal: AbortSignal.timeout(900) }))));",
      "import Acme from 'acme-sdk';",
      'const acme = new Acme({ apiKey: process.env.ACME_KEY });',
      "app.get('/acme', async () => { await acme.orders.list(); });",
      'app.listen(80);',
    ].join('\n'),
  });
}

describe('drafts and answers', () => {
  let review: Review;
  let built: Review | undefined;
  beforeEach(async () => {
    review = built ??= await reviewWith(answeredDemo(), {
      risks: ['low', 'high', 'critical', 'medium'].map((severity) => ({
        title: `Draft ${severity}`,
        item: '2.2',
        severity,
        proposed: true,
      })),
      answers: { '2.5': { answer: 'no', why: 'Checkout shows a blank page.' } },
      triage: { 'double-payment': { dismissed: 'Test mode only', proposed: true }, 'early-ack': { owner: 'Bo', proposed: true } },
    });
  });

  it.each(Object.entries(PAGES))('leads with the high and critical drafts, and marks them, in %s', async (_format, render) => {
    const [, top = ''] = (await render(review)).split(/Top risks|Ask in the meeting/);
    expect(top.match(/Draft \w+(?=.+\bdraft\b)|moves money/g)?.slice(0, 3)).toEqual(['Draft critical', 'Draft high', 'moves money']);
    expect(top).not.toContain('Draft low');
    expect(top).toMatch(/Recorded in \S*design-review\.yml:1/);
  });

  it.each(Object.entries({ ...PAGES, merged }))(
    'marks a proposed dismissal, and gives the reason for a no, in %s',
    async (_format, render) => {
      const text = await render(review);
      expect(text).toMatch(/moves money.+dismissal proposed|dismissal proposed.+moves money/);
      expect(text).toContain('Reason to dismiss: Test mode only.');
      expect(text).toContain('Checkout shows a blank page.');
      expect(text).not.toContain('? Answered no.');
    },
  );
});

describe('a small service', () => {
  let review: Review;
  let built: Review | undefined;
  beforeEach(async () => {
    review = built ??= await reviewWith(service());
  });
  const firstHotspot = () =>
    review.guidelines.flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots))[0] ?? expect.unreachable('no hotspot');

  it('has each message and risk once in Markdown, with every place and id', () => {
    const text = toMarkdown(review);
    expect(occurrences(text, 'fetch has no timeout')).toBe(1);
    for (const { consequence } of review.systemRisks ?? []) expect(occurrences(text, consequence)).toBe(1);
    expect(text).toMatch(/9\.3 .+ See risk `no-drain`\./);
    expect(review.findings.length).toBeGreaterThanOrEqual(7);
    for (const { location, fingerprint } of review.findings) {
      expect(occurrences(text, `main.js:${location.start.line}\` (id \`${fingerprint.slice(0, 8)}\`)`)).toBe(1);
    }
    const byCause = [...text.matchAll(/^Under Open items by cause: (.+)\.$/gm)].flatMap(([, ids = '']) => ids.split(', '));
    expect(text.match(/\*\*\d+\.\d+ /g)).toHaveLength(61 - byCause.length);
    expect(text).not.toContain(review.tool.homepage);
  });

  it.each([true, false])('states a hotspot of several items once (among the questions: %s)', (isAsked) => {
    const hotspot = firstHotspot();
    const guidelines = review.guidelines.map((one) => ({ ...one, items: one.items.map((item) => ({ ...item, hotspots: [hotspot] })) }));
    const text = toMarkdown({ ...review, guidelines, ...(!isAsked && { questions: [] }) });
    expect(occurrences(text, hotspot.question)).toBe(1);
    expect(occurrences(text, hotspot.fingerprint.slice(0, 8))).toBe(1);
    expect(text).toMatch(isAsked ? /10\.5 .+ See question \d\./ : /10\.5 .+ See item 1\.1\./);
  });

  it.each([
    ['list', 0],
    ['another list', 1],
  ])('asks one question for each cause: %s', async (cause, times) => {
    const first = { ...firstHotspot(), cause: 'list' };
    const hotspots = [first, { ...first, cause, question: 'Is this one short?', fingerprint: 'f'.repeat(32) }];
    const guidelines = review.guidelines.map((one) => ({
      ...one,
      items: one.items.map((item) => (item.id === '2.2' ? { ...item, hotspots } : item)),
    }));
    for (const render of [PAGES.md, PAGES.html]) {
      const text = await render({ ...review, guidelines, questions: [] });
      expect(occurrences(text, 'Is this one short?')).toBe(times);
      expect(text).toContain('ffffffff');
    }
  });

  it('leaves all but the worst routes to HTML', async () => {
    expect(toMarkdown(review)).toContain('3 more routes in the HTML and JSON reviews.');
    expect(occurrences(await PAGES.html(review), '<td>request</td>')).toBe(8);
  });

  it('gives the reason for a no to a hotspot in place of its question', async () => {
    const { fingerprint, question } = firstHotspot();
    const answered = await reviewWith(service(), { hotspots: { [fingerprint]: { answer: 'no', why: 'It waits for ever.' } } });
    for (const render of [toMarkdown, toChecklist, PAGES.summary, PAGES.html]) {
      expect(await render(answered)).toContain('It waits for ever.');
      // The details in HTML keep each question beside its answer.
      expect((await render(answered)).split('id="details"')[0]).not.toContain(question);
    }
  });

  it.each(['finding', 'risk'])('marks only the place that the draft for a %s would dismiss', async (kind) => {
    const finding = review.findings.find(({ rule, location }) => rule === 'require-timeout' && location.start.line === 5);
    const id = kind === 'risk' ? 'no-timeout' : String(finding?.fingerprint);
    const drafted = await reviewWith(service(), { triage: { [id]: { dismissed: 'Unused', places: ['main.js:5'], proposed: true } } });
    expect(toMarkdown(drafted).match(/dismissal proposed.+?\): /g)).toEqual([expect.stringMatching(/\*\* `main\.js:5` \(id `\w+`\): $/)]);
    expect(toChecklist(drafted)).toMatch(/1\.1 .+dismissal proposed/);
  });
});
