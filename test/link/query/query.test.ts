import { describe, expect, test } from 'vitest';
import type { Program } from '../../../src/link/values/program.ts';
import { createProgram } from '../../../src/link/values/create.ts';
import { defineFunctionQuery, defineLocalQuery, defineQuery } from '../../../src/link/query/query.ts';
import { limits } from '../../../src/link/query/limits.ts';
import { traced } from '../../../src/link/query/truncation.ts';
import type { FunctionValue } from '../../../src/link/values/abstract.ts';
import { programOf } from '../../support/program.ts';

type Graph = Readonly<Record<string, readonly string[]>>;

/** What can be reached from a node, itself included; every node answers by what the next ones answer. */
const reached = defineQuery(
  (program: Program, graph: Graph, node: string, count?: { asked: number }): ReadonlySet<string> => {
    if (count !== undefined) count.asked += 1;
    return new Set([node, ...(graph[node] ?? []).flatMap((next) => [...reached(program, graph, next, count)])].sort());
  },
  { initial: new Set(), key: (_program, _graph, node) => node },
);

const chain = (length: number): Graph => Object.fromEntries(Array.from({ length }, (_, index) => [`n${index}`, [`n${index + 1}`]]));

describe('a recursive query over a cyclic graph', () => {
  const cycles: Graph = { a: ['b', 'x'], b: ['c'], c: ['a', 'd'], d: ['e'], e: ['d', 'y'], x: [], y: ['z'], z: ['y'] };

  test.each(Object.keys(cycles))('gives the same results when node %s is queried first', (first) => {
    const program = programOf({});
    reached(program, cycles, first);
    const found = Object.fromEntries(Object.keys(cycles).map((node) => [node, [...reached(program, cycles, node)].join('')]));
    expect(found).toEqual({ a: 'abcdexyz', b: 'abcdexyz', c: 'abcdexyz', d: 'deyz', e: 'deyz', x: 'x', y: 'yz', z: 'yz' });
  });
});

describe('a recursive query terminates', () => {
  test('on a complete graph of 60 nodes, with fewer than 13 evaluations per node', () => {
    const nodes = Array.from({ length: 60 }, (_, index) => `n${index}`);
    const count = { asked: 0 };
    expect(reached(programOf({}), Object.fromEntries(nodes.map((node) => [node, nodes])), 'n0', count).size).toBe(60);
    expect(count.asked).toBeLessThan(60 * 13);
  });

  test('on a chain of 2,500 nodes, without a stack overflow', () => {
    const program = programOf({});
    const depthOf = defineQuery((_program: Program, node: number): number => (node === 2500 ? 1 : 1 + depthOf(program, node + 1)), {
      initial: 0,
    });
    expect(depthOf(program, 0)).toBe(2501);
  });

  test('on a cycle of 2,000 nodes, without a stack overflow', () => {
    const length = 2000;
    expect(() => reached(programOf({}), { ...chain(length), [`n${length}`]: ['n0'] }, 'n0')).not.toThrow();
  });

  test('after one round of a cycle that is longer than the limit, which it records', () => {
    const nodes = Array.from({ length: limits.query.stack * 2 }, (_, index) => `n${index}`);
    const ring = Object.fromEntries(nodes.map((node, index) => [node, [nodes[(index + 1) % nodes.length] ?? '', 'n0']]));
    const count = { asked: 0 };
    expect(traced(() => reached(programOf({}), ring, 'n0', count))).toMatchObject({ trace: ['query.stack'] });
    expect(count.asked).toBeLessThan(nodes.length * 5);
  });

  test('when its result never reaches a fixed point', () => {
    const program = programOf({});
    const count = defineQuery((): number => 1 + count(program), { initial: 0 });
    expect(count(program)).toBeGreaterThan(0);
  });

  test('at the step limit when its result triples in every iteration', () => {
    const program = createProgram({ ...programOf({}), steps: 100_000 });
    const list = defineQuery((): readonly number[] => [1, ...list(program), ...list(program), ...list(program)], { initial: [] });
    expect(program.effort.within('lists', () => list(program).length)).toBeUndefined();
  });
});

test('a query that throws caches no partial result and succeeds on the next call', () => {
  const program = programOf({});
  let broken = true;
  const ask = defineQuery(
    (_program: Program, key: string): string => {
      if (key === 'c' && broken) throw new Error('once');
      return key === 'c' ? key : key + ask(program, key === 'a' ? 'b' : 'c');
    },
    { initial: '' },
  );
  expect(() => ask(program, 'a')).toThrow('once');
  broken = false;
  expect(ask(program, 'a')).toBe('abc');
});

test('a memo computes once for each program, key and variant, even if the result is undefined', () => {
  const computed: string[] = [];
  const record = defineQuery(
    (_program: Program, key: string, strict: boolean): undefined => {
      computed.push(`${key} ${String(strict)}`);
    },
    { variant: (_program, _key, strict) => strict },
  );
  const program = programOf({});
  for (const key of ['a', 'b', 'a']) record(program, key, true);
  record(program, 'a', false);
  record(programOf({}), 'b', true);
  expect(computed).toEqual(['a true', 'b true', 'a false', 'b true']);
});

test('a local query compares keys by identity', () => {
  const copyOf = defineLocalQuery((list: readonly number[]) => [...list]);
  const list = [1];
  expect(copyOf(list)).toBe(copyOf(list));
  expect(copyOf([1])).not.toBe(copyOf(list));
});

test('a function query shares its result between equal function values, and is settled only afterwards', () => {
  const program = programOf({ 'a.ts': 'export function run() {}' });
  const unit = program.unit('a.ts');
  if (unit === undefined) throw new Error('a.ts is missing');
  const settledInside = defineFunctionQuery(
    (_program: Program, fn: FunctionValue): readonly boolean[] => [settledInside.isSettled(program, fn)],
    { initial: [] },
  );
  const run: FunctionValue = { is: 'function', unit, function: 1 };
  expect(settledInside(program, run)).toEqual([false]);
  expect(settledInside(program, { ...run })).toBe(settledInside(program, run));
  expect(settledInside.isSettled(program, run)).toBe(true);
  expect(settledInside.isSettled(program, { ...run, function: 0 })).toBe(false);
});
