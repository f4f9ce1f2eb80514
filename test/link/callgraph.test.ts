import { describe, expect, test } from 'vitest';
import {
  callbackEdgeOf,
  callersByName,
  callersOf,
  factsOf,
  functionOf,
  type CallEdge,
  type FunctionRef,
} from '../../src/link/callgraph/callers.ts';
import { defineSummary, type EdgeFilter } from '../../src/link/callgraph/summary.ts';
import {
  everyCaller,
  someCall,
  someCaller,
  transitiveCallers,
  type Answer,
  type CallerWalk,
  type CallWalk,
} from '../../src/link/callgraph/traverse.ts';
import { callsWithin } from '../../src/link/ir/calls.ts';
import type { CallRef, FunctionValue } from '../../src/link/values/abstract.ts';
import type { Program } from '../../src/link/values/program.ts';
import { programOf } from '../support/program.ts';

/** A program of one file, with its function `target`. */
function graphOf(text: string, name = 'target'): { program: Program; fn: FunctionValue } {
  const program = programOf({ 'a.ts': text });
  const unit = program.unit('a.ts');
  const facts = unit?.facts.functions.find((one) => one.name === name);
  if (unit === undefined || facts === undefined) throw new Error(`no function ${name}`);
  return { program, fn: { is: 'function', unit, function: facts.id } };
}

/** `a>b a>c` declares the functions a, b and c, of which a calls the other two. */
function source(edges: string): string {
  const pairs = edges.split(' ').map((edge) => edge.split('>'));
  const bodyOf = (name: string): string => pairs.flatMap(([from, to]) => (from === name && to !== undefined ? `${to}();` : [])).join(' ');
  return [...new Set(pairs.flat())].map((name) => `function ${name}() { ${bodyOf(name)} }`).join('\n');
}

const callerName = (ref: CallRef): string => factsOf(functionOf(ref))?.name ?? '';
const matches = (ref: CallRef): boolean => callerName(ref) === 'main';

describe('edges', () => {
  test('an unresolved method call matches a distinctive name only', () => {
    const labels = (name: string): readonly string[] => {
      const { program, fn } = graphOf(`function ${name}() {} ${name}(); export const run = (store) => store.${name}();`, name);
      expect(callersOf(program, fn)).toHaveLength(1);
      return callersByName(program, fn.unit, fn.function)
        .map(({ label }) => label)
        .sort();
    };
    expect(labels('loadOpenOrders')).toEqual(['name-matched', 'resolved']);
    expect(labels('load')).toEqual(['resolved']);
  });

  test('calls by name keep the order of the source, and each counts once', () => {
    const { program, fn } = graphOf(
      `function loadOpenOrders() {}
      const own = { loadOpenOrders };
      export function run(store, flag) {
        store.loadOpenOrders();
        loadOpenOrders();
        (flag ? own : store).loadOpenOrders();
        store.loadOpenOrders();
      }`,
      'loadOpenOrders',
    );
    const labels = callersByName(program, fn.unit, fn.function).map(({ label }) => label);
    expect(labels).toEqual(['name-matched', 'resolved', 'resolved', 'name-matched']);
  });

  test('functions of one name have their own callers, and ten times as many take at most twelve times the steps', () => {
    const stepsFor = (count: number): number => {
      const paths = Array.from({ length: count }, (_, index) => `job${String(index)}.ts`);
      const program = programOf(Object.fromEntries(paths.map((path) => [path, 'export function run() {} run();'])));
      for (const unit of paths.flatMap((path) => program.unit(path) ?? [])) {
        const ids = unit.facts.functions.filter(({ name }) => name === 'run').map(({ id }) => id);
        expect(ids.flatMap((id) => callersByName(program, unit, id)).map((edge) => edge.unit.path)).toEqual([unit.path]);
      }
      return program.effort.spent.total;
    };
    expect(stepsFor(200)).toBeLessThanOrEqual(12 * stepsFor(20));
  });

  test('each guessed call costs a step for each function of its name', () => {
    const classes = Array.from(
      { length: 50 },
      (_, index) => `class C${String(index)} { loadOpenOrders(store) { store.loadOpenOrders(); } }`,
    );
    const { program, fn } = graphOf(classes.join('\n'), 'loadOpenOrders');
    const namesakes = fn.unit.facts.functions.filter(({ name }) => name === 'loadOpenOrders');
    expect(namesakes.flatMap(({ id }) => callersByName(program, fn.unit, id))).toHaveLength(2500);
    expect(program.effort.spent.total).toBeGreaterThanOrEqual(2500);
  });

  test('a callback edge adds no depth', () => {
    const { program, fn } = graphOf('function a(ids) { ids.map(function target() {}); } function main() { a([]); }');
    const edges = (at: FunctionRef): readonly CallEdge[] => [callbackEdgeOf(at) ?? callersOf(program, at)].flat();
    expect(everyCaller(program, fn, { matches, edges, maxDepth: 1 })).toBe('yes');
  });

  test('a name with too many calls truncates a search by name', () => {
    const { program, fn } = graphOf(`function target() {} function main() { ${'target();'.repeat(100)} }`);
    expect(someCaller(program, fn, { matches, edges: 'by-name' })).toBe('truncated');
    expect(callersByName(program, fn.unit, fn.function)).toHaveLength(100);
  });
});

describe('searches', () => {
  test.each<[string, Partial<CallerWalk>, Answer, Answer]>([
    ['target', {}, 'no', 'no'],
    ['main>a a>target', {}, 'yes', 'yes'],
    ['main>target b>target', {}, 'yes', 'no'],
    ['main>a a>target', { barrier: () => true }, 'no', 'no'],
    ['main>a a>target', { maxDepth: 1 }, 'truncated', 'truncated'],
    ['main>a a>target', { maxFunctions: 1 }, 'truncated', 'truncated'],
    ['a>target', { maxDepth: 1 }, 'no', 'no'],
    ['main>a a>target b>target', { maxDepth: 1 }, 'truncated', 'no'],
    ['a>target b>a b>target main>b', { maxDepth: 2 }, 'yes', 'truncated'],
    ['target>a a>target main>a', {}, 'yes', 'no'],
    ['target>a a>target main>a', { cycles: 'yes' }, 'yes', 'yes'],
  ])('callers in %s with %o: some %s, every %s', (edges, options, some, every) => {
    const { program, fn } = graphOf(source(edges));
    expect([someCaller, everyCaller].map((ask) => ask(program, fn, { matches, ...options }))).toEqual([some, every]);
  });

  test.each<[string, Partial<CallWalk>, Answer]>([
    ['target>a a>main main>b', {}, 'yes'],
    ['target>a a>main main>b', { maxDepth: 1 }, 'truncated'],
    ['target>a a>main main>b', { follows: () => false }, 'no'],
    ['target>a a>target', { maxDepth: 1 }, 'no'],
  ])('calls in %s with %o: %s', (edges, options, expected) => {
    const { program, fn } = graphOf(source(edges));
    expect(someCall(program, fn, { matches, ...options })).toBe(expected);
  });

  test.each([
    [4, 'target a b main', false],
    [3, 'target a b', true],
  ])('at most %i transitive callers', (maxFunctions, names, truncated) => {
    const { program, fn } = graphOf(source('main>a a>target b>target target>a'));
    const found = transitiveCallers(program, [fn], { next: (edge) => [functionOf(edge)], maxFunctions });
    expect([found.functions.map((one) => factsOf(one)?.name).join(' '), found.truncated]).toEqual([names, truncated]);
  });
});

describe('a summary', () => {
  const text = `${source('a>b b>a')} class C { constructor() { c(); } } function c() { a(); } function target() { a(); new C(); }`;

  test.each<[string, Partial<EdgeFilter>, string[]]>([
    ['solves cycles', {}, ['a', 'b']],
    ['enters constructors on request', { constructors: true }, ['a', 'b', 'c']],
    ['stops at a barrier', { barrier: (ref) => callerName(ref) === 'a' }, ['a']],
  ])('%s', (_, edges, expected) => {
    const { program, fn } = graphOf(text);
    const namesCalled = defineSummary<readonly string[]>({
      edges: { calls: callsWithin, ...edges },
      empty: [],
      join: (parts) => [...new Set(parts.flat())].sort(),
      ofCallee: (_program, _ref, callee, body) => (callee.is === 'function' ? [factsOf(callee.fn)?.name ?? '', ...body] : body),
    });
    expect(namesCalled.ofFunction(program, fn)).toEqual(expected);
  });
});
