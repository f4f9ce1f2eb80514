import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { toChecklist, type Review } from '../../src/index.ts';
import { toHtml, toMarkdown, toSummary } from '../../src/report/index.ts';
import { ACTING } from '../support/hostile.ts';
import { fallacies } from '../support/real-cli.ts';
import { answeredDemo, HOSTILE_TEXT, RISK_TITLES } from './answered-demo.ts';
import { DEMO_DATE } from './reviews.ts';

const RENDERERS = {
  md: toMarkdown,
  checklist: toChecklist,
  summary: (review: Review) => toSummary(review, { colours: false }),
  html: (review: Review) => toHtml(review, { source: () => undefined, rulePage: () => undefined }),
};

async function reviewOf(root: string): Promise<Review> {
  const { code, stdout, stderr } = await fallacies(root, 'review', '--date', DEMO_DATE, '--format', 'json');
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout) as Review;
}

let plain: Promise<Review> | undefined;
let hostile: Promise<Review> | undefined;
const answered = (): Promise<Review> => (plain ??= reviewOf(answeredDemo()));
const withHostileEntries = (): Promise<Review> => (hostile ??= reviewOf(answeredDemo(HOSTILE_TEXT)));

describe.each(Object.entries(RENDERERS))('the format %s', (_format, render) => {
  it("has every reviewer's risk with its author, id, code and marks", async () => {
    const text = await render(await answered());
    for (const [index, title] of RISK_TITLES.entries()) {
      for (const part of [title, `By author-${index}`, `risk-${index}`]) expect(text).toContain(part);
    }
    expect(text).toContain('await bookParcel(String(message.key));');
    expect(text).toMatch(/A crash in between(?:<br>|\n +)loses the record\./);
    expect(text).toMatch(/\[proposed\\?\] Drafted fault|Drafted fault.+\bdraft\b/);
    expect(text).toMatch(/\[recheck\\?\] Outdated fault|Outdated fault.+\brecheck\b/);
  });

  it('has the actions, and counts drafts, stale answers and dismissals', async () => {
    const text = await render(await answered());
    expect(text).toMatch(/Actions[^]+payments team[^]+2027-01-10.+overdue[^]+early-ack[^]+shipping team[^]+2027-02-01/);
    expect(text).toContain('1 proposed answer awaits confirmation.');
    expect(text).toContain('Recheck 1 answer whose code has changed.');
    expect(text).toContain('1 risk or finding was dismissed.');
  });

  it("passes on no control character of a reviewer's text", async () => {
    expect(await render(await withHostileEntries())).not.toMatch(ACTING);
  });

  it.each(['review-v1.json', 'pay/review.json'])('renders the stored review %s', async (name) => {
    const stored = JSON.parse(readFileSync(path.join(import.meta.dirname, '../../fixtures/compatibility', name), 'utf8')) as Review;
    const text = await render(stored);
    expect(text).toContain(stored.statement);
    expect(text).not.toMatch(/undefined|NaN/);
  });
});

it('keeps dismissals, drafts and stale answers in the details, and names each finding', async () => {
  const [opening, details] = toMarkdown(await answered()).split('\n## Appendix\n');
  expect(opening).not.toContain('clock-order');
  expect(details).toMatch(/id `clock-order` \| \*\*Dismissed:\*\* There is one writer\..+\| Ada \|/);
  expect(details).toMatch(/\*\*2\.5: yes\*\*.+\| \**proposed/);
  expect(details).toMatch(/\*\*5\.6: yes\*\*.+\| \**recheck/);
  for (const { fingerprint } of (await answered()).findings) expect(details).toContain(`(id \`${fingerprint.slice(0, 8)}\`)`);
});

it.each([
  ['1.1', /❌ fail .+ fetch has no timeout\. `shipping\/src\/main\.ts:7` \(id `\w{8}`\)$/],
  ['1.6', /◐ partial .+ is not known\. `/],
  ['4.1', /☑ accepted .+ Dismissed: There is one writer\./],
  ['6.3', /❌ fail .+Charged before recorded.+`payments\/src\/main\.ts:20`/],
  ['7.4', /✅ pass .+ Holds: released by finally\. `/],
  ['9.7', /✅ pass .+ Answered yes by Ada: The mesh exports them\./],
])('gives item %s of the checklist the evidence for its verdict', async (id, expected) => {
  const lines = toChecklist(await answered()).split('\n');
  expect(lines.find((line) => line.includes(`**${id} `))).toMatch(expected);
});
