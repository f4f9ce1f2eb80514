import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseValidAnswers, storedEntries } from '../../src/answers/index.ts';
import { answersText, riskFlags, SIGNED, SYNC } from '../support/answer-project.ts';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { JOIN } from '../support/places-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { CLOSING, KINDS, type Command } from './branch-commands.ts';

const FILE = 'design-review.yml';
const FILES = {
  'package.json': '{ "name": "shop", "scripts": { "start": "node src/join.js" } }',
  'src/join.js': JOIN,
  'src/sync.js': SYNC,
  'src/orders.js': fetching('orders'),
  [FILE]: SIGNED,
};
const RUNS = Number(process.env.PROPERTY_RUNS ?? 30);
let baseText: string | undefined;

async function repository() {
  const root = scratch({ ...FILES, [FILE]: baseText ?? SIGNED });
  for (const command of baseText === undefined ? Object.values(KINDS).flatMap(({ base }) => base) : []) {
    const { code, stderr } = await fallacies(root, 'answer', ...command);
    expect(code, stderr).toBe(0);
  }
  baseText = answersText(root);
  return commitAll(root);
}

/** Each entry, value and list element as a line of text. */
function factsOf(text: string) {
  return storedEntries(parseValidAnswers(FILE, text)).flatMap(({ section, id, values }) => [
    `${section} ${id}`,
    ...Object.entries(values).flatMap(([key, value]) => [value].flat().map((one) => `${section} ${id} ${key} ${JSON.stringify(one)}`)),
  ]);
}

async function branch(root: string, name: string, commands: readonly Command[]) {
  git(root, 'checkout', '-fB', name, 'main');
  const effective: Command[] = [];
  for (const command of commands) {
    const before = answersText(root);
    const { code, stderr } = await fallacies(root, 'answer', ...command);
    expect(stderr).not.toMatch(/unknown option|cannot (?:record|remove) '/);
    if (code !== 0) expect(answersText(root)).toBe(before);
    if (answersText(root) !== before) effective.push(command);
  }
  git(root, 'commit', '--allow-empty', '-am', name);
  return { facts: factsOf(answersText(root)), effective };
}

const openRisks = async (root: string) => (await checkJson(root, '--show', 'risks')).reviewerRisks?.map(({ id }) => id) ?? [];

/** The risks that are open if one person runs all the commands in this order. */
async function openAfter(commands: readonly Command[]) {
  const root = scratch({ ...FILES, [FILE]: baseText ?? SIGNED });
  for (const command of commands) await fallacies(root, 'answer', ...command);
  return openRisks(root);
}

/** Runs the commands on two branches, and checks the result if git merges them. */
async function checkMerge(root: string, ours: readonly Command[], theirs: readonly Command[]) {
  const base = factsOf(baseText ?? '');
  const branches = [await branch(root, 'theirs', theirs), await branch(root, 'ours', ours)];
  const sides = branches.map(({ facts }) => facts);
  try {
    git(root, 'merge', '--no-edit', 'theirs');
  } catch {
    expect(answersText(root)).toContain('<<<<<<<');
    return 'conflict';
  }
  const expected = sides.flat().filter((fact) => !base.includes(fact) || sides.every((side) => side.includes(fact)));
  expect(new Set(factsOf(answersText(root)))).toEqual(new Set(expected));
  const [first = [], second = []] = branches.map(({ effective }) => effective);
  // A branch that closes a risk and reopens it leaves no trace for a merge to see.
  const undone = [...first, ...second].flatMap(([id, flag]) => (flag === '--reopen' && id !== 'rejected' ? id : []));
  const open = [...(await openAfter([...first, ...second])), ...(await openAfter([...second, ...first]))];
  expect(await openRisks(root)).toEqual(expect.arrayContaining(open.filter((id) => !undone.includes(id))));
  return 'clean';
}

describe('`answer` on two branches', () => {
  it.each([
    ['draft --confirm', 'draft --ticket T-1', 'clean'],
    ['rejected --reopen', 'rejected --ticket T-1', 'conflict'],
    ['A2 --action Abort', 'A2 --action Replay', 'clean'],
    ['src/join.js:6 --dismiss Safe', 'src/join.js:6 --risk Torn', 'conflict'],
    ['two --remove', 'two --owner Bo', 'conflict'],
  ])(
    'merges `%s` and `%s` with the result: %s',
    async (ours, theirs, result) => {
      expect(await checkMerge(await repository(), [ours.split(' ')], [theirs.split(' ')])).toBe(result);
    },
    60_000,
  );

  it(
    'keeps every change in a clean merge, and every risk that either order of the commands leaves open',
    { timeout: 60_000 + RUNS * 10_000 },
    async () => {
      const root = await repository();
      const kinds = Object.values(KINDS).map(({ edits }) => edits);
      // Commands on one kind of entry meet more often than commands on all kinds.
      const pairs = fc.oneof(
        ...[...kinds, kinds.flat(), CLOSING].map((edits) => {
          const commands = fc.array(fc.constantFrom(...edits), { minLength: 1, maxLength: 3 });
          return { arbitrary: fc.tuple(commands, commands), weight: edits.length };
        }),
      );
      const results: string[] = [];
      const property = fc.asyncProperty(pairs, async ([ours, theirs]) => {
        results.push(await checkMerge(root, ours, theirs));
      });
      await fc.assert(property, {
        numRuns: RUNS + 2,
        seed: Number(process.env.PROPERTY_SEED ?? 1),
        examples: [['--duplicate-of', 'two'], ['--dismiss', 'Harmless.'], ['--remove']].map((flags): [[Command[], Command[]]] => [
          [[['one', ...flags]], [['two', '--duplicate-of', 'one']]],
        ]),
      });
      expect(results).toContain('clean');
    },
  );
});

it.each([
  ['.gitattributes', '*.yml merge=union', true],
  ['.git/info/attributes', `${FILE} merge=union`, true],
  ['.gitattributes', `*.yml merge=union\n${FILE} merge=text`, false],
  ['.gitattributes', 'CHANGELOG.md merge=union', false],
])('`answer` with %s holding %j warns: %s', async (file, text, warns) => {
  const root = commitAll(scratch(FILES));
  write(root, file, text);
  const { code, stderr } = await fallacies(root, 'answer', ...riskFlags());
  expect([code, stderr.includes('merge=union')]).toEqual([0, warns]);
});
