import { renameSync, rmSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { LiveDisk } from '../../src/discover/index.ts';
import { Workspace } from '../../src/engine/index.ts';
import { analyse, InputError, openWorkspace, type Analysis } from '../../src/index.ts';
import { write } from '../cache/cached-check.ts';
import { checkoutService, PAYMENTS } from '../support/checkout-service.ts';
import { CountingFacts } from '../support/counting-facts.ts';
import { scratch } from '../support/scratch.ts';

const FETCH = "await fetch('https://stock.example/items');\n";
const LOCAL_PAYMENTS = PAYMENTS.replace(/await fetch.*/, 'console.log(id);');
const places = ({ findings }: Analysis): readonly string[] =>
  findings.filter(({ suppression }) => suppression === undefined).map(({ location }) => location.path);
const dataOf = (analysis: Analysis): Analysis => ({ ...analysis, sites: [] });

describe.each([
  ['just written', 0],
  ['older', 60_000],
])('on a disk with files that are %s', (_, age) => {
  it.each<[string, (root: string) => void]>([
    ['an edit', (root) => write(root, 'src/payments.ts', LOCAL_PAYMENTS)],
    ['a new file', (root) => write(root, 'src/stock/load.ts', FETCH)],
    ['a rename', (root) => renameSync(path.join(root, 'src'), path.join(root, 'lib'))],
    ['a deletion', (root) => rmSync(path.join(root, 'src/payments.ts'))],
    ['new settings', (root) => write(root, 'src/fallacies.config.json', '{ "preset": "all" }')],
    ['an extended file', (root) => write(root, 'base.json', '{ "preset": "all" }')],
    ['a manifest', (root) => write(root, 'package.json', '{')],
    ['an ignore file', (root) => write(root, '.gitignore', 'payments.ts')],
    ["git's exclude file", (root) => write(root, '.git/info/exclude', 'payments.ts')],
  ])('%s is noticed', async (_name, change) => {
    const settings = { 'fallacies.config.json': '{ "extends": "./base.json" }', 'base.json': '{}' };
    const root = scratch({ ...checkoutService, ...settings, '.gitignore': '' });
    const before = dataOf(await analyse({ root }));
    // Lets the clock of the file system advance.
    await new Promise((resolve) => setTimeout(resolve, age === 0 ? 0 : 20));
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + age);
    onTestFinished(() => clock.mockRestore());
    const [asked, unasked] = [openWorkspace({ root }), openWorkspace({ root })] as const;
    expect([dataOf(asked.judge()), dataOf(unasked.judge()), asked.refresh()]).toEqual([before, before, false]);
    change(root);
    expect([asked.refresh(), asked.refresh()]).toEqual([true, false]);
    const after = dataOf(await analyse({ root }));
    expect(after).not.toEqual(before);
    expect([dataOf(asked.judge()), dataOf(unasked.judge())]).toEqual([after, after]);
  });
});

describe('a workspace', () => {
  it('recovers from invalid settings', () => {
    const root = scratch({ 'a.ts': FETCH, 'fallacies.config.json': '{' });
    const workspace = openWorkspace({ root });
    expect(() => workspace.judge()).toThrow(InputError);
    write(root, 'fallacies.config.json', '{}');
    expect(places(workspace.judge())).toEqual(['a.ts']);
  });

  it('does not count a new mtime or a swap file as a change', () => {
    const root = scratch(checkoutService);
    const workspace = openWorkspace({ root });
    workspace.judge();
    utimesSync(path.join(root, 'src/payments.ts'), 1, 1);
    write(root, 'src/.payments.ts.swp', '');
    expect(workspace.refresh()).toBe(false);
  });

  it('keeps the layout and all other facts after an atomic save, even above the size limit', () => {
    const root = scratch(checkoutService);
    const [facts, files] = [new CountingFacts(1), new LiveDisk(root)] as const;
    const workspace = new Workspace({ root, contexts: ['server'] }, { facts, files });
    workspace.judge();
    facts.taken();
    const open = vi.spyOn(files, 'open');
    write(root, 'src/payments.new', LOCAL_PAYMENTS);
    renameSync(path.join(root, 'src/payments.new'), path.join(root, 'src/payments.ts'));
    expect(places(workspace.judge())).toEqual([]);
    expect(facts.taken()).toEqual(['src/payments.ts']);
    expect(open).not.toHaveBeenCalled();
  });
});
