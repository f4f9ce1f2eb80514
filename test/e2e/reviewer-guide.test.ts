import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { guidelines, openHotspotsOf, shortId, type Review } from '../../checklist/index.ts';
import { installCli, installedCli, runInstalled } from '../support/installed-cli.ts';
import { relativeLinks, tokensOf } from '../support/markdown.ts';
import { slowIt } from '../support/sample.ts';
import { scratch } from '../support/scratch.ts';

const installed = path.resolve(installedCli, '../..');
const guide = path.join(installed, 'docs/design-review/SKILL.md');
const recording = path.join(installed, 'docs/design-review/recording.md');

beforeAll(installCli);

// https://github.com/agentskills/agentskills/blob/main/docs/specification.mdx
it('ships the guide as a valid agent skill that needs no file outside its folder', () => {
  const [before, frontMatter = '', body = ''] = readFileSync(guide, 'utf8').split(/^---\n/m);
  const { name, description, compatibility, ...rest } = parse(frontMatter) as Record<string, string>;
  expect([before, name, rest]).toEqual(['', path.basename(path.dirname(guide)), { license: 'MIT' }]);
  expect(description).toMatch(/^.{1,1024}$/);
  expect(compatibility).toMatch(/^.{1,500}$/);
  expect([guide, recording].flatMap(relativeLinks)).toEqual([]);
  expect(readFileSync(guide, 'utf8').split(/\s+/).length).toBeLessThan(2400);
  const ids = guidelines.flatMap(({ items }) => items.map(({ id }) => id));
  expect(ids).toEqual(expect.arrayContaining([...((body + readFileSync(recording, 'utf8')).match(/\b\d{1,2}\.\d{1,2}\b/g) ?? [])]));
});

slowIt(
  'completes a review with the commands of the guide, then compares and merges it',
  () => {
    const cwd = scratch();
    const read = (name: string): string => readFileSync(path.join(cwd, name), 'utf8');
    cpSync(path.join(installed, 'fixtures/demo'), cwd, { recursive: true });
    rmSync(path.join(cwd, 'design-review.yml'));
    symlinkSync(path.dirname(installed), path.join(cwd, 'node_modules'));
    const run = (script: string): string => {
      const { status, stdout, stderr } = spawnSync('sh', ['-ec', script], { cwd, encoding: 'utf8' });
      expect(status, `${script}\n${stderr}`).toBe(0);
      return stdout;
    };

    const [start = '', ...others] = [guide, recording].flatMap(tokensOf).flatMap((token) => (token.type === 'code' ? token.text : []));
    run(`${start}\nnpx --no-install fallacies review --format json --output before.json\nwait`);
    const [hotspot = 'no hotspot'] = openHotspotsOf(JSON.parse(read('before.json')) as Review).map(({ fingerprint }) =>
      shortId(fingerprint),
    );
    const [listed, recorded] = others.map((script) => run(script.replace('HOTSPOT_ID', hotspot)));
    expect(listed).toContain(hotspot);
    expect(recorded).toMatch(/Guidelines 1, 2, 4, .+ have no rating/);
    expect(read('review.md')).toMatch(
      /Do not take real payments[^]+## Agenda[^]+### D1\. [^]+Ann pays[^]+A customer is charged twice[^]+payments\/src\/main\.ts#L19/,
    );
    expect(read('review.html')).toContain('Can every caller supply a stable key?');

    writeFileSync(path.join(cwd, 'orders/src/main.ts'), read('orders/src/main.ts').replace('status(201)', 'status(202)'));
    runInstalled(cwd, ['review', '--since', 'before.json', '--format', 'json', '--output', 'after.json']);
    const { changes, reviewerRisks } = JSON.parse(read('after.json')) as Review;
    expect(reviewerRisks).toContainEqual(
      expect.objectContaining({ id: 'charge-without-an-order', proposedOutcome: expect.objectContaining({ status: 'fixed' }) as object }),
    );
    expect(changes?.reviewers?.recheck.map(({ id }) => id)).toEqual([hotspot, 'charge-without-an-order', '10.5']);
    expect(runInstalled(cwd, ['merge', 'after.json']).stdout).toMatch(/Charge without an order.*recheck.*await payments\.post/);
  },
  240_000,
);
