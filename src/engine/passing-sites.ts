/** Tells a baseline, which has no diff, where a fix may have been made. ESLint keeps only the judgements that break, so they carry it. */
import type { Judgement } from '../../rules/shared/core/finding.ts';
import type { SourceFile } from './facts-cache.ts';
import { enclosureOf } from './traits.ts';

/** A fix need not show as sound: through a helper, the rule may be unable to decide. */
export function passes({ verdict }: Pick<Judgement, 'verdict'>): boolean {
  return verdict === 'holds' || verdict === 'unknown';
}

/** Sets `besidePassing` on the judgements of one file. */
export function markBesidePassing(judgements: readonly Judgement[], path: string, file: SourceFile | undefined): readonly Judgement[] {
  if (file === undefined) return judgements;
  const own = judgements.filter(({ location }) => location.path === path);
  const broken = new Set(own.filter(({ verdict }) => verdict === 'breaks'));
  const rules = new Set([...broken].map(({ rule }) => rule));
  const passing = new Set(own.filter((one) => passes(one) && rules.has(one.rule)).flatMap((one) => enclosureOf(file, one) ?? []));
  if (passing.size === 0) return judgements;
  return judgements.map((one) => (broken.has(one) && passing.has(enclosureOf(file, one) ?? '') ? { ...one, besidePassing: true } : one));
}
