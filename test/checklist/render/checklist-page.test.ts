import { beforeAll, describe, expect, it } from 'vitest';
import type { InventoryKind, Review } from '../../../checklist/index.ts';
import { analyse } from '../../../src/engine/analyse.ts';
import { toHtml, toMarkdown, toSummary } from '../../../checklist/render/index.ts';
import { fallacies } from '../../support/real-cli.ts';
import { runCli } from '../../support/run-cli.ts';
import { scratch } from '../../support/scratch.ts';
import { get, reviewOf, route, server } from '../../system/support.ts';
import { DEMO, DEMO_DATE, visibleWords, withInventory, withRows, withoutScript } from './reviews.ts';

const terminal = (review: Review): string => toSummary(review, { colours: false, evidence: true });
const FORMATS = {
  md: (review: Review) => toMarkdown(review, { evidence: true }),
  summary: terminal,
  html: (review: Review) => toHtml(review, { lines: () => undefined, isRedacted: true, rulePage: () => undefined }, { evidence: true }),
};
const part = (review: Review, heading: string): string =>
  toMarkdown(review)
    .split(/^#+ /m)
    .find((text) => text.startsWith(heading)) ?? '';
const summaryRow = (review: Review, number: number): string =>
  part(review, 'Checklist')
    .split('\n')
    .find((line) => line.startsWith(`| ${String(number)}. `)) ?? '';

const KINDS: readonly (readonly [InventoryKind, number])[] = [
  ['failure-continues', 1],
  ['write-on-failure', 3],
  ['process-state', 5],
  ['check-then-write', 6],
  ['separate-writes', 7],
  ['every-request', 8],
];

let concluded: Review;
let demo: Review;
beforeAll(async () => {
  concluded = JSON.parse((await fallacies(DEMO, 'review', '--date', DEMO_DATE, '--json')).stdout) as Review;
  demo = withRows(concluded, 0);
});

describe.each(Object.entries(FORMATS))('the checklist page in %s', (format, render) => {
  it('has its parts in order, and mentions the skill once', async () => {
    const text = await render(demo);
    expect(
      text.match(
        /(?<=^|^## |<h2>)(?:Other places, by guideline|Start here|Dependencies|Checklist|Decision(?: record)?|What was not seen)(?=$|<\/h2)/gm,
      ),
    ).toEqual(
      format === 'html'
        ? ['Start here', 'Dependencies', 'Decision', 'What was not seen']
        : ['Checklist', 'Start here', 'Dependencies', 'Other places, by guideline', 'Decision record', 'What was not seen'],
    );
    expect(text.match(/fallacies skill/g)).toHaveLength(1);
    expect(withoutScript(text)).not.toMatch(/Start at|cannot answer|No rule decides|\d+ of \d+ (?:pass|fail)|undefined/);
  });

  it('folds the risks that the meeting document states, and keeps the answers and owners', async () => {
    const text = await render(concluded);
    const unfolded = text.replace(/risks from the meeting document<\/summary>[^]+?(?=Answers \(3\))/, '');
    expect(text).toContain('risks from the meeting document');
    for (const { by, on } of concluded.reviewerRisks ?? expect.unreachable()) expect(unfolded).not.toContain(`By ${by} on ${on}`);
    expect(text).toMatch(/Owner: checkout team[^]+Traffic is too low for a breaker/);
  });
});

describe('the fixes', () => {
  it('are those of all serious problems, by severity, in the words of their findings', async () => {
    const blank = JSON.parse((await fallacies(DEMO, 'review', '--no-answers', '--json')).stdout) as Review;
    const fixes = part(blank, 'Start here');
    const serious = blank.openWork.map(({ severity }) => severity).filter((severity) => severity === 'critical' || severity === 'high');
    expect(fixes.match(/(?<=^\d+\. \*\*[^*]+\*\* \()(?:critical|high|medium|low)/gm)).toEqual(serious);
    const { what, fix } = demo.findings.find(({ rule }) => rule === 'require-fencing') ?? expect.unreachable();
    for (const words of [what, fix]) expect(terminal(demo)).toContain(words?.replaceAll('`', ''));
  });

  it('join two problems of one retry', async () => {
    const loop = `import axios from 'axios';\nasync function send() { for (let i = 0; i < 3; i += 1) { try { return await axios.get('https://a.acme.dev', { timeout: 900 }); } catch (error) { console.warn(error); } } }\n`;
    const review = await reviewOf(server('api', loop + route('/a', 'send()')));
    expect(review.openWork.map(({ id }) => id).sort()).toEqual(['permanent-retry', 'retry-storm']);
    expect(part(review, 'Decision record').match(/retries|retried/gi)).toHaveLength(2);
  });

  it('name the place that the advice is for, where the places need different advice', async () => {
    const code = `import axios from 'axios';\n${route('/a', "fetch('https://a.acme.dev')")}`;
    expect(part(await reviewOf(server('api', code)), 'Start here')).toMatch(/lack a timeout.+\n.+\*Fix:\* .+AbortSignal/);
    const mixed = await reviewOf(server('api', code + route('/b', "axios.get('https://b.acme.dev')")));
    expect(part(mixed, 'Start here')).toMatch(/lack a timeout.+\n.+main\.js:\d.+\*Fix here:/);
  });
});

describe('a guideline', () => {
  it('is no problem for lack of a practice that nearly every service lacks', async () => {
    const review = await reviewOf(server('api', route('/a', get('https://a.acme.dev'))));
    expect(review.systemRisks.filter(({ practice }) => practice).map(({ id }) => id)).toEqual(
      expect.arrayContaining(['no-breaker', 'no-decision-record']),
    );
    expect(summaryRow(review, 2)).toContain('| For the team | Not seen: a circuit breaker for a.acme.dev |');
    expect(summaryRow(review, 10)).toContain('| For the team | Not seen: recent decision records |');
  });

  it.each(KINDS)('shows five rows of %s under guideline %i, and folds the rest', (kind, number) => {
    const { inventory } = withRows(demo, 8);
    const review = withInventory(
      { ...demo, systemRisks: [] },
      inventory.map((row) => ({ ...row, kind })),
    );
    const [visible = '', folded = ''] = part(review, `${String(number)}. `).split('<summary>3 more</summary>');
    expect([visible, folded].map((text) => text.match(/Row \d/g)?.length)).toEqual([5, 3]);
    expect(summaryRow(review, number)).toMatch(/☐ To judge \| (?:.+; )?8 /);
    expect(terminal(review)).toMatch(/Row 4 cache is kept\.\n +… 3 more\n/);
  });

  it('lists every schedule, with the replicas that run it', async () => {
    const code = `import cron from 'node-cron';\ncron.schedule('0 * * * *', async function remind() { await ${get('https://a.acme.dev')}; });`;
    const review = await reviewOf(server('api', code, { 'node-cron': '3.0.3' }));
    expect(review.workers).toMatchObject([{ kind: 'schedule', startedBy: 'every replica' }]);
    expect(part(review, '7. ')).toMatch(
      /several replicas.+\n +- \[\S*main\.js:6\] The scheduled task `remind` is started by every replica\./,
    );
  });

  it('lists a finding that a comment ignores with its reason, unless it has none or has expired', async () => {
    const call = (comment: string): string =>
      `// fallacies-ignore-next-line require-timeout ${comment}\n${route('/a', "fetch('https://a.acme.dev')")}`;
    const review = await reviewOf(
      server(
        'api',
        call('-- slow by design by @ada until 2999-01-01') +
          call('-- a sidecar ends it') +
          call('') +
          call('-- for now by @ada until 2020-01-01'),
      ),
    );
    expect(part(review, 'Accepted in the code')).toMatch(/main\.js:6.+ada until 2999-01-01/);
    expect(part(review, 'Accepted in the code')).toMatch(/main\.js:8.+ignored: a sidecar ends it/);
    expect(part(review, 'Start here').match(/(?<=main\.js:)\d+(?=.+\[ignored in the code, not accepted\])/g)).toEqual(['10', '12']);
    expect(part(review, '10. ')).toMatch(/main\.js:8.+without an owner.+main\.js:7/);
  });
});

it.each([
  [
    "import Redis from 'ioredis';\nexport const cache = new Redis();",
    /^\*\*Not followed:\*\* calls through a client of Redis \(\[\S*main\.js:6\]\)/m,
  ],
  ['', /^# .+\n\n.+\n\n.+\n\n## Checklist/],
])('names a store whose calls were not followed above the summary: %j', async (code, expected) => {
  expect(toMarkdown(await reviewOf(server('api', code))).split('| Guideline')[0]).toMatch(expected);
});

it('folds more until a crowded page has at most 1,800 words, and drops nothing', async () => {
  const name = '`OrderService.checkout` writes `orders` and `payments` with no common transaction.';
  const inventory = KINDS.flatMap(([kind]) =>
    withRows(demo, 40).inventory.map((row) => ({ ...row, kind, text: `${name} ${row.text}`, also: [{ ...row.at, line: 99 }] })),
  );
  const small = await reviewOf(server('api', route('/a', "fetch('https://a.acme.dev').then((response) => response.json())")));
  const [roomy = '', crowded = ''] = [small, withInventory(demo, inventory)].map((review) => toMarkdown(review));
  expect(visibleWords(crowded)).toBeLessThanOrEqual(1800);
  expect([roomy, crowded].map((page) => page.includes('<summary>Details</summary>'))).toEqual([false, true]);
  expect(crowded.match(/Row \d+ /g)).toHaveLength(240);
  expect(crowded).toContain('Add a preStop sleep');
});

it('says in the terminal how many changes it leaves out, and which new risks were only confirmed', () => {
  const at = { path: 'a.ts', line: 1, column: 1 };
  const entries = Array.from({ length: 7 }, (_, index) => ({ id: `r${String(index)}`, what: 'It repeats', at, confirmed: index > 0 }));
  const reviewers = { new: entries, closed: [], recheck: [], dismissed: [], unchanged: 0 };
  const changes = { since: { date: DEMO_DATE }, new: [], fixed: [], unchanged: 0, notCompared: [], verdicts: [], notes: [], reviewers };
  const text = terminal({ ...demo, changes });
  expect(text).toContain('7 new (1 from reviewers, 6 confirmed)');
  expect(text).toMatch(/\[confirmed\] It repeats\n[^]+ 2 more /);
});

it.each([
  [true, [], /^Design review: /],
  [false, [], /^# Design review checklist \(Part 2\.7\): /],
  [true, ['--format', 'md'], /^# Design review checklist \(Part 2\.7\): /],
])('with a terminal: %s, and the flags %j, starts with %s', async (isTerminal, flags, start) => {
  const cwd = scratch(server('api'));
  const { stdout } = await runCli(['review', ...flags], { cwd, analyse, terminal: isTerminal, env: { NO_COLOR: '1' } });
  expect(stdout).toMatch(start);
});
