import fc from 'fast-check';
import { expect, it } from 'vitest';
import { severities, type Review } from '../../checklist/index.ts';
import { write } from '../answers/shop.ts';
import { SIGNED } from '../support/answer-project.ts';
import { ALL_ROWS, RETRIES, seatShop } from '../support/seat-shop.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';

const PROBLEMS = 3;
const risk = fc.record({
  severity: fc.constantFrom(...severities),
  item: fc.constantFrom('1.1', '4.6', '10.5'),
  state: fc.constantFrom('open', 'open', 'draft', 'fixed'),
  due: fc.constantFrom('2020-01-01', '2040-01-01'),
});
const meeting = fc.record({
  risks: fc.array(risk, { maxLength: 12, size: 'max' }),
  responses: fc.array(fc.constantFrom('none', 'dismissed', 'assigned', 'covered'), { minLength: PROBLEMS, maxLength: PROBLEMS }),
});

const between = (text: string, start: string, end: string): string => text.split(start)[1]?.split(end)[0] ?? '';

/** `high Title` for each row that names one of the titles. */
function workIn(text: string, row: RegExp, titles: readonly string[]): string[] {
  return text.split(row).flatMap((part) => {
    const [title] = titles.filter((one) => part.includes(one)).sort((a, b) => part.indexOf(a) - part.indexOf(b));
    const severity = /\b(?:critical|high|medium|low|to check)\b/.exec(part.toLowerCase())?.[0];
    return title === undefined || severity === 'to check' ? [] : `${severity} ${title}`;
  });
}

it('every format prints the same open work, with the same severities and in the same order', async () => {
  const root = seatShop(ALL_ROWS + RETRIES);
  const run = async (...argv: string[]) => (await fallacies(root, ...argv)).stdout;
  const found = (JSON.parse(await run('review', '--json')) as Review).systemRisks.filter(({ practice }) => !practice);
  expect(found.length).toBeGreaterThanOrEqual(PROBLEMS);
  const record = async (entries: readonly object[], ...flags: string[]) => {
    if (entries.length === 0) return;
    const { code, stderr } = await answerBatch(root, entries, ...flags);
    expect(code, stderr).toBe(0);
  };

  await fc.assert(
    fc.asyncProperty(meeting, async ({ risks: drawn, responses }) => {
      const risks = drawn.map((one, index) => ({ ...one, id: `hazard-${index}`, title: `Hazard ${index} strikes` }));
      const cover = risks.find(({ state }) => state === 'open');
      const entries = (isDraft: boolean) =>
        risks
          .filter(({ state }) => (state === 'draft') === isDraft)
          .map(({ id, title, severity, item, due }) => ({ id, risk: title, severity, item, due, reason: 'Seen.', place: 'src/main.js:6' }));
      const answers = {
        none: undefined,
        dismissed: { dismiss: 'Harmless' },
        assigned: { owner: 'Bo' },
        covered: cover && { coveredBy: cover.id },
      };
      write(root, 'design-review.yml', SIGNED);
      await record(entries(false));
      await record(entries(true), '--proposed');
      await record([
        ...risks.flatMap(({ id, state }) => (state === 'fixed' ? { id, fixed: true, why: 'Done' } : [])),
        ...responses.flatMap((response, index) => (answers[response] ? { id: found[index].id, ...answers[response] } : [])),
      ]);
      const open = [
        ...risks.filter(({ state }) => state !== 'fixed'),
        ...found.filter((_, index) => responses[index] !== 'dismissed' && !(responses[index] === 'covered' && cover)),
      ];

      const json = await run('review', '--json');
      write(root, 'review.json', json);
      const review = JSON.parse(json) as Review;
      const label = ({ severity, title }) => `${severity} ${title}`;
      const expected = review.openWork.map(label);
      expect(violations('review', review)).toEqual([]);
      expect(expected.toSorted()).toEqual(open.map(label).sort());
      const ranks = review.openWork.map(({ severity }) => severities.indexOf(severity));
      expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));

      const page = (format: string) => run('review', '--format', format);
      const [html, md, summary, brief] = [await page('html'), await page('md'), await page('summary'), await page('brief')];
      const [mergedMd, mergedHtml] = [await run('merge', 'review.json'), await run('merge', 'review.json', '--format', 'html')];
      const titles = [...risks, ...found].map(({ title }) => title);
      for (const table of [
        between(html, 'id="actions"', '</table>'),
        between(md, '## Decision record', '\n## '),
        between(summary, '☐ Approved\n\n', '\n\n'),
        between(mergedMd, '## Open work', '\n## '),
        between(mergedHtml, 'id="open-work"', '</section>'),
      ])
        expect(workIn(table, /<tr|\n/, titles)).toEqual(expected);

      const serious = expected.filter((work) => /^(?:critical|high)/.test(work));
      const start = workIn(between(html, 'class="card agenda"', '</ol>'), /<li/, titles);
      expect(start.slice(0, serious.length)).toEqual(serious);
      expect(start.length).toBeLessThanOrEqual(Math.max(3, serious.length));
      for (const text of [md, summary]) expect(workIn(between(text, 'Start here\n', 'Summary\n'), /^ *\d+\. /m, titles)).toEqual(start);
      expect(workIn(brief, /\n/, titles)).toEqual(start.slice(0, Number(/the first (\d+)/.exec(brief)?.[1] ?? Infinity)));

      const counts = severities.flatMap((severity) => {
        const { length } = open.filter((work) => work.severity === severity);
        return length > 0 ? `${length} ${severity}` : [];
      });
      expect(between(html, '<header class="title"', '</header>').match(/\d+ (?:critical|high|medium|low)/g) ?? []).toEqual(counts);
      for (const text of [md, summary, brief, mergedMd, mergedHtml])
        expect(/ open \\?\(([^\\)]+)/.exec(text)?.[1] ?? '').toBe(counts.join(', '));
      const tiles = (text: string) => [...text.matchAll(/class="tally"[^>]*>([^<]+)/g)].map(([, tally]) => tally);
      expect(tiles(html)).toHaveLength(10);
      expect(tiles(mergedHtml)).toEqual(tiles(html));
    }),
    { seed: 2027, numRuns: 15, endOnFailure: true },
  );
}, 180_000);
