import type { Judgement } from '../../rules/shared/core/finding.ts';

export type Found = Pick<Judgement, 'rule' | 'location'>;

/** A finding that a rewrite took away or brought. */
export interface Change {
  readonly kind: 'lost' | 'new';
  readonly finding: Found;
}

/** Lines by which a finding moves with its code, where branches change places or an argument is named before its call. */
const NEAR = 80;

/** Findings on the same line are the same; of the others those of one rule that are near each other. */
export function changesBetween(before: readonly Found[], after: readonly Found[]): readonly Change[] {
  const [lost, come] = [new Set(before), new Set(after)];
  for (const within of [0, 3, NEAR]) {
    for (const one of lost) {
      const same = [...come].find(
        ({ rule, location }) =>
          rule === one.rule && location.path === one.location.path && Math.abs(location.start.line - one.location.start.line) <= within,
      );
      if (same !== undefined && come.delete(same)) lost.delete(one);
    }
  }
  return [
    ...[...lost].map((finding) => ({ kind: 'lost' as const, finding })),
    ...[...come].map((finding) => ({ kind: 'new' as const, finding })),
  ];
}
