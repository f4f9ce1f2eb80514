/** Turns the report of any release into today's `Review`. Nothing else knows the old forms. */
import { EMPTY_PARTS } from '../model/empty-parts.ts';
import type { OpenWork, Place, Review, SystemRisk } from '../model/review.ts';
import { openWorkOf } from '../page/open-work.ts';
import { withStandings } from '../page/standing.ts';
import { storedReviewerRisks } from './reviewer-risks.ts';

type LaterField = keyof typeof EMPTY_PARTS;

/** What schema/review.schema.json allows. */
export interface StoredReview extends Omit<Review, LaterField>, Partial<Pick<Review, LaterField>> {
  /** The findings by cause. Only the first release had no `systemRisks` beside them. */
  readonly risks?: readonly (Pick<SystemRisk, 'severity' | 'at'> & { rule: string; message: string; also: readonly Place[] })[];
}

export function upgradeReview(stored: StoredReview): Review {
  const { service, recordScope } = stored;
  const missing = (Object.keys(EMPTY_PARTS) as LaterField[]).filter((field) => stored[field] === undefined);
  // Before 0.10.0, the report of a service had the ratings and the outcome of its repository.
  const hasRepositoryRecord = service !== undefined && recordScope === undefined;
  const filled: Review = { ...EMPTY_PARTS, ...stored, lacks: hasRepositoryRecord ? [...missing, 'recordScope'] : missing };
  const review: Review = {
    ...filled,
    ...(missing.includes('systemRisks') && { openWork: firstReleaseWork(stored) }),
    reviewerRisks: storedReviewerRisks(filled),
  };
  return withStandings(missing.includes('openWork') ? { ...review, openWork: openWorkOf(review) } : review);
}

function firstReleaseWork({ risks = [], findings }: StoredReview): readonly OpenWork[] {
  const guidelines = new Map(findings.map(({ rule, item }) => [rule, [Number.parseInt(item, 10)]]));
  return risks.map(({ rule, message, severity, at, also }) => ({
    kind: 'problem',
    id: rule,
    title: message,
    severity,
    guidelines: guidelines.get(rule) ?? [],
    at,
    count: also.length + 1,
  }));
}
