import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { marked } from 'marked';
import { expect, it } from 'vitest';
import { DEMO, DEMO_DATE } from './checklist/render/reviews.ts';
import { checkJson, fallacies } from './support/real-cli.ts';
import { scratch } from './support/scratch.ts';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
const blocks = marked.lexer(readme).flatMap((token) => (token.type === 'code' ? [String(token.text)] : []));
const [hazards, corrected] = blocks.filter((block) => block.includes('function checkout'));
const argumentsOf = (pattern: RegExp) => (pattern.exec(readme)?.[1] ?? '').trim().split(' ');

const RULES = ['require-timeout', 'require-idempotency-key', 'require-jitter', 'no-wall-clock-ordering', 'require-fencing'];

it('its first command marks exactly what the comments of its example say', async () => {
  const claimed = hazards
    .split('\n')
    .flatMap((text, index) => RULES.flatMap((rule) => (text.includes(rule) ? `${index + 2} ${rule}` : [])));
  const { findings } = await checkJson(scratch({ 'first.js': hazards }), ...argumentsOf(/^npx --no-install fallacies ([^#]+)/m));
  expect(claimed).toHaveLength(5);
  expect(findings.map(({ location, rule }) => `${location.start.line} ${rule}`)).toEqual(claimed);
});

it('its corrected example passes, and not because a rule cannot decide', async () => {
  const root = scratch({ 'second.js': corrected });
  const { findings, unknown } = await checkJson(root, '--show', 'unknown');
  expect(findings).toEqual([]);
  // The example does not show the client of `accounts`.
  expect(unknown.filter(({ rule }) => RULES.includes(rule))).toMatchObject([{ reason: expect.stringContaining('accounts.updateOne') }]);
});

it('its setting lets missing jitter pass, and still shows it', async () => {
  const [, settings, file] = /`(\{.+require-jitter.+\})` in `(.+?)`/.exec(readme) ?? [];
  const root = scratch({
    'load.js': `import retry from 'p-retry';
export const load = (url) => retry(() => fetch(url, { signal: AbortSignal.timeout(9000) }), { retries: 3 });`,
  });
  const found = expect.stringContaining('require-jitter') as string;
  expect(await fallacies(root, 'check')).toMatchObject({ code: 1, stdout: found });
  writeFileSync(path.join(root, file), settings);
  expect(await fallacies(root, 'check')).toMatchObject({ code: 0, stdout: found });
});

it("its command for a clone prints the tool's own checklist on one screen, with no recorded prose", async () => {
  const { code, stdout, stderr } = await fallacies(path.resolve(DEMO, '../..'), ...argumentsOf(/node dist\/cli\.js (review .+)/));
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(50);
  expect(stdout).toMatch(/Fails +1 Assume[^]+Start here.*\n(?:Critical|High) [^]+review fixtures\/demo --no-answers -o review\.html/);
  expect(stdout).not.toMatch(/checkout team|Recommendation|\bR\d/);
});

it('its demo has one finding of each rule in the example, and a record that is current', async () => {
  const { findings } = await checkJson(DEMO);
  expect(findings.map(({ rule }) => rule).sort()).toEqual([...RULES, 'no-early-ack'].sort());
  const { stdout, stderr } = await fallacies(DEMO, 'check');
  expect(stdout).toMatch(/A redelivered Stripe event.+\n.+UPDATE gift_cards.+\n +│ +\(ledger\.query is repeated\)\n/);
  expect(stderr + (await fallacies(DEMO, 'review', '--date', DEMO_DATE)).stderr).toBe('');
});

it('review --help says what each format is', async () => {
  const { stdout } = await fallacies(DEMO, 'review', '--help');
  const choices = /choices: ([^)]+)/.exec(stdout)[1].match(/\w+/g);
  const described = [...stdout.split('Formats:')[1].matchAll(/^ {2}(\w+(?:, \w+)?) {2,}\w/gm)].flatMap(([, names]) => names.split(', '));
  expect(described.sort()).toEqual(choices.sort());
});

it.each(['md', 'html', 'json', 'brief'])('review --no-answers gives the %s of a repository without the file', async (format) => {
  const root = scratch();
  cpSync(DEMO, root, { recursive: true });
  const review = async (...flags: string[]) => (await fallacies(root, 'review', '--format', format, '--date', DEMO_DATE, ...flags)).stdout;
  const [recorded, ignoring] = [await review(), await review('--no-answers')];
  rmSync(path.join(root, 'design-review.yml'));
  // The brief's next command repeats the flag.
  expect(ignoring.replace(' --no-answers -o ', ' -o ')).toBe(await review());
  expect(ignoring).not.toBe(recorded);
});
