/** What follows the opening page, in order. */
import type { RankedRisk, Review } from '../../../checklist/index.ts';
import { answerSection } from './answers.ts';
import { changeSections } from './changes.ts';
import { guidelineSections } from './checklist.ts';
import { blindSpotSection, coverageSection } from './coverage.ts';
import { lockSection } from './locks.ts';
import type { ListItem, Markup, Row, Section } from './markup.ts';
import { andMore, topRisks } from './opening-page.ts';
import { firstOf, oneLine, printedId } from './phrases.ts';
import { harmOf, headlineOf, isDraft, isFromReviewer, peopleOf, placePrefix, reasonOf, risksByRank } from './risks.ts';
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

/** The sections of the details that have any content. */
export function detailSections(review: Review, markup: Markup): readonly Section[] {
  const builders = [
    changeSections,
    markup.concise ? otherRiskSection : riskSection,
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
  return builders.flatMap((build) => build(review, markup)).filter(({ blocks }) => blocks.some((block) => block !== ''));
}

/** A risk as an entry of a list. */
export function riskItem(risk: RankedRisk, { text, code, strong, place }: Markup): ListItem {
  const { id, fix, at, count, items } = risk;
  const rating = isFromReviewer(risk) ? '' : ` (${risk.severity}; item ${items.join(', ')})`;
  const lines = [
    `${strong(headlineOf(risk))} ${text(reasonOf(risk))}`.trimEnd(),
    `${placePrefix(risk)}${place(at)}${andMore(count)}, id ${code(id)}${text(rating)}`,
    fix && `Fix: ${text(fix)}`,
    text(peopleOf(risk)),
  ];
  return { content: lines.filter(Boolean).join('<br>') };
}

/** The risks of the analysis that the opening page has no room for. Reviewers' risks have their own section. */
function otherRiskSection(review: Review, markup: Markup): Section {
  const top = topRisks(review);
  const others = risksByRank(review).filter((risk) => !isFromReviewer(risk) && !top.includes(risk));
  return {
    id: 'other-risks',
    title: `Other risks (${others.length})`,
    blocks: [markup.list(others.map((risk) => riskItem(risk, markup)))],
  };
}

function riskSection(review: Review, markup: Markup): Section {
  const rows = risksByRank(review).map((risk) => riskRow(risk, markup));
  const blocks = [markup.table(['Risk', 'Impact', 'Fix', 'Services', 'Items'], rows)];
  return { id: 'all-risks', title: `All risks (${rows.length})`, blocks };
}

function riskRow(risk: RankedRisk, { text, code, strong, place }: Markup): Row {
  const { id, fix = '–', at, count, services, items } = risk;
  const impact = [harmOf(risk), ...(isFromReviewer(risk) ? [] : (risk.score?.reasons ?? []))];
  const description = [
    `${strong(headlineOf(risk))} ${text(reasonOf(risk))}`,
    `${placePrefix(risk)}${place(at)}${andMore(count)}, id ${code(id)}`,
    text(peopleOf(risk)),
  ];
  return {
    services,
    verdict: isDraft(risk) ? 'review' : 'fail',
    cells: [
      description.filter(Boolean).join('<br>'),
      impact.map(text).join('<br>'),
      text(oneLine(fix)),
      text(firstOf(services, 5)),
      text(items.join(', ')),
    ],
  };
}

function fallacySection({ fallacies }: Review, { text, table }: Markup): Section {
  const rows = fallacies.flatMap(({ fallacy, critical, high, medium, low, accepted }) => {
    const counts = [critical, high, medium, low, accepted];
    return counts.some((value) => value > 0) ? [{ cells: [text(fallacy), ...counts.map(String)] }] : [];
  });
  const blocks = [table(['Fallacy', 'Critical', 'High', 'Medium', 'Low', 'Accepted'], rows)];
  return { id: 'fallacies', title: 'Findings by fallacy', blocks };
}
