import { describe, expect, it } from 'vitest';
import { parsePlace, parseValidAnswers, riskIdOf } from '../../src/answers/index.ts';

const A = 'a'.repeat(32);
const B = 'b'.repeat(32);
const RISK = 'risks:\n- title: Lost rows\n  item: 3.10\n  severity: High\n';
const parsed = (text: string) => parseValidAnswers('f.yml', `version: 1\n${text}`);

describe('the entries of an answers file', () => {
  it('take the defaults of the file', () => {
    const file = parsed(
      `by: team\non: 2026/3/1\n${RISK}  by: Ada\ntriage:\n  Id: { Dismissed: unused }\nanswers:\n  1.1: { answer: accept, expires: 2026-01-01 }`,
    );
    expect(file.risks).toMatchObject([{ id: 'lost-rows', item: '3.10', severity: 'high', by: 'Ada', on: '2026-03-01', at: { line: 5 } }]);
    expect(file.triage).toMatchObject([{ id: 'Id', dismissed: 'unused', by: 'team' }]);
    expect(file.items.map(({ on, expires }) => [on, expires])).toEqual([[undefined, '2026-01-01']]);
  });

  it.each(['src/a.ts:4-6', './src/a.ts:4 – 6', 'src\\a.ts:4-6', 'src/a.ts#L4-L6'])('cite %s', (text) => {
    expect(parsePlace(text)).toEqual({ path: 'src/a.ts', line: 4, endLine: 6 });
  });

  it('get an id from a title in any script', () => {
    expect(['`sync()` skips 2 rows!', 'E\u0301chec du paiement', '重复 扣款'].map(riskIdOf)).toEqual([
      'sync-skips-2-rows',
      'échec-du-paiement',
      '重复-扣款',
    ]);
  });

  it.each([
    ['risks:\n  title: x', /:2: `risks` must be a list/],
    ['risks:\n- title: x', /:3: this risk needs `item`, `severity`/],
    [`${RISK}  stakes: fame`, /:6: the stakes must be money, work, request or telemetry/],
    [`${RISK}  palces: a.ts:1`, /:6: .*did you mean 'places'/],
    [`${RISK}  places:\n  - a.ts:1:7\n  - a.ts`, /^f.yml:8: 'a.ts' is not a place/],
    [`${RISK}  places:\n  - a.ts: 1`, /:7: .*no space after the colon/],
    [`${RISK}  places: a.ts:1, b.ts:2`, /:6: .*as a list/],
    [`${RISK}  places: a/../../b.ts:1`, /:6: .*inside the repository/],
    [`${RISK}  places: a.ts:9-2`, /:6: .*ends before/],
    [RISK + RISK.replace('risks:\n', ''), /:6: the risk at line 3 also has the id/],
    ['triage:\n  x: { dismissed: false }', /:3: `dismissed` takes the reason/],
    [`hotspots:\n  ${A}: { answer: y, also: [${B}] }\n  ${B}: n`, /:4: .*also answered at line 3/],
  ])('are rejected in %j', (text, message) => {
    expect(() => parsed(text)).toThrow(message);
  });
});
