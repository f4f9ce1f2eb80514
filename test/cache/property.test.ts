import { rmSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { layOut } from '../support/lay-out.ts';
import { apply, changes as codeChanges, START, type Change } from '../support/repository-changes.ts';
import { checkBoth, type Checked } from './cached-check.ts';
import { cached, cachedAndFresh } from './cached-review.ts';
import { scratch } from '../support/scratch.ts';

const numRuns = Number(process.env.PROPERTY_RUNS ?? 15);
const timeout = 20_000 + numRuns * 5_000;
const seed = Number(process.env.PROPERTY_SEED ?? 1);

const STRAY_PATHS = ['list.txt', 'notes.md', 'out.json', 'api/out.json', 'api/src/run.log', 'tmp/today/notes.md', 'deploy/plan.md'];
/** These look like stray files, but the analysis reads them or uses their existence. */
const READ_PATHS = ['docs/adr/0001-queue.md', 'api/requirements.txt', 'api/index.html', 'api/jobs.json', 'k8s/out.json', 'api/.env.txt'];
const otherPath = fc.constantFrom(...STRAY_PATHS, ...READ_PATHS);
const otherText = fc.constantFrom('', 'Date: 2001-01-01', '{ "handler": "src/load.loadInvoices", "timeout": 5 }');
const changes = fc.oneof(
  { weight: 6, arbitrary: codeChanges },
  { weight: 2, arbitrary: fc.record({ write: otherPath, text: otherText }) },
  { weight: 1, arbitrary: fc.record({ remove: otherPath }) },
);

function isStray(change: Change): boolean {
  return ('write' in change && STRAY_PATHS.includes(change.write)) || ('remove' in change && STRAY_PATHS.includes(change.remove));
}

type Run = Checked & { readonly isNamed?: true };

/** Compares a cached and a fresh run at the start and after each change. With `named`, a run on that file comes first. */
async function replay(sequence: readonly Change[], named?: string): Promise<readonly Run[]> {
  const [root, cache] = [layOut(new Map([...START, ['.git/HEAD', '']])), layOut({})];
  try {
    const runs: Run[] = [await checkBoth(root, cache)];
    for (const change of sequence) {
      apply(root, change);
      if (named !== undefined) runs.push({ ...(await checkBoth(root, cache, named)), isNamed: true });
      const run = await checkBoth(root, cache);
      if (isStray(change) && run.output.code !== 2) expect(run.reused).toBe('everything');
      runs.push(run);
    }
    return runs;
  } finally {
    for (const directory of [root, cache]) rmSync(directory, { recursive: true });
  }
}

it('reused verdicts give a finding its full severity when generated code starts to use a function', async () => {
  const [before, after] = await replay([
    { write: 'api/src/routes.ts', text: "// @generated\nimport { loadInvoices } from './load';\nloadInvoices();" },
  ]);
  expect(before?.output.stdout).toContain('No use of this code');
  expect(after?.output.stdout).not.toContain('No use of this code');
  expect(after?.reused).toBe('verdicts');
});

it(
  'a cached run equals a fresh one after any edits, additions, renames and deletions',
  async () => {
    const seen = new Set<Checked['reused']>();
    const mixedFacts = new Set<string>();
    const namedFile = fc.constantFrom(undefined, undefined, 'api/src/main.ts', 'lib/src/client.ts');
    const property = fc.property(fc.array(changes, { minLength: 2, maxLength: 8 }), namedFile, async (sequence, named) => {
      for (const { reused, loaded, parsed, isNamed, output } of await replay(sequence, named)) {
        expect(output.stderr).not.toContain('internal error');
        if (output.code !== 2) seen.add(reused);
        if (loaded.length > 0 && parsed.length > 0) mixedFacts.add(isNamed ? 'named' : 'full');
      }
    });
    await fc.assert(property, { numRuns, seed });
    expect([...seen].sort()).toEqual(['everything', 'nothing', 'verdicts']);
    // Both kinds of run have linked stored facts with new ones.
    expect([...mixedFacts].sort()).toEqual(['full', 'named']);
  },
  timeout,
);

/** Commands that write answers or reports into the repository. */
const WRITING_COMMANDS = [
  'answer --risk Lost --item 4.6 --severity high --reason Seen --by bo --place api/src/main.ts:1',
  'answer no-timeout --dismiss Proxy --by bo',
  'answer 1.1 --answer accepted --why Later --expires 2030-01-01 --by bo',
  'review -o reports/review.html',
  'review --json -o api/before.json',
];

it(
  'a cached review equals a fresh one after any changes, answers and reports',
  async () => {
    const seen = new Set<string>();
    const steps = fc.array(fc.oneof(changes, fc.constantFrom(...WRITING_COMMANDS)), { minLength: 2, maxLength: 6 });
    const reader = fc.constantFrom('review --json', 'review', 'review --json --service api', 'answer --list', 'init --print');
    const property = fc.property(steps, reader, async (sequence, command) => {
      const [root, cache] = [layOut(new Map([...START, ['.git/HEAD', '']])), layOut({})];
      try {
        let before = await cachedAndFresh(root, cache, ...command.split(' '));
        for (const step of sequence) {
          if (typeof step === 'string') await cached(root, cache, ...step.split(' '));
          else apply(root, step);
          const after = await cachedAndFresh(root, cache, ...command.split(' '));
          expect(after.stderr).not.toContain('internal error');
          if ((typeof step === 'string' || isStray(step)) && before.code === 0) expect(after.isCached).toBe(true);
          if (after.code === 0) seen.add(`${after.isCached ? 'cached' : 'fresh'} ${after.stdout === before.stdout ? 'same' : 'changed'}`);
          before = after;
        }
      } finally {
        for (const directory of [root, cache]) rmSync(directory, { recursive: true });
      }
    });
    await fc.assert(property, { numRuns, seed });
    expect([...seen]).toEqual(expect.arrayContaining(['cached changed', 'cached same', 'fresh changed']));
  },
  timeout,
);

const CALL = "fetch('https://billing.acme.dev/due')";
const [TEST, PAGE, COMPONENT, IMPORTED] = ['api/test/load.test.ts', 'api/src/page.tsx', 'api/src/Cart.vue', 'lib/test/limits.ts'];
const PAGE_TEXT = "'use client';\nimport * as actions from './actions';\n";
const WITH_BROWSER_CODE = {
  ...Object.fromEntries(START),
  '.git/HEAD': '',
  'api/src/main.ts': `${START.get('api/src/main.ts') ?? ''}import { open } from './actions';\nopen();`,
  'api/src/actions.ts': `'use server';\nexport function open() {}\nexport async function payInvoice() { return ${CALL}; }`,
  'api/src/helper.ts': `export const due = ${CALL};`,
  [PAGE]: PAGE_TEXT,
  [COMPONENT]: '<script></script>',
};

/** Edits outside server code, and whether the stored review survives each as the first edit. */
const OUTSIDE_EDITS: readonly (readonly [name: string, isKept: boolean, write: string, text: string])[] = [
  ['comments in a test', true, TEST, '// One.\n// Two.\n'],
  ['a comment in a page', true, PAGE, `${PAGE_TEXT}// One.\n`],
  ['a test that reads used code', true, TEST, "import { ready } from '../src/load';\nconsole.log(ready);"],
  ['a test that calls unused code', false, TEST, "import { loadInvoices } from '../src/load';\nloadInvoices();"],
  ['a page that calls a server action', false, PAGE, `${PAGE_TEXT}actions.payInvoice();`],
  ['a component that calls a server action', false, COMPONENT, '<script>\npayInvoice();\n</script>'],
  ['an import that makes a file browser code', false, PAGE, `${PAGE_TEXT}import { due } from './helper';`],
  ['a page that becomes server code', false, PAGE, `'use server';\n${CALL};`],
  ['a test that becomes unreadable', false, TEST, '\0\0\0'],
  ['a test file that server code imports', false, IMPORTED, 'export const timeout = 50;'],
  [
    'generated code that calls server code',
    false,
    'api/src/routes.ts',
    "// @generated\nimport { loadInvoices } from './load';\nloadInvoices();",
  ],
];

it.each(OUTSIDE_EDITS)('after %s, the stored review is kept: %s', async (_name, isKept, write, text) => {
  const [root, cache] = [scratch(WITH_BROWSER_CODE), scratch()];
  const before = await cached(root, cache, 'review', '--json');
  // An entry that was carried over must keep its dependencies.
  apply(root, { write: 'api/test/0.test.ts', text: '// Soon.' });
  expect(await cached(root, cache, 'answer', '--list')).toMatchObject({ code: 0, isCached: true });
  apply(root, { write: 'api/test/0.test.ts', text: '' });
  apply(root, { write, text });
  expect(await cached(root, cache, 'answer', '--list')).toMatchObject({ code: 0, isCached: isKept });
  expect((await cachedAndFresh(root, cache, 'review', '--json')).stdout).not.toBe(before.stdout);
});

it(
  'a cached review equals a fresh one after any edits to tests and browser code',
  async () => {
    const seen = new Set<boolean>();
    const edits = OUTSIDE_EDITS.map(([, , write, text]) => ({ write, text }));
    const undos = Object.entries(WITH_BROWSER_CODE).flatMap(([write, text]) =>
      edits.some((one) => one.write === write) ? { write, text } : [],
    );
    const crossed = fc.record({ write: fc.constantFrom(TEST, PAGE, COMPONENT), text: fc.constantFrom(...edits.map(({ text }) => text)) });
    const comment = fc.constantFrom('', '\n\n// Soon.', '\n// payInvoice()', "\n// 'loadInvoices' in './helper'", '\n// @generated');
    const steps = fc.array(fc.tuple(fc.oneof(fc.constantFrom(...edits), fc.constantFrom(...undos), crossed), comment), {
      minLength: 3,
      maxLength: 6,
    });
    const flags = fc.constantFrom<readonly string[]>([], [], ['api'], ['--context', 'server,test'], ['--config', 'fallacies.config.json']);
    const property = fc.property(steps, flags, async (sequence, argv) => {
      const [root, cache] = [scratch(WITH_BROWSER_CODE), scratch()];
      await cached(root, cache, 'review', ...argv);
      for (const [{ write, text }, suffix] of sequence) {
        apply(root, { write, text: text + suffix });
        seen.add((await cached(root, cache, 'review', ...argv)).isCached);
        expect((await cachedAndFresh(root, cache, 'review', '--json', ...argv)).code).toBe(0);
      }
    });
    await fc.assert(property, { numRuns, seed });
    expect(seen).toEqual(new Set([true, false]));
  },
  4 * timeout,
);
