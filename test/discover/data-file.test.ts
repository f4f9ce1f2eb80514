import { ts } from 'ts-morph';
import { describe, expect, it } from 'vitest';
import { createFileHost, parseData } from '../../src/discover/index.ts';
import { scratch } from '../support/scratch.ts';

describe('a data file', () => {
  it.each([
    ['a.json', '{ "a": 1 }', { a: 1 }],
    ['a.json', '{ // why\n "a": [1, 2,], /* x */ }', { a: [1, 2] }],
    ['a.yaml', 'a: 1\nb: [x]\n', { a: 1, b: ['x'] }],
    ['a.yml', '', null],
    ['bun.lock', '{ "a": { "b": 1, }, }', { a: { b: 1 } }],
  ])('%s: %j', (name, text, value) => {
    expect(parseData(name, text)).toEqual({ value });
  });

  it.each([
    ['a.json', '{\n  "a": 1\n  "b": 2\n}', 3],
    ['a.json', '{\n  "a": \n', 3],
    ['a.yaml', 'a: 1\nb: [x\n', 2],
    ['a.yaml', 'a: 1\n  b: 2\n', 2],
  ])('invalid %s gives an error with a line: %j', (name, text, line) => {
    const data = parseData(name, text);
    expect(data).toMatchObject({ line: expect.any(Number) as number, error: expect.any(String) as string });
    expect(Math.abs(('line' in data ? data.line : 0) - line)).toBeLessThanOrEqual(1);
  });

  it('with exponentially expanding YAML aliases gives an error', () => {
    const levels = Array.from(
      { length: 12 },
      (_, level) => `l${level + 1}: &l${level + 1} [${Array.from({ length: 9 }, () => `*l${level}`).join(', ')}]`,
    );
    expect(parseData('a.yaml', ['l0: &l0 x', ...levels].join('\n'))).toMatchObject({ error: expect.stringContaining('alias') as string });
  });

  it.each(['a.json', 'a.yaml'])('%s nested 100,000 levels deep gives an error', (name) => {
    const text = `${'['.repeat(100_000)}x`;
    expect(parseData(name, text)).toMatchObject({ error: expect.any(String) as string });
  });
});

describe('JSON with comments', () => {
  it.each([
    '',
    '// only a comment',
    '\ufeff{\u00a0"a":\u3000"\u00a0 5_000 // x"\u200b\f}',
    '{ // a " and a separator\u2028"a": 1 }',
    '{ "a": [5_000, 0x1F, 0b11, 0o17, .5, 5., -.5, - 1, 1e+3, 2e-3, -0] }',
    String.raw`{ "a": ["src\lib", "\.ts$", "it\'s", "\x41\u0041\u{1F600}\v\0", "\\.\"\n\/"] }`,
    '{ "a": "a\ttab", "b": "two \\\r\nlines" }',
    '{ "a": 1, "a": null, }',
  ])('has the value that TypeScript gives it: %j', (text) => {
    const expected = ts.parseConfigFileTextToJson('tsconfig.json', text);
    expect(expected.error).toBeUndefined();
    expect(parseData('tsconfig.json', text)).toEqual({ value: expected.config as unknown });
  });

  it.each([
    ["'a': 1", 'double quotes'],
    ['a: 1', 'double quotes'],
    ['"a": 010', "',' expected"],
    ['"a": 5s', 'double quotes'],
    ['"a": "x', 'Unterminated string'],
    ['"a": [1,,2]', 'Expression expected'],
    [String.raw`"a": "C:\users"`, 'backslash'],
    [String.raw`"a": "\u{110000}"`, 'backslash'],
    ['/* open', "'*/' expected"],
    ['} {', 'End of file expected'],
  ])('names the line of %s', (member, error) => {
    expect(parseData('a.json', `{ "b": 1_000_000,\n${member}\n}`)).toEqual({ error: expect.stringContaining(error) as string, line: 2 });
  });
});

describe('the line of a key', () => {
  it.each([
    ['a.json', '{\n  // note\n  "rules": {\n    "x": 1,\n    "y": [\n      1,\n      2\n    ]\n  }\n}', ['rules', 'y', 1], 7],
    ['a.json', '{\n  "rules": {\n    "x": 1\n  }\n}', ['rules', 'gone'], 2],
    ['a.yaml', 'a: 1\nrules:\n  x: 1\n  y:\n    - 1\n    - 2\n', ['rules', 'y', 1], 6],
    ['a.yaml', 'a: 1\n', ['gone'], 1],
    ['a.json', '[', ['x'], 1],
    ['a.json', '{\n"a": 1,\n"a": 2 }', ['a'], 3],
    ['a.json', '{\n"a": "x\\\ny",\n\u00a0"b": [5_000,\n1] }', ['b', 1], 5],
  ] as const)('in %s', (name, text, keys, line) => {
    expect(createFileHost(scratch({ [name]: text })).lineOf(name, keys)).toBe(line);
  });
});

it('refuses code in a JSON file', () => {
  expect(parseData('a.json', `{\n"a": ${'async (x = '.repeat(60)}`)).toEqual({
    error: expect.stringContaining('Unexpected text') as string,
    line: 2,
  });
  expect(parseData('a.json', '{ "a": "(<?/" } // (why?)')).toEqual({ value: { a: '(<?/' } });
});
