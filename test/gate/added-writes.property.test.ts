import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import type { BaselineEntry } from '../../src/gate/index.ts';
import plugin from '../../src/eslint/index.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { CHARGE, declaration, HEAD, PROJECT, RULES, severalWrites, type EditedFile } from '../support/several-writes.ts';

const SEED = Number(process.env.PROPERTY_SEED ?? 1);
const BASELINE = 'fallacies-baseline.json';
const NEW_SINCE = ['--no-baseline', '--new-since', 'HEAD'];
const CONFIGS = ['check', 'recommended'] as const;

const pathsOf = (files: readonly EditedFile[]) => files.map((file) => file.path).sort();
const create = (table: string) => `await prisma.${table}.create({ data: { guest } });`;
const [VISIT, TICKET, INVOICE] = ['visit', 'ticket', 'invoice'].map(create);

/** A repository whose findings are committed and accepted. */
async function accepted(files: Readonly<Record<string, string>>, rules = RULES) {
  const root = commitAll(scratch({ ...PROJECT, ...files }));
  await fallacies(root, 'baseline', ...rules);
  return commitAll(root);
}

async function shown(root: string, ...argv: string[]) {
  const { findings } = await checkJson(root, ...RULES, ...argv);
  return findings.map(({ location }) => location.path).sort();
}

function lint(root: string, name: (typeof CONFIGS)[number], file: string, text = readFileSync(path.join(root, file), 'utf8')) {
  const messages = new Linter({ cwd: root }).verify(text, [plugin.configs.parser, plugin.configs[name]], path.join(root, file));
  return messages.filter(({ ruleId, message }) => /require-(?:fencing|idempotency-key)/.test(`${ruleId} ${message}`));
}

function editTraits(root: string, edit: (traits: BaselineEntry['traits']) => object) {
  const { findings } = JSON.parse(readFileSync(path.join(root, BASELINE), 'utf8')) as { findings: BaselineEntry[] };
  write(root, BASELINE, JSON.stringify({ version: 1, findings: findings.map((entry) => ({ ...entry, traits: edit(entry.traits) })) }));
}

describe('of all edits to a retry or lock, only an added write brings its finding back', async () => {
  const files = await severalWrites(SEED);
  const before = Object.fromEntries(files.flatMap((file) => Object.entries(file.before)));
  const grown = files.filter(({ addsWrite }) => addsWrite);
  function save(root: string) {
    for (const file of Object.keys(before)) rmSync(path.join(root, file));
    for (const [file, text] of files.flatMap(({ after }) => Object.entries(after))) write(root, file, text);
  }

  it('on the command line', async () => {
    const root = await accepted(before);
    save(root);
    git(root, 'add', '-A');
    expect(await shown(root, '--no-baseline')).toEqual(pathsOf(files));
    for (const gate of [[], NEW_SINCE, ['--staged'], ['--staged-only', ...NEW_SINCE]])
      expect(await shown(root, ...gate), gate.join(' ')).toEqual(pathsOf(grown));
    expect((await fallacies(root, 'baseline', '--prune', ...RULES)).stdout).toContain(`; ${grown.length} new, not added`);
    expect(await shown(root)).toEqual(pathsOf(grown));
    await fallacies(root, 'baseline', ...RULES);
    expect(await shown(root)).toEqual([]);
  });

  it.each(CONFIGS)('under configs.%s, before and after a save', async (name) => {
    const root = await accepted(before);
    const inOneFile = files.filter((file) => Object.keys(file.after).join() === Object.keys(file.before).join());
    const unsaved = inOneFile.filter((file) => lint(root, name, file.path, file.after[file.path]).length > 0);
    expect(pathsOf(unsaved)).toEqual(pathsOf(inOneFile.filter(({ addsWrite }) => addsWrite)));
    save(root);
    expect(pathsOf(files.filter((file) => lint(root, name, file.path).length > 0))).toEqual(pathsOf(grown));
  });
});

describe('an added write', () => {
  const FILE = 'src/admit.ts';
  const retried = (...steps: string[]) => HEAD + declaration('admit', 'loop', steps);

  it('is given as the reason', async () => {
    const root = await accepted({ [FILE]: retried(VISIT) });
    write(root, FILE, retried(VISIT, TICKET));
    const reason = 'is shown again because a write was added to it: it now has 2, and had 1 in';
    expect(await fallacies(root, 'check', ...RULES)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`${FILE}:4: this accepted require-idempotency-key finding ${reason} the baseline`) as unknown,
    });
    expect((await fallacies(root, 'check', ...RULES, ...NEW_SINCE)).stderr).toContain(`${reason} the merge base`);
    for (const name of CONFIGS)
      expect(lint(root, name, FILE)).toMatchObject([
        { messageId: 'none', message: expect.stringContaining(`${reason} the baseline.`) as unknown },
      ]);
    expect(violations('findings', await checkJson(root, ...RULES))).toEqual([]);
    expect(violations('baseline', JSON.parse(readFileSync(path.join(root, BASELINE), 'utf8')))).toEqual([]);
  });

  it('is accepted by an entry that lists no writes, until pruning adds them', async () => {
    const root = await accepted({ [FILE]: retried(VISIT) });
    editTraits(root, (traits) => ({ ...traits, writes: undefined }));
    write(root, FILE, retried(VISIT, TICKET));
    expect([await shown(root), lint(root, 'recommended', FILE)]).toEqual([[], []]);
    const notes = async () => (await checkJson(root, ...RULES)).notes;
    expect(await notes()).toEqual([
      expect.stringMatching(/1 entry is too old to notice a write.*`npx --no-install fallacies baseline --prune`/),
    ]);
    await fallacies(root, 'baseline', '--prune', ...RULES);
    expect(await notes()).toEqual([]);
    expect(await shown(root)).toEqual([]);
    write(root, FILE, retried(VISIT, TICKET, INVOICE));
    expect(await shown(root)).toEqual([FILE]);
  });

  it('may be a caller of a wrapper, which an older entry notices once it is pruned', async () => {
    const wrapped = (...paths: string[]) => `import axios from 'axios'; import pRetry from 'p-retry';
const post = (path: string, body: object) => pRetry(() => axios.post(path, body, { timeout: 900 }), { retries: 3, randomize: true });
${paths.map((one) => `export const ${one} = (amount: number) => post('https://bank.example/${one}', { amount });`).join('\n')}`;
    const root = await accepted({ [FILE]: wrapped('charges', 'payouts') });
    editTraits(root, (traits) => ({ ...traits, sends: undefined, effect: undefined }));
    expect(await checkJson(root, ...RULES)).toMatchObject({ findings: [], notes: [expect.stringContaining('1 entry is too old')] });
    write(root, FILE, wrapped('charges', 'payouts', 'transfers'));
    expect([await shown(root), lint(root, 'check', FILE)]).toEqual([[], []]);
    await fallacies(root, 'baseline', '--prune', ...RULES);
    expect(await checkJson(root, ...RULES)).toMatchObject({ findings: [], notes: [] });

    const grown = wrapped('charges', 'payouts', 'transfers', 'refunds');
    expect(lint(root, 'check', FILE, grown)).toMatchObject([{ message: expect.stringContaining('it now has 4, and had 3') as unknown }]);
    write(root, FILE, grown);
    await fallacies(root, 'baseline', '--prune', ...RULES);
    const report = await checkJson(root, ...RULES);
    expect(violations('findings', report)).toEqual([]);
    expect(
      report.findings.flatMap(({ related }) => related.filter(({ isSender }) => isSender)).map(({ location }) => location.start.line),
    ).toEqual([3, 4, 5, 6]);
  });

  it.each([
    ['sends', [{ name: 'a' }]],
    ['effect', 'reed'],
    ['passing', 'a'],
  ])('cannot be compared with damaged %s', async (name, value) => {
    const root = await accepted({ [FILE]: retried(VISIT) });
    editTraits(root, (traits) => ({ ...traits, [name]: value }));
    expect(await fallacies(root, 'check')).toMatchObject({ code: 2, stderr: expect.stringContaining(`as "${name}"`) as unknown });
  });

  it.each(['loop', 'lock'] as const)('may replace another in a %s, unless it is the first to move money', async (shape) => {
    const withSecond = (step: string) => HEAD + declaration('admit', shape, [VISIT, step]);
    const root = await accepted({ [FILE]: withSecond(TICKET) });
    write(root, FILE, withSecond(create('badge')));
    expect(await shown(root)).toEqual([]);
    write(root, FILE, withSecond(CHARGE));
    await fallacies(root, 'baseline', '--prune', ...RULES);
    expect([await shown(root), await shown(root, ...NEW_SINCE)]).toEqual([[FILE], [FILE]]);
    expect(lint(root, 'recommended', FILE)[0].message).toContain('it now concerns money, and did not in the baseline');
    await fallacies(root, 'baseline', ...RULES);
    expect(await shown(root)).toEqual([]);
  });

  it('may replace the only write of a callback', async () => {
    const root = await accepted({ [FILE]: HEAD + declaration('admit', 'retryHelper', [VISIT]) });
    write(root, FILE, HEAD + declaration('admit', 'retryHelper', [TICKET]));
    expect([await shown(root, '--no-baseline'), await shown(root), await shown(root, ...NEW_SINCE)]).toEqual([[FILE], [], []]);
  });

  it.each(['loop', 'retryHelper'] as const)('is new if it replaces the payment of a %s by another', async (shape) => {
    const root = await accepted({ [FILE]: HEAD + declaration('admit', shape, [CHARGE]) });
    write(root, FILE, HEAD + declaration('admit', shape, [CHARGE.replace('charges', 'refunds')]));
    expect([await shown(root), await shown(root, ...NEW_SINCE)]).toEqual([[FILE], [FILE]]);
  });

  it.each(['retryHelper', 'lockHelper'] as const)('is not one that returns from a helper to the callback of a %s', async (shape) => {
    const helper = `async function step(guest: string) {\n${CHARGE}\n}`;
    const root = await accepted({ [FILE]: HEAD + declaration('admit', shape, ['await step(guest);', VISIT]) + helper });
    write(root, FILE, HEAD + declaration('admit', shape, [CHARGE, VISIT]));
    expect([await shown(root, '--no-baseline'), await shown(root), await shown(root, ...NEW_SINCE)]).toEqual([[FILE], [], []]);
  });

  it('is new when it returns after pruning', async () => {
    const root = await accepted({ [FILE]: retried(VISIT, TICKET) });
    write(root, FILE, retried(VISIT));
    await fallacies(root, 'baseline', '--prune', ...RULES);
    write(root, FILE, retried(VISIT, TICKET));
    expect(await shown(root)).toEqual([FILE]);
  });

  it('is seen when only the file of a helper changes', async () => {
    const helper = (...steps: string[]) => `${HEAD}export async function step(guest: string) {\n${steps.join('\n')}\n}`;
    const root = await accepted({
      [FILE]: `import { step } from './step';\n${retried('await step(guest);')}`,
      'src/step.ts': helper(VISIT),
    });
    write(root, 'src/step.ts', helper(VISIT, TICKET));
    git(root, 'add', '-A');
    for (const gate of [[], NEW_SINCE, ['--changed', 'HEAD'], ['--staged', ...NEW_SINCE]])
      expect(await shown(root, ...gate)).toEqual([FILE]);
  });

  it('is not confused with two similar retries that change places and names', async () => {
    const both = (first: string[], second: string[], names: string) =>
      HEAD + declaration(names[0], 'loop', first) + declaration(names[1], 'loop', second);
    const root = await accepted({ [FILE]: both([VISIT], [VISIT, TICKET], 'ab') });
    for (const [first, second] of [
      [[VISIT, TICKET], [VISIT]],
      [[VISIT], [VISIT, TICKET]],
    ]) {
      write(root, FILE, both(first, second, 'cd'));
      expect([await shown(root), await shown(root, ...NEW_SINCE)]).toEqual([[], []]);
    }
    write(root, FILE, both([VISIT, INVOICE], [VISIT, TICKET], 'ab'));
    expect((await checkJson(root, ...RULES)).findings.map(({ location }) => location.start.line)).toEqual([4]);
  });

  it('is seen under a leader that made none', async () => {
    const leading = (work: string) => `${HEAD}let isLeader = false;
const guest = String(process.pid);
setInterval(async () => {
  isLeader = (await redis.set('invoices:leader', guest, 'PX', 10_000, 'NX')) === 'OK';
  if (!isLeader) return;
  ${work}
}, 3000);`;
    const root = await accepted({ [FILE]: leading('') }, []);
    write(root, FILE, leading(VISIT));
    for (const gate of [[], NEW_SINCE])
      expect((await checkJson(root, ...gate)).findings.map(({ rule }) => rule)).toEqual(['no-homegrown-leader-election']);
  });

  it.each(CONFIGS)('is not one that a caller makes safe, under configs.%s', async (name) => {
    const post = "await fetch('https://api.stripe.com/v1/charges', { method: 'POST', body: guest, headers });";
    const text = retried(VISIT, post).replace('guest: string', 'guest: string, headers');
    const caller = "import { admit } from './admit';\nexport const run = (id: string) => admit(id, { 'Idempotency-Key': id });";
    const root = await accepted({ [FILE]: text, 'src/run.ts': caller });
    expect([lint(root, name, FILE), lint(root, name, FILE, `\n${text}`)]).toEqual([[], []]);
    expect(lint(root, name, FILE, text.replace(VISIT, `${VISIT} ${TICKET}`))).toHaveLength(1);
  });

  it.each([
    ['the finding', [], ['recommended', 'check']],
    ['one of its writes', [VISIT], ['recommended', 'check']],
  ] as const)('stays marked while typing, if only the whole program shows %s', async (_, own, names) => {
    const service = (...steps: string[]) => `${HEAD}export class Door {
  constructor(private db: any) {}
  ${declaration('admit', 'loop', [...own, ...steps]).replace('export async function', 'async')}}`;
    const main = `${HEAD}import { Door } from './admit';\nexport const run = (id: string) => new Door(stripe).admit(id);`;
    const [charge, refund] = ['charges', 'refunds'].map((kind) => `await this.db.${kind}.create({ amount: 900, customer: guest });`);
    const root = await accepted({ [FILE]: service(charge), 'src/run.ts': main });
    for (const name of names) expect(lint(root, name, FILE, `\n${service(charge)}`)).toEqual([]);
    write(root, FILE, service(charge, refund));
    for (const name of names) {
      expect([lint(root, name, FILE).length, lint(root, name, FILE, `\n${service(charge, refund)}`).length]).toEqual([1, 1]);
      expect(lint(root, name, FILE, service(charge))).toEqual([]);
    }
  });

  it.each([[2], ['a'], [[2]], [null]])('cannot be compared with %j', async (writes) => {
    const root = await accepted({ [FILE]: retried(VISIT) });
    editTraits(root, (traits) => ({ ...traits, writes }));
    expect(await fallacies(root, 'check')).toMatchObject({ code: 2, stderr: expect.stringContaining('as "writes"') as unknown });
  });
});
