/** No input is known to cause a fault, so these tests inject one into the real pipeline. */
import { Linter } from 'eslint';
import path from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { checks } from '../../checklist/judge/checks/index.ts';
import { analyse, buildReview } from '../../src/api/index.ts';
import { World } from '../../src/engine/index.ts';
import plugin from '../../src/index.ts';
import { Effort } from '../../src/link/query/effort.ts';
import { Solver, type Entry } from '../../src/link/query/solver.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const TEXT = "export const load = () => fetch('https://stock.acme.dev');\n";
const MESSAGE = 'not judged in full: no-floating-publish failed (RangeError: injected); this is a fault in fallacies';
const repository = (text = TEXT): string => scratch({ '.git/': '', 'package.json': '{}', 'a.ts': text });

function fail(): never {
  throw new RangeError('injected');
}

function breakSearch(broken: string): void {
  vi.spyOn(Effort.prototype, 'within').mockImplementation((kind, work) => (kind === broken ? fail() : work()));
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a fault in one rule', () => {
  it('leaves the other findings, and is counted', async () => {
    breakSearch('unfinishedWork');
    const root = repository();
    expect(await checkJson(root, '--preset', 'all')).toMatchObject({
      findings: [{ rule: 'require-timeout' }],
      summary: { internalFaults: 1 },
      warnings: [{ path: 'a.ts', message: MESSAGE, internal: true }],
    });
    expect((await fallacies(root, 'check', '--preset', 'all')).stdout).toContain('in 1 file; 1 internal fault');
    expect(await fallacies(root, 'check', '--preset', 'all', '--quiet')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`warning: a.ts: ${MESSAGE}\n`) as string,
    });
    expect((await fallacies(root, 'check', '--preset', 'all', '--strict-input')).code).toBe(2);
  });

  it('does not make its ignore comments unused', async () => {
    const root = repository(`// fallacies-ignore-next-line require-timeout -- bounded by the proxy\n${TEXT}`);
    expect((await checkJson(root, '--no-cache')).summary.suppressed).toBe(1);
    breakSearch('deadlines');
    expect((await checkJson(root, '--no-cache')).warnings).toMatchObject([{ internal: true }]);
  });

  it.each([false, true])('is a process warning in ESLint (whole project: %s)', (project) => {
    breakSearch('unfinishedWork');
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const root = repository();
    const config: Linter.Config = {
      files: ['*.ts'],
      plugins: { fallacies: plugin },
      settings: { 'fallacies/project': project },
      rules: { 'fallacies/require-timeout': 'error', 'fallacies/no-floating-publish': 'error' },
    };
    expect(new Linter({ cwd: root }).verify(TEXT, config, path.join(root, 'a.ts'))).toMatchObject([
      { ruleId: 'fallacies/require-timeout' },
    ]);
    expect(warn.mock.calls).toEqual([[`a.ts: ${MESSAGE}`, 'FallaciesWarning']]);
  });
});

it.each<[string, () => unknown]>([
  ['a rule', () => breakSearch('locks')],
  ['hotspots', () => breakSearch('hotspots')],
  ['traced calls', () => breakSearch('topology')],
  ['the system model', () => vi.spyOn(World.prototype, 'topology').mockImplementation(fail)],
  ['a check', () => vi.spyOn(checks, 'quorums').mockImplementation(fail)],
])('makes a fault in %s a blind spot of the review', async (_, inject) => {
  inject();
  const { findings, blindSpots, looked } = buildReview(await analyse({ root: repository() }));
  const faults = blindSpots.filter(({ kind }) => kind === 'internal fault');
  expect(findings).toMatchObject([{ rule: 'require-timeout' }]);
  expect(faults).toHaveLength(1);
  expect(faults[0]?.blocks).not.toEqual([]);
  expect(looked.notCheckedInFull).toEqual([faults[0]?.path]);
});

it.each(['brief', 'md', 'summary', 'html'])('opens the %s review with a fault that concerns no single file', async (format) => {
  vi.spyOn(World.prototype, 'topology').mockImplementation(fail);
  const root = repository();
  const { stdout, stderr, code } = await fallacies(root, 'review', '--format', format);
  expect(stdout).toMatch(/Incomplete\W+(?:strong> )?a fault in fallacies stopped a part of the analysis/);
  expect(stdout).toContain('Not checked');
  expect(stderr).not.toContain('"ignore"');
  expect([code, (await fallacies(root, 'review', '--format', format, '--fail-on', 'high')).code]).toEqual([0, 2]);
});

it('traces a CDK list that spreads itself', async () => {
  const root = scratch({
    '.git/': '',
    'package.json': '{ "dependencies": { "aws-cdk-lib": "2" } }',
    'cdk.json': '{ "app": "node infra/app.ts" }',
    'infra/app.ts': `import { App, Stack } from 'aws-cdk-lib';
      import { NodejsFunction } from 'aws-cdk-lib/aws-lambda-nodejs';
      class Tickets extends Stack {
        constructor(scope, props) {
          props.prefix = [...(props.prefix ?? []), 'tickets'];
          super(scope, 'tickets');
          new NodejsFunction(this, props.prefix.join('-'), { entry: 'src/handler.ts' });
        }
      }
      new Tickets(new App(), {});`,
    'src/handler.ts': "export const handler = () => fetch('https://stock.acme.dev');",
  });
  const { looked, services } = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout);
  expect(looked.warnings).toEqual([]);
  expect(services).toHaveLength(1);
});

it('keeps no intermediate result of a cycle that throws in a later round', () => {
  const entry = (): Entry<number> => ({ initial: 0, value: 0, state: 'new', low: 0, same: undefined, trace: undefined });
  const [solver, head, member] = [new Solver(), entry(), entry()];
  const round = (): number => solver.solve(member, () => Math.min(2, solver.solve(head, fail) + 1));
  expect(() => solver.solve(head, () => (head.value === 0 ? round() : fail()))).toThrow('injected');
  expect([head, member]).toMatchObject([entry(), entry()]);
  expect(solver.solve(head, round)).toBe(2);
});
