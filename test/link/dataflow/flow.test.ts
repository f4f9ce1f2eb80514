import { describe, expect, it } from 'vitest';
import {
  callsBehind,
  flowsFrom,
  flowsFromRef,
  flowsTo,
  forwardSlice,
  lastAliasOf,
  Mentions,
  sourcesOf,
  type BackwardQuery,
} from '../../../src/link/dataflow/index.ts';
import { ALIAS, CONTENTS, EXPRESSION, rootOf, type Edge, type Edges } from '../../../src/link/ir/operands.ts';
import { programOf } from '../../support/program.ts';

/** Analyses a function body with a parameter `x`, the source, and a call of `sink`. */
function analyse(body: string) {
  const text = `export async function f(x, a, b) { ${body} }`;
  const program = programOf({ 'a.ts': text });
  const unit = program.unit('a.ts');
  const source = unit?.facts.functions.find(({ name }) => name === 'f')?.parameters[0]?.value;
  const sink = unit?.index.callsNamed.get('sink')?.[0]?.arguments[0]?.value;
  if (unit === undefined || source === undefined || sink === undefined) throw new Error(`no source or sink in ${text}`);
  const backward = (query: Omit<BackwardQuery, 'matches'>) => flowsFrom(unit, sink, { ...query, matches: (_, id) => id === source });
  return { text, program, unit, source, sink, backward };
}

const everyEdge: Edges = [...EXPRESSION, ...CONTENTS, 'element', 'rest'];
const examples: Record<Exclude<Edge, 'receiver'>, string> = {
  awaited: 'sink(await x)',
  merge: 'let y = a; if (b) y = x; sink(y)',
  variable: 'let y = a; y = x; b(() => sink(y))',
  choice: 'sink(a ?? x)',
  test: 'sink(x ? a : b)',
  default: 'const { y = a } = x; sink(y)',
  fallback: 'const { y = x } = a; sink(y)',
  member: 'sink(x.a)',
  key: 'sink(a[x])',
  element: 'for (const y of x) sink(y)',
  rest: 'const { z, ...y } = x; sink(y)',
  binary: 'sink(a + x)',
  unary: 'sink(!x)',
  template: 'sink(`a${x}`)',
  callee: 'sink(x())',
  argument: 'sink(a(x))',
  array: 'sink([a, x])',
  property: 'sink({ a: x })',
  computed: 'sink({ [a]: x })',
  spread: 'sink({ ...x })',
};

describe('backward flow', () => {
  it.each(Object.entries(examples))('needs the edge %s for `%s`', (edge, body) => {
    const { backward } = analyse(body);
    expect(backward({ edges: everyEdge }).found).toBe(true);
    expect(backward({ edges: everyEdge.filter((one) => one !== edge) })).toMatchObject({ found: false, truncated: false });
  });

  it('reports a depth limit apart from "no"', () => {
    const { backward } = analyse('sink(x.a().b())');
    expect(backward({ edges: ['receiver'], maxDepth: 2 }).found).toBe(true);
    expect(backward({ edges: ['receiver'], maxDepth: 1 })).toMatchObject({ found: false, truncated: true });
  });

  it('tests a barrier and stops there', () => {
    const { backward } = analyse('sink(await x.a)');
    expect(backward({ edges: everyEdge, barrier: ({ kind }) => kind === 'member' }).found).toBe(false);
    expect(backward({ edges: everyEdge, barrier: ({ kind }) => kind === 'parameter' }).found).toBe(true);
  });

  it('lets follow replace the edges of a value', () => {
    const follow: BackwardQuery['follow'] = (value) => (value.kind === 'binary' ? [value.left] : undefined);
    expect(analyse('sink(x.a + b)').backward({ edges: everyEdge, follow }).found).toBe(true);
    expect(analyse('sink(b + x.a)').backward({ edges: everyEdge, follow }).found).toBe(false);
  });

  it('lists each source and call once, in source order', () => {
    const { text, unit, sink } = analyse('const y = a(1); sink([y, b(2), y])');
    const { values } = sourcesOf(unit, sink, { edges: everyEdge, matches: ({ kind }) => kind === 'constant' });
    expect(values).toMatchObject([{ value: 1 }, { value: 2 }]);
    expect(callsBehind(unit, sink, { edges: ['array'] }).map(({ span }) => text.slice(...span))).toEqual(['a(1)', 'b(2)']);
  });

  it('finds the root of an access path', () => {
    const { unit, sink, source } = analyse('sink(x.a.b)');
    expect(rootOf(unit.facts, sink)).toBe(source);
  });

  it('crosses functions by the steps that follow supplies', () => {
    const { unit, sink, source } = analyse('function g(y) { sink(y.a); g(y); } g(x);');
    const passed = unit.facts.calls.flatMap((call) => call.arguments.map(({ value }) => ({ unit, id: value })));
    const { match } = flowsFromRef(
      { unit, id: sink },
      {
        edges: [...ALIAS, 'member'],
        follow: ({ kind }) => (kind === 'parameter' ? passed : undefined),
        matches: (_, { id }) => id === source,
      },
    );
    expect(match?.id).toBe(source);
  });
});

describe('forward flow', () => {
  it('finds a use along the given edges only', () => {
    const { program, unit, source } = analyse('sink({ at: await x })');
    const matches = ({ as }: { as: string }) => as === 'argument';
    expect(flowsTo(program, unit, source, { edges: ['same', 'property'], matches }).match).toMatchObject({ index: 0 });
    expect(flowsTo(program, unit, source, { edges: ['same'], matches })).toMatchObject({ found: false, truncated: false });
    expect(flowsTo(program, unit, source, { edges: ['same', 'property'], matches, maxDepth: 1 }).truncated).toBe(true);
  });

  it('tells where a slice ends', () => {
    const { program, unit, source, sink } = analyse('const y = await x; sink(y); return y;');
    const { ids, ends } = forwardSlice(program, unit, source, { edges: ['same'] });
    expect([...ids]).toEqual([source, sink]);
    expect(ends.map(({ as }) => as)).toEqual(['argument', 'return']);
  });
});

describe('Mentions', () => {
  it.each([
    ['const y = {}; y.a = x.signal; sink(y)', true],
    ['sink(() => a(x))', true],
    ['sink(x.other)', false],
    ['let y = a; while (b) y = y + 1; sink(y)', false],
  ])('`%s`: %s', (body, expected) => {
    const { unit, source, sink } = analyse(body);
    const mentions = new Mentions(unit, [source], 'signal');
    expect([mentions.in(sink), mentions.in(sink)]).toEqual([expected, expected]);
  });
});

describe('lastAliasOf', () => {
  it.each(['let v; if (a) v = x; if (b) v = 1; sink(v)', 'let v; if (a) v = x; sink(v); if (b) v = 1; return v'])(
    'stops at the first value with another use: %s',
    (body) => {
      const { program, unit, source, sink } = analyse(body);
      expect([lastAliasOf(program, unit, source), lastAliasOf(program, unit, source)]).toEqual([sink, sink]);
    },
  );
});
