import { describe, expect, it } from 'vitest';
import { riskKinds } from '../../checklist/guidelines/risk-kinds.ts';
import { cureScenarios } from '../../lab/hazards/cures/index.ts';
import { cures, type Cure } from '../../rules/cures.ts';
import { rules } from '../../rules/registry.ts';
import { findingsOf } from '../support/run-case.ts';

const table = Object.entries<Cure>(cures).map(([id, cure]) => ({ id, ...cure, texts: [cure.fix, ...Object.values(cure.variants ?? {})] }));
const cureWith = (text: string) => table.find(({ texts }) => texts.includes(text));

function hasRequiredProof({ prevents, proof }: Pick<Cure, 'prevents' | 'proof'>): boolean {
  if (proof === undefined) return prevents === undefined;
  if ('whyNotRun' in proof) return proof.whyNotRun.trim() !== '';
  return proof.scenarios.every((id) => {
    const trials = cureScenarios[id]?.trials;
    return trials !== undefined && (prevents === undefined || ('overlap' in trials && 'crash' in trials));
  });
}

/** These list thresholds, conditions and mistakes, not cures. */
const NO_CHOICE = /\d or (?:more|error)|\(not in [^()]*\)/g;
const offersChoice = (text: string) => /\b(?:or|either|alternatively)\b/i.test(text.replace(NO_CHOICE, ''));

describe('a cure', () => {
  it.each(table)('$id has a condition and the proof that its claim needs', (cure) => {
    expect(cure.condition).toMatch(/\w.*\.$/);
    expect(hasRequiredProof(cure)).toBe(true);
  });

  it.each<Pick<Cure, 'proof'>>([
    {},
    { proof: { whyNotRun: ' ' } },
    { proof: { scenarios: ['missing'] } },
    { proof: { scenarios: ['job-id-prefix'] } },
  ])('against lost work is not proved by %j', (cure) => {
    expect(hasRequiredProof({ prevents: 'lost', ...cure })).toBe(false);
  });

  it('offers no alternative', () => {
    expect(table.flatMap(({ texts }) => texts).filter(offersChoice)).toEqual([]);
  });
});

describe('a risk', () => {
  it.each(Object.entries(riskKinds))('%s takes its fix from the table', (_, { fix, impact }) => {
    expect(cureWith(fix)).toBeDefined();
    expect(fix).not.toMatch(/\{\w+\}/);
    if (['money', 'messages', 'data'].includes(impact)) expect(cureWith(fix)?.prevents).toBeDefined();
  });
});

describe('a message', () => {
  const CATALOG_ADVICE = ['require-timeout', 'no-ineffective-timeout'];
  /** The rule chooses a cure, or a library's option, for each finding. */
  const CHOSEN_LATER = /(?:^|\. |^Call )\{(?:advice|remedy|instead)\}/;

  it.each(rules.filter(({ id }) => !CATALOG_ADVICE.includes(id)))('of $id gives one cure from the table', ({ messages }) => {
    const fixes = Object.values(messages).map(({ fix }) => fix);
    expect(fixes.filter((fix) => cureWith(fix) === undefined && !CHOSEN_LATER.test(fix))).toEqual([]);
    expect(fixes.filter(offersChoice)).toEqual([]);
  });

  it.each([
    [1, [cures.cursor.variants.margin]],
    [60_000, []],
  ])('names a margin that clears the finding: %i ms', async (margin, fixes) => {
    const text = `import { PrismaClient } from '@prisma/client';
      const prisma = new PrismaClient();
      let lastSync = 0;
      export async function sync() {
        const rows = await prisma.order.findMany({ where: { updatedAt: { gt: new Date(lastSync - ${String(margin)}) } } });
        await prisma.copy.createMany({ data: rows, skipDuplicates: true });
        lastSync = Date.now();
      }`;
    const findings = await findingsOf(new Map([['service.ts', text]]), { rules: ['no-wall-clock-ordering'] });
    expect(findings.map(({ fix }) => fix)).toEqual(fixes.map((fix): unknown => expect.stringContaining(`${fix} The overlap must exceed`)));
  });
});
