/** An earlier review may know a service by what is now an alias. */
import type { Review } from '../model/review.ts';

/** The earlier review, with the current names in its scope, its dependencies, its evidence and its reviewers' entries. */
export function withCurrentNames(earlier: Review, { services }: Review): Review {
  const names = new Map(services.flatMap(({ name, aliases = [] }) => aliases.map((alias) => [alias, name] as const)));
  const rename = (name: string): string => names.get(name) ?? name;
  return {
    ...earlier,
    ...(earlier.service !== undefined && { service: rename(earlier.service) }),
    ...(earlier.reviewerRisks && {
      reviewerRisks: earlier.reviewerRisks.map((risk) => ({ ...risk, services: risk.services.map(rename) })),
    }),
    ...(earlier.triage && {
      triage: earlier.triage.map((entry) => (entry.service === undefined ? entry : { ...entry, service: rename(entry.service) })),
    }),
    serviceDependencies: earlier.serviceDependencies.map((row) => ({ ...row, service: rename(row.service) })),
    guidelines: earlier.guidelines.map((guideline) => ({
      ...guideline,
      items: guideline.items.map((item) => ({
        ...item,
        evidence: item.evidence.map((one) => (one.services ? { ...one, services: one.services.map(rename) } : one)),
      })),
    })),
  };
}
