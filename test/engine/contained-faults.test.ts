/** Injects an exception into the evaluation of every expression that reads a member called `broken`. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { analyse } from '../../src/api/index.ts';
import { InputError } from '../../src/base/input-error.ts';
import { FileUnit } from '../../src/link/ir/unit.ts';
import { containFault } from '../../src/link/query/contain.ts';
import { Effort } from '../../src/link/query/effort.ts';
import { Deferred, type Entry } from '../../src/link/query/solver.ts';
import type { Program } from '../../src/link/values/program.ts';
import { checkJson } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

function breakMember(fail = (): Error => new RangeError('injected')): void {
  vi.spyOn(FileUnit.prototype, 'value').mockImplementation(function (this: FileUnit, id) {
    const value = id === undefined ? undefined : this.facts.values[id];
    const isBroken = value?.kind === 'member' && value.property === 'broken';
    if (isBroken && new Error().stack?.includes('values/evaluate.ts') === true) throw fail();
    return value;
  });
}

const repository = (files: Readonly<Record<string, string>>): string => scratch({ '.git/': '', 'package.json': '{}', ...files });

async function verdicts(root: string): Promise<readonly string[]> {
  const { judgements } = await analyse({ root, rules: ['require-timeout'] });
  return judgements.map(({ location: { path, start }, verdict }) => `${path}:${start.line} ${verdict}`);
}

const FILES = {
  'a.ts': "import axios from 'axios';\nexport const a = () => axios.get('https://a.acme.dev');\n",
  'b.ts': "export const pick = (x) => x.broken.run();\nexport const b = () => fetch('https://b.acme.dev');\n",
  'c.ts': "export const c = () => fetch('https://c.acme.dev', { signal: AbortSignal.timeout(500) });\n",
};

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a fault in one expression', () => {
  it('is reported for its file, and leaves the verdicts of other code', async () => {
    const root = repository(FILES);
    expect(await verdicts(root)).toEqual(['a.ts:2 breaks', 'b.ts:2 breaks', 'c.ts:1 holds']);
    breakMember();
    expect(await verdicts(root)).toEqual(['a.ts:2 breaks', 'b.ts:1 unknown', 'b.ts:2 breaks', 'c.ts:1 holds']);
    expect((await checkJson(root, '--preset', 'all')).warnings).toMatchObject([{ path: 'b.ts', internal: true }]);
  });

  it.each([
    ['pass', 'holds', '{ timeout: 500 }'],
    ['finding', 'breaks', '{}'],
  ])('makes a %s unknown that needs its value', async (_, verdict, options) => {
    const root = repository({
      'options.ts': `export const all = { broken: ${options} };\n`,
      'a.ts':
        "import axios from 'axios'; import { all } from './options';\nexport const a = () => axios.get('https://a.acme.dev', all.broken);\n",
    });
    expect(await verdicts(root)).toEqual([`a.ts:2 ${verdict}`]);
    breakMember();
    expect(new Set(await verdicts(root))).toEqual(new Set(['a.ts:2 unknown']));
  });

  it('makes no finding of a retry whose delay it hides', async () => {
    const root = repository({
      'a.ts': `const tools = { broken: { hold: (ms) => new Promise((done) => setTimeout(done, ms)) } };
export async function load() {
  for (let attempt = 0; attempt < 5; attempt++) {
    try { return await fetch('https://a.acme.dev', { signal: AbortSignal.timeout(500) }); }
    catch { await tools.broken.hold(Math.random() * 100 * 2 ** attempt); }
  }
}\n`,
    });
    expect((await checkJson(root)).findings).toEqual([]);
    breakMember();
    expect(await checkJson(root, '--no-cache')).toMatchObject({ findings: [], summary: { internalFaults: 1 } });
  });

  it('marks the function that a lost call may lead to', async () => {
    const root = repository({
      'get.ts': "export function get(options) {\n  return fetch('https://a.acme.dev', options);\n}\n",
      'a.ts': "import { get } from './get';\nexport const a = () => get({ signal: AbortSignal.timeout(500) });\n",
      'b.ts': "import { get } from './get';\nconst all = { broken: { get } };\nexport const b = () => all.broken.get({});\n",
    });
    expect((await verdicts(root)).filter((one) => one.endsWith('breaks'))).toHaveLength(1);
    breakMember();
    const found = await verdicts(root);
    expect(found).toContain('b.ts:3 unknown');
    expect(found.filter((one) => one.startsWith('get.ts') && !one.endsWith('unknown'))).toEqual([]);
  });
});

describe('what ends the work is no fault', () => {
  function thrownBy(effort: Effort): unknown {
    try {
      effort.step(10_000);
    } catch (error) {
      return error;
    }
    throw new Error('nothing was thrown');
  }
  const cancel = (): never => {
    throw new Error('cancelled');
  };

  it.each<[string, Effort, (effort: Effort) => unknown]>([
    ['a deferred query', new Effort(), () => new Deferred({} as Entry, () => 0)],
    ['an exhausted budget', new Effort(1), (effort) => effort.within('list', () => thrownBy(effort))],
    ['a cancellation', new Effort(1, cancel), thrownBy],
  ])('%s', (_, effort, errorOf) => {
    const onFault = vi.fn();
    const program = { effort, onFault, evaluation: { depth: 0 } } as unknown as Program;
    const error = errorOf(effort) as Error;
    expect(() => containFault(program, error, { path: 'a.ts' } as never, undefined)).toThrow(error);
    expect(onFault).not.toHaveBeenCalled();
  });

  it('bad input', async () => {
    breakMember(() => new InputError('too large'));
    await expect(verdicts(repository(FILES))).rejects.toThrow('too large');
  });
});
