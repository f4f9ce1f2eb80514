import { satisfies } from 'semver';
import { describe, expect, it } from 'vitest';
import { catalog } from '../../src/catalog/index.ts';
import type { DeadlineFacts, DeadlineOption, LibraryFacts, Operation } from '../../src/catalog/schema.ts';
import { callees } from '../../src/link/values/index.ts';
import { callOutcome } from '../../src/recognisers/deadlines/clients/call-outcome.ts';
import { isRemote } from '../../src/recognisers/deadlines/model/callees.ts';
import { programOf } from '../support/program.ts';
import { findingsOf } from '../support/run-case.ts';
import { argumentsWith, codeOf, importsOf, optionsFor, pathTo, stepsFrom, valueFor, type Step } from './programs.ts';

/** A way to set a timeout: the steps that lead to it, and a statement that follows them. Without an option, it is left out. */
interface Way {
  readonly name: string;
  readonly path: readonly Step[];
  /** The path ends in the request itself. */
  readonly isChained?: true;
  readonly fits: (option: DeadlineOption) => boolean;
  readonly write: (option: DeadlineOption) => { readonly path?: readonly Step[]; readonly statement?: string };
}

const isRequest = ({ operation }: Step): boolean => operation?.is === 'remote-call' && !operation.stream && !operation.blocking;
const isForClient = ({ at }: DeadlineOption): boolean => at !== 'call';
const positionOf = ({ options }: Operation): number => (typeof options === 'object' ? (options.at(-1) ?? 0) : 0);

function passing(path: readonly Step[], at: Step, option: DeadlineOption): readonly Step[] {
  return path.map((step) =>
    step === at && step.operation ? { ...step, args: argumentsWith(positionOf(step.operation), optionsFor(option)) } : step,
  );
}

function waysOf(library: LibraryFacts, kind: string): readonly Way[] {
  const path = pathTo(library, importsOf(library), ({ to }) => to === kind);
  if (path === undefined) return [];
  const assignments = (library.kinds[kind]?.ambient ?? []).map(({ write, option }): Way => ({
    name: `${write} = …`,
    path,
    fits: (row) => row.path === option,
    write: (row) => ({ statement: `.${write} = ${valueFor(row)}` }),
  }));
  const steps = stepsFrom(library, kind);
  const chained = steps
    .filter(isRequest)
    .slice(0, 1)
    .flatMap((step) => chainedSettersAt(path, step));
  return [...assignments, ...chained, ...steps.flatMap((step) => [...settersAt(path, step), ...inheritanceAt(path, step)])];
}

function settersAt(path: readonly Step[], step: Step): readonly Way[] {
  const { code, operation } = step;
  if (operation?.is !== 'setter') return [];
  const passed = (row: DeadlineOption): string => {
    if (operation.transforms !== true) return optionsFor({ ...row, path: row.path.slice(operation.option.length).replace(/^\./, '') });
    const interceptor = `(config) => ({ ...config, ...${optionsFor(row)} })`;
    return operation.hook === undefined ? interceptor : `{ ${operation.hook}: ${interceptor} }`;
  };
  const fits = (row: DeadlineOption): boolean => (operation.option === '' ? isForClient(row) : row.path.startsWith(operation.option));
  return [
    { name: `${code}(…)`, path, fits, write: (row) => ({ statement: `${code}(${argumentsWith(operation.argument, passed(row))})` }) },
  ];
}

function chainedSettersAt(before: readonly Step[], step: Step): readonly Way[] {
  const setters = step.operation?.is === 'remote-call' ? (step.operation.setters ?? []) : [];
  return setters.map(({ member, argument, option, needsDestroy }) => ({
    name: `${step.code}().${member}(…)`,
    path: [...before, step],
    isChained: true,
    fits: (row) => `${row.path}.`.startsWith(`${option}.`),
    write(row) {
      const handler = needsDestroy === true ? ', function () { this.destroy(); }' : '';
      return {
        path: [
          ...before,
          {
            ...step,
            chained: `.${member}(${argumentsWith(argument, optionsFor({ ...row, path: row.path.slice(option.length + 1) }))}${handler})`,
          },
        ],
      };
    },
  }));
}

function inheritanceAt(before: readonly Step[], step: Step): readonly Way[] {
  const { code, operation } = step;
  if (operation?.is !== 'value' || operation.inherits !== true) return [];
  const path = [...before, step];
  const again = { ...step };
  const parent = before.findLast((one) => one.operation?.options !== undefined);
  const giving = (name: string, whole: readonly Step[], at: Step): Way => ({
    name: `${code}() ${name}`,
    path: whole,
    fits: isForClient,
    write: (row) => ({ path: passing(whole, at, row) }),
  });
  return [
    ...(operation.options === undefined ? [] : [giving('takes', path, step)]),
    ...(parent === undefined ? [] : [giving("keeps its parent's", path, parent)]),
    ...(operation.options !== undefined && step.to === before.at(-1)?.to
      ? [giving('hands down', [...path, again], step), giving('adds', [...path, again], again)]
      : []),
  ];
}

/** The request starts from the last value of the path that leads to one, or else from another export. */
function requestAfter(
  library: LibraryFacts,
  path: readonly Step[],
): { readonly from?: string; readonly steps: readonly Step[] } | undefined {
  const onPath = path.flatMap(({ to }, index) => {
    const steps = pathTo(library, stepsFrom(library, to), isRequest);
    return steps === undefined ? [] : { from: `made${String(index)}`, steps };
  });
  const steps = pathTo(library, importsOf(library), isRequest);
  return onPath.at(-1) ?? (steps && { steps });
}

function factsOf({ deadlines }: LibraryFacts, steps: readonly Step[]): DeadlineFacts | undefined {
  const keys = steps.flatMap(({ operation }) => (operation && 'deadline' in operation ? (operation.deadline ?? []) : []));
  return deadlines?.[keys.at(-1) ?? ''];
}

/** The option works by itself in the version that was checked. */
function limitsCall({ checked, packages }: LibraryFacts, row: DeadlineOption): boolean {
  const { form, path, versions } = row;
  const isOfMain = packages[0] === (versions?.package ?? packages[0]);
  const applies = versions === undefined || (isOfMain ? satisfies(checked, versions.range) : versions.range.startsWith('>='));
  const canBeWritten = /^[\w.]*$/.test(path) && (['duration', 'abort-signal'].includes(form) || /fetch/i.test(path));
  const hasCondition = [row.ineffective, row.requires, row.factory, row.survivesTimeoutSignal].some((one) => one !== undefined);
  return applies && canBeWritten && row.coverage !== 'connect' && !hasCondition;
}

const ways = catalog.flatMap((library) =>
  Object.keys(library.deadlines === undefined ? {} : library.kinds)
    .flatMap((kind) => waysOf(library, kind).map((way) => ({ ...way, name: `${library.id} ${kind} ${way.name}` })))
    .map(({ name, path, isChained, fits, write }) => {
      const request = isChained ? undefined : requestAfter(library, path);
      const [main = ''] = library.packages;
      const packageName = main.replace('*', 'some');
      const filesWith = ({ path: steps = path, statement }: ReturnType<Way['write']>): Record<string, string> => ({
        'package.json': JSON.stringify({ dependencies: { [packageName]: library.checked } }),
        'service.ts': [
          codeOf(packageName, steps, 'made'),
          statement === undefined ? '' : `made${String(path.length - 1)}${statement};`,
          codeOf(packageName, request?.steps ?? [], 'used', request?.from),
        ].join('\n'),
      });
      const rows = factsOf(library, [...path, ...(request?.steps ?? [])])?.options ?? [];
      const fitting = rows.filter((row) => fits(row) && row.coverage !== 'connect' && row.ineffective === undefined);
      // Another client adopts this one and sends its requests. fixtures/cases/safeguarded has such a setter.
      const isAdopted = request?.steps.some(({ operation }) => operation?.is === 'client' && operation.adopts !== undefined) === true;
      if (isAdopted && request.from === undefined) return { name, hasOption: false, control: {}, edited: [] };
      const options = fitting.filter((row) => limitsCall(library, row));
      return {
        name,
        hasOption: rows.length === 0 ? name.includes(' = ') : fitting.length > 0,
        control: filesWith({}),
        edited: options.map((row) => ({ option: row.path, files: filesWith(write(row)) })),
      };
    }),
);

/** What is known of the timeout of the file's last request. */
function outcomeIn(files: Record<string, string>): string | undefined {
  const program = programOf(files);
  const unit = program.unit('service.ts');
  const outcomes = unit?.facts.calls.flatMap((call) =>
    callees(program, { unit, call })
      .filter(isRemote)
      .map((callee) => callOutcome(program, { unit, call }, callee).kind),
  );
  return outcomes?.at(-1);
}

describe.each(ways.filter(({ edited }) => edited.length > 0))('$name', ({ control, edited }) => {
  it.each(edited)('the timeout $option', async ({ files }) => {
    const code = files['service.ts'];
    expect([outcomeIn(control), outcomeIn(files)], code).toEqual(['absent', 'set']);
    expect(
      (await findingsOf(new Map(Object.entries(files)), { rules: ['require-timeout'] })).map(({ what }) => what),
      code,
    ).toEqual([]);
  });
});

const WRITTEN_OUT: Readonly<Record<string, readonly [before: string, edit: string, after: string]>> = {
  'etcd3 client .namespace()': [
    "import { Etcd3 } from 'etcd3'; const etcd = new Etcd3({",
    'defaultCallOptions: (context) => (context.isStream ? {} : { deadline: Date.now() + 4000 })',
    "}); await etcd.namespace('jobs/').get('first');",
  ],
  'ethers-6 fetchRequest timeout': [
    "import { FetchRequest, JsonRpcProvider } from 'ethers'; const request = new FetchRequest(process.env.URL);",
    'request.timeout = 4000;',
    'await new JsonRpcProvider(request).getLogs({});',
  ],
  'superagent superagent ().agent': [
    "import superagent from 'superagent'; import Agent from 'agentkeepalive'; await superagent.get(process.env.URL)",
    '.agent(new Agent({ timeout: 4000 }))',
    ';',
  ],
};

it.each(ways.filter(({ hasOption, edited }) => hasOption && edited.length === 0))('$name, written out', ({ name, control }) => {
  const [before, edit, after] = Object.entries(WRITTEN_OUT).find(([start]) => name.startsWith(start))?.[1] ?? [];
  const [without, withEdit] = ['', edit].map((code) => outcomeIn({ ...control, 'service.ts': `${before} ${code} ${after}` }));
  expect([without === 'set', withEdit]).toEqual([false, 'set']);
});

it.each([
  ["new Timed({ auth: 'token' })", 0],
  ['new (Timed.plugin(() => ({})))()', 0],
  ['new Timed({ request: { retries: 0 } })', 1],
  ['new Octokit()', 1],
])("takes a class's defaults only where they remain: %s", async (client, count) => {
  const code = `import { Octokit } from 'octokit';
    const Timed = Octokit.defaults({ request: { fetch: (url, init) => fetch(url, { ...init, signal: AbortSignal.timeout(4000) }) } });
    const github = ${client}; await github.request('GET /user');`;
  expect(await findingsOf(new Map([['service.ts', code]]), { rules: ['require-timeout'] })).toHaveLength(count);
});
