/** What follows the opening page, in order. */
import type { Review } from '../../../../checklist/index.ts';
import { changeSections } from '../changes.ts';
import { closedRiskSection } from '../closed-risks.ts';
import { withContent, type ListItem, type Markup, type Section } from '../markup.ts';
import { firstOf, printedId } from '../phrases.ts';
import { answerSection } from './answers.ts';
import { guidelineSections } from './checklist.ts';
import { blindSpotSection, coverageSection } from './coverage.ts';
import { lockSection } from './locks.ts';
import { dependencySection, entrySection, flowSection, serviceSection } from './tables.ts';
import { triageSection } from './triage.ts';

/** The questions for the meeting; empty if there are none. */
export function questionList({ questions = [] }: Review, { text, code, place, list }: Markup): string {
  const items = questions.map(({ item, question, at, hotspots = [] }) => {
    const ids = hotspots.length === 0 ? '' : `, id ${firstOf(hotspots.map(printedId).map(code), 5)}`;
    return { content: `${text(question)}<br>${place(at)} (item ${text(item)})${ids}` };
  });
  return list(items, true);
}

/** The sections of the details that have any content. `otherRisks` are those of the analysis that the opening page leaves out. */
export function detailSections(review: Review, markup: Markup, otherRisks: readonly ListItem[]): readonly Section[] {
  const builders = [
    changeSections,
    (): Section => ({ id: 'other-risks', title: `More risks from the rules (${otherRisks.length})`, blocks: [markup.list(otherRisks)] }),
    closedRiskSection,
    triageSection,
    guidelineSections,
    serviceSection,
    dependencySection,
    flowSection,
    entrySection,
    lockSection,
    answerSection,
    fallacySection,
    blindSpotSection,
    coverageSection,
  ];
  return withContent(builders.flatMap((build) => build(review, markup)));
}

function fallacySection({ fallacies }: Review, { text, table, concise }: Markup): Section {
  const rows = fallacies.flatMap(({ fallacy, critical, high, medium, low, accepted }) => {
    const counts = [critical, high, medium, low, accepted];
    return counts.some((value) => value > 0) ? [{ cells: [text(fallacy), ...counts.map(String)] }] : [];
  });
  const blocks = concise ? [] : [table(['Fallacy', 'Critical', 'High', 'Medium', 'Low', 'Accepted'], rows)];
  return { id: 'fallacies', title: 'Findings by fallacy', blocks };
}
