import { ESLint } from 'eslint';
import { describe, expect, it } from 'vitest';

const eslint = new ESLint();

describe.each(['src/recognisers/locks/example.ts', 'src/models/calls/example.ts'])('the lint rules for %s', (filePath) => {
  it.each([
    ['unit.facts.values[first]', 1],
    ['facts.functions[0]', 1],
    ['values[call.callee]', 1],
    ['unit.value(id ?? -1)', 1],
    ['({ value = -1 }) => value', 1],
    ['Date.now()', 1],
    ['unit.argument(call, -1)', 0],
    ['sql.values[position]', 0],
    ['unit.facts.calls.filter(isRemote)', 0],
  ])('report %s %i times', async (code, count) => {
    const [result] = await eslint.lintText(`export const found = ${code};`, { filePath });
    expect(result?.messages.map(({ ruleId }) => ruleId)).toEqual(Array(count).fill('no-restricted-syntax'));
  });
});
