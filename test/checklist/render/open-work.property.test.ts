import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { severities, type Review } from '../../../checklist/index.ts';
import { write } from '../answers/shop.ts';
import { SIGNED } from '../../support/answer-project.ts';
import { ALL_ROWS, RETRIES, seatShop } from '../../support/seat-shop.ts';
import { answerBatch, fallacies } from '../../support/real-cli.ts';
import { violations } from '../../support/schemas.ts';
import { verdictsIn } from './reviews.ts';

const PROBLEMS = 3;
const [LAST_DAY, LATER] = ['2090-01-31', '2090-02-01'];
const OUTCOMES: Partial<Record<string, object>> = {
  fixed: { fixed: true, why: 'Done' },
  reopened: { fixed: true },
  accepted: { accept: 'Rare', expires: LATER },
  expired: { accept: 'Rare', expires: LAST_DAY },
};
const risk = fc.record({
  severity: fc.constantFrom(...severities),
  item: fc.constantFrom('1.1', '4.6', '10.5'),
  state: fc.constantFrom('open', 'open', 'draft', ...Object.keys(OUTCOMES)),
  due: fc.constantFrom('2020-01-01', '2040-01-01'),
});
const meeting = fc.record({
  fixesTimeout: fc.boolean(),
  risks: fc.array(risk, { maxLength: 12, size: 'max' }),
  responses: fc.array(fc.constantFrom('none', 'dismissed', 'assigned', 'covered'), { minLength: PROBLEMS, maxLength: PROBLEMS }),
});

const between = (text: string, start: string, end: string): string => text.split(start)[1]?.split(end)[0] ?? '';

/** `high Title` for each row that names one of the titles. */
function workIn(text: string, row: RegExp, titles: readonly string[]): string[] {
  return text.split(row).flatMap((part) => {
    const [title] = titles.filter((one) => part.includes(one)).sort((a, b) => part.indexOf(a) - part.indexOf(b));
    const severity = /\b(?:critical|high|medium|low|hotspot)\b/.exec(part.toLowerCase())?.[0];
    return title === undefined || severity === 'hotspot' || part.includes('no longer found') ? [] : `${severity} ${title}`;
  });
}

it('every format prints the same open work, with the same severities and in the same order, and the same ten verdicts', async () => {
  const root = seatShop(ALL_ROWS + RETRIES);
  const run = async (...argv: string[]) => (await fallacies(root, ...argv)).stdout;
  const found = (JSON.parse(await run('review', '--json')) as Review).systemRisks.filter(({ practice }) => !practice);
  expect(found.length).toBeGreaterThanOrEqual(PROBLEMS);
  expect(found.slice(0, PROBLEMS).map(({ id }) => id)).toContain('no-timeout');
  const code = readFileSync(path.join(root, 'src/main.js'), 'utf8');
  const record = async (entries: readonly object[], ...flags: string[]) => {
    if (entries.length === 0) return;
    const result = await answerBatch(root, entries, ...flags);
    expect(result.code, result.stderr).toBe(0);
  };

  await fc.assert(
    fc.property(meeting, async ({ risks: drawn, responses: given, fixesTimeout }) => {
      const isFixed = ({ id }) => fixesTimeout && id === 'no-timeout';
      const responses = given.map((response, index) => (isFixed(found[index]) ? 'assigned' : response));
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
      write(root, 'src/main.js', code);
      await record(entries(false));
      await record(entries(true), '--proposed');
      await record([
        ...risks.flatMap(({ id, state }) => (OUTCOMES[state] ? { id, ...OUTCOMES[state] } : [])),
        ...responses.flatMap((response, index) => (answers[response] ? { id: found[index].id, ...answers[response] } : [])),
        { meeting: 'approved' },
      ]);
      await record(risks.flatMap(({ id, state }) => (state === 'reopened' ? { id, reopen: true } : [])));
      if (fixesTimeout) write(root, 'src/main.js', code.replace("/today'", "/today', { signal: AbortSignal.timeout(900) }"));
      const open = [
        ...risks.filter(({ state }) => state !== 'fixed' && state !== 'accepted'),
        ...found.filter(
          (problem, index) => !isFixed(problem) && responses[index] !== 'dismissed' && !(responses[index] === 'covered' && cover),
        ),
      ];

      const page = (format: string) => run('review', '--format', format, '--date', LATER);
      // `merge` gets a report from before the acceptances ended.
      write(root, 'review.json', await run('review', '--json', '--date', LAST_DAY));
      const review = JSON.parse(await page('json')) as Review;
      const label = ({ severity, title }) => `${severity} ${title}`;
      const expected = review.openWork.map(label);
      expect(violations('review', review)).toEqual([]);
      expect(expected.toSorted()).toEqual(open.map(label).sort());
      const ranks = review.openWork.map(({ severity }) => severities.indexOf(severity));
      expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));

      const merged = (format: string) => run('merge', 'review.json', '--format', format, '--date', LATER);
      const [html, md, summary, brief] = [await page('html'), await page('md'), await page('summary'), await page('brief')];
      const [mergedMd, mergedHtml] = [await merged('md'), await merged('html')];
      const titles = [...risks, ...found].map(({ title }) => title);
      for (const table of [
        between(html, 'id="actions"', '</table>'),
        between(md, '## Decision record', '\n## '),
        summary.split('Decision record\n')[1].split('☑')[1].split('\n\n')[1],
        between(mergedMd, '## Open work', '\n## '),
        between(mergedHtml, 'id="open-work"', '</section>'),
      ])
        expect(workIn(table, /<tr|\n/, titles)).toEqual(expected);

      const back = risks.filter(({ state }) => state === 'reopened' || state === 'expired').map(({ id }) => `${id} true`);
      expect((review.conclusion.meeting.since.risks ?? []).map(({ id, reopened }) => `${id} ${reopened}`).sort()).toEqual(back.sort());
      for (const text of [html, md, summary, brief, mergedMd, mergedHtml].map((one) => one.replace(/\s+/g, ' '))) {
        expect(Number(/Since that meeting, [^.]*?(\d+) risk/.exec(text)?.[1] ?? 0)).toBe(back.length);
        expect(text.includes('no longer found')).toBe(fixesTimeout);
      }

      const serious = expected.filter((work) => /^(?:critical|high)/.test(work));
      const start = workIn(between(html, 'id="start"', '</ol>'), /<li/, titles);
      expect(start.slice(0, serious.length)).toEqual(serious);
      expect(start.length).toBeLessThanOrEqual(Math.max(3, serious.length));
      for (const text of [md, summary])
        expect(
          workIn(
            between(text, 'Start here\n', text.includes('Risks from reviewers\n') ? 'Risks from reviewers\n' : 'Dependencies\n'),
            /^ *\d+\. /m,
            titles,
          ),
        ).toEqual(start);
      expect(
        workIn(
          between(brief, 'Start here', '\n\n'),
          /\n(?=\S)/,
          titles.map((title) => title.slice(0, 30)),
        ),
      ).toEqual(start.slice(0, 3).map((work) => work.slice(0, work.indexOf(' ') + 31)));

      const counts = severities.flatMap((severity) => {
        const { length } = open.filter((work) => work.severity === severity);
        return length > 0 ? `${length} ${severity}` : [];
      });
      expect(between(html, '<header class="title"', '</header>').match(/\d+ (?:critical|high|medium|low)/g) ?? []).toEqual(counts);
      for (const text of [md, summary, mergedMd, mergedHtml]) expect(/ open \\?\(([^\\)]+)/.exec(text)?.[1] ?? '').toBe(counts.join(', '));
      const verdicts = review.guidelines.map(({ standing }) => standing.label);
      for (const text of [html, md, summary, brief, await page('checklist'), mergedMd, mergedHtml])
        expect(verdictsIn(text, review)).toEqual(verdicts);
      for (const { guidelines, id } of review.openWork.filter((work) => !risks.some((one) => one.id === work.id && one.state === 'draft')))
        expect(
          guidelines.map((number) => verdicts[number - 1]),
          id,
        ).toEqual(guidelines.map(() => 'Fails'));
    }),
    { seed: 2027, numRuns: 15, endOnFailure: true },
  );
}, 180_000);
