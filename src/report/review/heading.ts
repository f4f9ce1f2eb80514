/** What a report says of itself, as plain text. */
import type { Review } from '../../../checklist/index.ts';
import { answerNotes } from './appendix/answers.ts';
import { closedRiskNotes } from './closed-risks.ts';
import { hotspotNotes } from './appendix/hotspots.ts';
import { dismissalNotes } from './appendix/triage.ts';

export function subjectOf({ repository, service }: Review): string {
  return service === undefined ? repository.name : `${repository.name}, service ${service}`;
}

export function bylineOf({ repository, tool, date }: Review): string {
  const commit = repository.commit === undefined ? '' : `, commit ${repository.commit.slice(0, 12)}`;
  return `${date}${commit}, by ${tool.name} ${tool.version}.`;
}

/** Sentences on what the verdicts rest on, besides the rules. */
export function verdictNotes(review: Review): readonly string[] {
  return [...hotspotNotes(review), ...answerNotes(review), ...dismissalNotes(review), ...closedRiskNotes(review)];
}
