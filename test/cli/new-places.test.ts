import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const HEAD = `import express from 'express';
import cron from 'node-cron';
import nodemailer from 'nodemailer';
import { Pool } from 'pg';
const db = new Pool({ connectionTimeoutMillis: 2000, query_timeout: 5000 });
const mailer = nodemailer.createTransport({ socketTimeout: 5000 });
const app = express();
app.listen(3000); db.on('error', console.error);\n`;
const dualWrite = (name) => `app.post('/${name}', async (req, res) => {
  await db.query('INSERT INTO ${name} (name) VALUES ($1)', [req.body.name]);
  await db.query('DELETE FROM invitations WHERE code = $1', [req.body.code]);
  res.end();
});\n`;
const SCHEDULE = "cron.schedule('0 7 * * *', async function morning() { await db.query('SELECT 1'); });\n";
const MAILING = "cron.schedule('0 8 * * *', async function digest() { await mailer.sendMail({}); });\n";
const OLD = dualWrite('members');
const SHOW = ['--new-since', 'HEAD', '--show', 'places'];

const review = async (root: string, ...flags: string[]) =>
  JSON.parse((await fallacies(root, 'review', '--json', ...flags)).stdout) as Review;
const stored = (report) => path.join(scratch({ 'review.json': JSON.stringify(report) }), 'review.json');
const changes = async (root: string, earlier: object, ...flags: string[]) =>
  (await review(root, '--since', stored(earlier), ...flags)).changes.places;
const record = (root: string, entries: object) =>
  write(root, 'design-review.yml', JSON.stringify({ version: 1, by: 'Ada', on: '2026-02-01', ...entries }));
const labels = (places: readonly { kind: string; at: { line: number } }[] = []) => places.map(({ kind, at }) => `${kind} ${at.line}`);

async function branch(before: string, after = before) {
  const dependencies = { express: '5', pg: '8', 'node-cron': '3', nodemailer: '6' };
  const files = { 'package.json': JSON.stringify({ dependencies }), 'main.js': HEAD + before, 'lib/port.js': 'export const port = 80;\n' };
  const root = commitAll(scratch(files));
  const earlier = await review(root);
  write(root, 'main.js', HEAD + after);
  return { root, earlier };
}

describe('review --since and check --show places', () => {
  it.each([
    ['a dual write', OLD, dualWrite('guests') + OLD, ['separate-writes 10']],
    [
      'unawaited work',
      OLD,
      `async function clear() { await db.query('DELETE FROM carts'); } app.post('/clear', () => { clear(); });\n${OLD}`,
      ['unawaited-work 9'],
    ],
    ['a worker', OLD, SCHEDULE + OLD, ['schedule 9']],
    ['a hotspot of a strict rule', OLD, MAILING + OLD, ['unguarded-schedule 9']],
    ['reformatted code', OLD + MAILING, `\n\n${(OLD + MAILING).replaceAll("'", '"')}`, []],
    ['a worker whose hotspot is fixed', MAILING, MAILING.replace('mailer.sendMail({})', "db.query('SELECT 1')"), []],
  ])('agree on %s', async (_name, before, after, expected) => {
    const { root, earlier } = await branch(before, after);
    const [report, reviewed] = [await checkJson(root, ...SHOW), await review(root, '--since', stored(earlier))];
    expect(labels(report.places)).toEqual(expected);
    expect(reviewed.changes.places?.new ?? []).toEqual(report.places);
    expect([...violations('findings', report), ...violations('review', reviewed)]).toEqual([]);
  });

  it('see nothing new in a renamed file', async () => {
    const { root, earlier } = await branch(OLD + SCHEDULE + MAILING);
    git(root, 'mv', 'main.js', 'server.js');
    expect(await changes(root, earlier)).toBeUndefined();
    expect((await checkJson(root, ...SHOW)).places).toEqual([]);
  });

  it('leave out answered places', async () => {
    const { root, earlier } = await branch('', OLD + SCHEDULE + MAILING);
    const [open, ...others] = (await checkJson(root, ...SHOW)).places ?? [];
    expect(others).toHaveLength(2);
    record(root, { hotspots: Object.fromEntries(others.map(({ id }) => [id, { answer: 'yes', why: 'Harmless.' }])) });
    expect((await checkJson(root, ...SHOW)).places).toEqual([open]);
    expect((await changes(root, earlier)).new).toEqual([open]);
  });
});

describe('review --since', () => {
  it('counts and lists the places, and names a rated guideline that gained one', async () => {
    const { root, earlier } = await branch(SCHEDULE, OLD);
    const { guideline } = (await changes(root, earlier)).new[0] ?? expect.unreachable();
    record(root, { guidelines: { 1: { rating: 'met', why: 'Agreed.' }, [guideline]: { rating: 'met', why: 'Agreed.' } } });
    const { stdout } = await fallacies(root, 'review', '--since', stored(earlier));
    expect(stdout).toContain('1 new hotspot to review, 1 gone.');
    expect(stdout).toContain(`gained a hotspot: G${guideline}.`);
    expect(stdout).toMatch(/New hotspot.*members.*Hotspot that is gone.*morning/s);
  });

  it('calls no place new or gone that one review left out', async () => {
    const { root, earlier } = await branch(OLD);
    expect(await changes(root, earlier, 'lib')).toBeUndefined();
    expect(await changes(root, await review(root, 'lib'))).toMatchObject({ new: [], notCompared: [{ kind: 'separate-writes' }] });
  });

  it('refuses damaged places', async () => {
    const { root, earlier } = await branch(OLD);
    const result = await fallacies(root, 'review', '--since', stored({ ...earlier, pageQuestions: [{ places: [{}] }] }));
    expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining('is damaged') as string });
  });

  describe('a report without ids, which lacks rows and words the others differently', () => {
    const CODE = OLD + dualWrite('owners') + SCHEDULE;
    const aged = (report: Review) => ({
      ...report,
      pageQuestions: undefined,
      workers: [],
      inventory: [{ ...report.inventory[0], text: 'Old.' }],
    });

    it('has nothing new in unchanged, reformatted or renamed code', async () => {
      const { root, earlier } = await branch(CODE);
      expect(await changes(root, aged(earlier))).toBeUndefined();
      git(root, 'mv', 'main.js', 'server.js');
      write(root, 'server.js', `\n${HEAD}${CODE.replaceAll(', [', ',\n[')}`);
      expect(await changes(root, aged(earlier))).toBeUndefined();
    });

    it('shows the dual write that was added', async () => {
      const { root, earlier } = await branch(CODE, dualWrite('guests') + CODE);
      expect(labels((await changes(root, aged(earlier))).new)).toEqual(['separate-writes 10']);
    });

    it.each([{ commit: 'f'.repeat(40) }, { commit: '--help' }, { uncommitted: ['main.js'] }])('does not guess with %j', async (fields) => {
      const { root, earlier } = await branch(CODE);
      const places = await changes(root, { ...aged(earlier), repository: { ...earlier.repository, ...fields } });
      expect([places.new, labels(places.notCompared).sort()]).toEqual([[], ['schedule 19', 'separate-writes 15']]);
    });
  });
});

describe('check --show places', () => {
  it('prints the place in each format or refuses, and passes', async () => {
    const { root } = await branch('', OLD);
    const { id } = (await checkJson(root, ...SHOW)).places?.[0] ?? expect.unreachable();
    for (const flag of ['--quiet', ...['terminal', 'compact', 'markdown', 'github'].map((format) => `--format=${format}`)])
      expect(await fallacies(root, 'check', ...SHOW, flag)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining(id.slice(0, 8)) as string,
      });
    for (const flags of [[...SHOW, '--format=sarif'], [...SHOW, '--format=gitlab'], ['--show=places']])
      expect(await fallacies(root, 'check', ...flags)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('--show places needs') as string,
      });
    expect(await checkJson(root, '--new-since', 'HEAD')).not.toHaveProperty('places');
    write(root, 'design-review.yml', 'risks: [');
    expect(await fallacies(root, 'check', ...SHOW)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('without their answers') as string,
    });
  });

  it('keeps to the given paths and to the index', async () => {
    const { root } = await branch('', OLD);
    for (const flag of ['lib', '--staged']) expect((await checkJson(root, ...SHOW, flag)).places).toEqual([]);
    git(root, 'add', '-A');
    for (const flag of ['main.js', '--staged', '--staged-only']) expect((await checkJson(root, ...SHOW, flag)).places).toHaveLength(1);
  });

  it('gives the same report from the cache, whatever the code and the base', async () => {
    const { root } = await branch('');
    const cache = ['--cache-location', scratch()];
    for (const code of [OLD, OLD + MAILING, SCHEDULE + OLD]) {
      write(root, 'main.js', HEAD + code);
      git(root, 'commit', '-qam', 'next');
      for (const ref of ['HEAD', 'HEAD~', 'HEAD~']) {
        const flags = ['--new-since', ref, '--show=places'];
        const report = await checkJson(root, ...flags, ...cache);
        expect(report.places).toHaveLength(ref === 'HEAD' ? 0 : 1);
        expect(report).toEqual(await checkJson(root, ...flags, '--no-cache'));
      }
    }
  });
});

it('merges the progress of each report', async () => {
  const { root, earlier } = await branch(OLD + SCHEDULE);
  record(root, { guidelines: { 1: { rating: 'met', why: 'Agreed.' } } });
  const older = { ...earlier, progress: undefined, repository: { name: 'older' } };
  const { stdout } = await fallacies(root, 'merge', stored(await review(root)), stored(older));
  expect(stdout).toContain('10 questions open, 1 of 10 guidelines rated.');
  expect(stdout).toMatch(/### older\n\n.+earlier release/);
  expect((await fallacies(root, 'merge', stored({ ...earlier, progress: { ...earlier.progress, rated: '<b>' } }))).code).toBe(2);
});
