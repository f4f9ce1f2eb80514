import type { Finding, Judgement } from '../../../rules/shared/core/finding.ts';
import type { Replacement, Suggestion } from '../../link/index.ts';

type Site = Pick<Judgement, 'rule' | 'location'>;

/** Findings whose edits can be applied together. Of two that conflict, the second waits for a later batch. */
export class Batch {
  readonly findings: Finding[] = [];
  /** By path. */
  readonly replacements = new Map<string, readonly Replacement[]>();

  constructor(candidates: readonly Finding[]) {
    for (const finding of candidates) {
      const taken = this.replacements.get(finding.location.path) ?? [];
      const wanted = editOf(finding)?.replacements ?? [];
      const overlaps = wanted.some((one) => taken.some((other) => one.start <= other.end && other.start <= one.end));
      if (overlaps || this.findings.some((other) => startTogether(finding, other))) continue;
      this.findings.push(finding);
      this.replacements.set(finding.location.path, [...taken, ...wanted]);
    }
  }

  /** Whether `after`, found in the edited text, is the same rule at the same place as `before`. */
  isSameSite(before: Site, after: Site): boolean {
    const { path, start } = before.location;
    if (before.rule !== after.rule || path !== after.location.path) return false;
    return after.location.start.offset === this.offsetAfter(path, start.offset);
  }

  /** Where an offset lies once this batch is applied. */
  offsetAfter(path: string, offset: number): number {
    const earlier = (this.replacements.get(path) ?? []).filter(({ end }) => end <= offset);
    return earlier.reduce((sum, { start, end, text }) => sum + text.length - (end - start), offset);
  }

  /** The inverse of `offsetAfter`. An offset in inserted text maps to the start of its replacement. */
  offsetBefore(path: string, offset: number): number {
    return (this.replacements.get(path) ?? [])
      .toSorted((a, b) => a.start - b.start)
      .reduce((at, { start, end, text }) => (at < start + text.length ? Math.min(at, start) : at - text.length + (end - start)), offset);
  }
}

/** Whether two findings in the same text start at the same place. */
export function startTogether({ location: one }: Site, { location: other }: Site): boolean {
  return one.path === other.path && one.start.offset === other.start.offset;
}

/** The edit of a finding, whether or not it needs `--unsafe`. */
export function editOf({ suggestion, unsafeSuggestion }: Finding): Suggestion | undefined {
  return suggestion ?? unsafeSuggestion;
}
