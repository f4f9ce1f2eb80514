import { isBuiltin } from 'node:module';
import { describe, expect, it } from 'vitest';
import { runCase } from '../support/run-case.ts';
import type { BrokenTwin, TwinnedReason } from './safeguard.ts';
import { describesReason, safeguards } from './table/index.ts';

const MAIN = 'src/main.ts';

function manifestFor(code: string) {
  const imported = [...code.matchAll(/from '((?:@[\w-]+\/)?\w[^'/]*)/g)].map(([, name = '']) => name);
  const dependencies = Object.fromEntries(imported.filter((name) => !isBuiltin(name)).map((name) => [name, '*']));
  return JSON.stringify({ name: 'shop', private: true, dependencies });
}

async function verdictsOn(code: string, { rule, files, options }: TwinnedReason) {
  const sites = code.split('\n').flatMap((line, index) => (line.endsWith('// site') ? [index + 1] : []));
  const texts = { 'package.json': manifestFor(code), ...files, [MAIN]: code.replaceAll('// site', '') };
  const { judgements } = await runCase({ rule, files: new Map(Object.entries(texts)), marks: [], ...(options && { options }) });
  return judgements
    .filter(({ verdict }) => verdict !== 'not-applicable')
    .filter(({ location }) => sites.length === 0 || (location.path === MAIN && sites.includes(location.start.line)))
    .map(({ verdict, reason, message }) => ({ verdict, text: reason ?? message }));
}

function broken(code: string, { replace }: BrokenTwin) {
  return Object.entries(replace).reduce((text, [from, to]) => {
    const parts = text.split(from);
    expect(parts.length - 1, `occurrences of ${from}`).toBe(1);
    return parts.join(to);
  }, code);
}

for (const row of safeguards.filter((one) => 'twins' in one)) {
  describe(`${row.rule}: ${String(row.reason)}`, () => {
    it('holds while the safeguard works', async () => {
      const verdicts = await verdictsOn(row.code, row);
      expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
      expect(
        verdicts.some(({ text }) => describesReason(row, text)),
        JSON.stringify(verdicts),
      ).toBe(true);
    });

    it.each(row.twins)('twin %$, $fault, is $verdict', async (twin) => {
      const verdicts = await verdictsOn(broken(row.code, twin), row);
      expect([...new Set(verdicts.map(({ verdict }) => verdict))], JSON.stringify(verdicts)).toEqual([twin.verdict]);
    });
  });
}
