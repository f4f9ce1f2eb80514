import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { chooseRules, hotspotsIn, judgeFile, Workspace, type World } from '../../src/engine/index.ts';
import { write } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

const FIXTURES = path.resolve(import.meta.dirname, '../../fixtures');
/** `EDITED_FIXTURE_STEP=1` edits every fixture. */
const STEP = Number(process.env.EDITED_FIXTURE_STEP ?? 25);
/** Moves every offset, and the ids of values and calls. */
const PRELUDE = 'const prelude = String(1);\n';

const caller = (limit: number): string => `import axios from 'axios';
import { timeout } from './options';
export const limit = ${limit};
axios.get('https://a.example', { timeout });`;

function open(options: string) {
  const root = scratch({ 'a.ts': '', 'options.ts': options });
  const workspace = new Workspace({ root, contexts: ['server'] });
  const worlds = new Set<World>();
  function type(text: string): string {
    workspace.refresh();
    const world = workspace.local.worldWith('a.ts', { text });
    worlds.add(world);
    return world
      .sites('a.ts')
      .deadlines.map(({ deadline }) => deadline.kind)
      .join();
  }
  return { root, type, worlds };
}

it('imports stay linked through keystrokes and saves of the file, until one of them changes', () => {
  const { root, type, worlds } = open('export const timeout = 900;');
  expect([type(caller(1)), type(caller(2))]).toEqual(['set', 'set']);
  write(root, 'a.ts', caller(2));
  expect([type(caller(3)), worlds.size]).toEqual(['set', 1]);
  write(root, 'options.ts', 'export const timeout = 0;');
  expect(type(caller(3))).toBe('none');
});

it('an import that leads back to the file sees each new text', () => {
  const { type } = open("import { limit } from './a';\nexport const timeout = limit;");
  expect([900, 0, 900].map(caller).map(type)).toEqual(['set', 'none', 'set']);
});

it('the results of earlier texts are released', () => {
  const { type, worlds } = open('export const timeout = 900;');
  for (let edit = 0; edit < 120; edit += 1) type(caller(edit));
  expect(worlds.size).toBe(3);
});

it.each(['rules', 'repositories'])(
  'an edit leaves no stale result in fixtures/%s',
  (folder) => {
    const root = path.join(FIXTURES, folder);
    const all = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => /\.[jt]s$/.test(file));
    const files = all
      .sort()
      .filter((_, index) => index % STEP === 0)
      .map((file) => file.replaceAll(path.sep, '/'));
    const { local } = new Workspace({ root, contexts: ['server'] });
    const chosen = chooseRules({ preset: 'all' }, local.repository.settings.for(''));
    function judge(file: string, text: string) {
      const world = local.worldWith(file, { text });
      const judged = judgeFile(world, world.sites(file), chosen);
      return { world, results: [judged.judgements, hotspotsIn(judged, world), world.warnings] };
    }
    const reused = files.filter((file) => {
      const text = readFileSync(path.join(root, file), 'utf8');
      const before = judge(file, `${text}\n`);
      const after = judge(file, PRELUDE + text);
      // Typing in another file ends the reuse.
      local.worldWith('another.ts', { text: '' });
      expect.soft(after.results, file).toEqual(judge(file, PRELUDE + text).results);
      return after.world === before.world;
    });
    expect(reused.length / files.length).toBeGreaterThan(0.7);
  },
  600_000,
);

it('does not link the text of the last keystroke again when it is saved', () => {
  const root = scratch({ 'a.ts': caller(0), 'options.ts': 'export const timeout = 900;' });
  const workspace = new Workspace({ root, contexts: ['server'] });
  const worldWith = (limit: number): World => workspace.local.worldWith('a.ts', { text: caller(limit) });
  const typed = worldWith(1).sources.file('a.ts');
  worldWith(0).sites('a.ts');
  write(root, 'a.ts', caller(1));
  workspace.refresh();
  const next = worldWith(2);
  expect(worldWith(1)).not.toBe(next);
  expect(worldWith(1).sources.file('a.ts')).toBe(typed);
});
