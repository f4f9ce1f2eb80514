/** The ten guidelines, each item with its evidence. */
import type { Evidence, ItemReview, Review } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import type { ListItem, Markup, Section } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { withCodeSpans } from '../prose.ts';
import { conciseItems } from './concise-items.ts';
import { listHotspots } from './hotspots.ts';
import { failureLabel, idOf, itemEvidence } from './item-evidence.ts';
import { groupBlocks, guidelineTitle, verdictLabel } from './item-groups.ts';
import { reasonOfVerdict } from './item-question.ts';
import { itemRemarks } from './item-remarks.ts';
import { causeSection } from './open-causes.ts';

const EXCERPTS_PER_ITEM = 25;
const PASSING_EXAMPLES = 3;

/** One section for each guideline, then the missing input that keeps several items open. */
export function guidelineSections(review: Review, markup: Markup): readonly Section[] {
  const describe = markup.concise
    ? conciseItems(review, markup)
    : (items: readonly ItemReview[]): readonly ListItem[] => items.map((item) => withFoldedEvidence(item, review, markup));
  const sections = review.guidelines.map((guideline) => ({
    id: `g${guideline.number}`,
    title: guidelineTitle(guideline),
    verdict: guideline.verdict,
    blocks: groupBlocks(guideline.items, review, markup, describe),
  }));
  return [...sections, causeSection(review, markup)];
}

/** An item on one line, with reviewers' drafts below it. */
export function itemEntry(item: ItemReview, review: Review, markup: Markup): ListItem {
  return {
    content: `${verdictLabel(item, markup)} ${markup.strong(`${item.id} ${item.title}.`)} ${itemEvidence(item, review, markup)}`,
    children: itemRemarks(item, review, markup),
  };
}

function withFoldedEvidence(item: ItemReview, review: Review, markup: Markup): ListItem {
  const { id, verdict, evidence, hotspots = [], lean, open } = item;
  const entry = itemEntry(item, review, markup);
  const further = open === undefined || entry.content.includes(markup.text(open.question)) ? '' : `${open.question} `;
  const hints = [...(lean?.because ?? []), ...(open ? [`${further}Look at: ${open.lookAt}`] : [])].map(markup.text);
  const sites = [...listEvidence(evidence, review, markup), ...listHotspots(item, markup)];
  const reason = sites.length > 0 ? [markup.text(reasonOfVerdict(item, review))] : [];
  const notes = [...reason, ...hints].filter((note) => !entry.content.includes(note)).map((content) => ({ content }));
  const details = markup.list([...sites, ...notes]);
  return {
    ...entry,
    id: `item-${id}`,
    verdict,
    services: servicesOf([...evidence, ...hotspots]),
    content: entry.content + (details && markup.fold(sites.length > 0 ? 'Evidence' : 'Where to look', details)),
  };
}

/** Undefined if any of the evidence is about the system as a whole. */
function servicesOf(evidence: readonly Pick<Evidence, 'services'>[]): readonly string[] | undefined {
  if (evidence.some(({ services = [] }) => services.length === 0)) return undefined;
  return [...new Set(evidence.flatMap(({ services = [] }) => services))];
}

function listEvidence(evidence: readonly Evidence[], review: Review, markup: Markup): readonly ListItem[] {
  const { text, strong, place, rule, excerpt, limits } = markup;
  const withVerdict = (wanted: Evidence['verdict']): readonly Evidence[] => evidence.filter(({ verdict }) => verdict === wanted);
  const examples = (sites: readonly Evidence[]): string => firstOf([...new Set(sites.map(place))], PASSING_EXAMPLES);

  const failing = [...withVerdict('breaks'), ...withVerdict('accepted')].map((site, index) => {
    const source = site.rule === undefined ? '' : ` ${rule(site.rule)}`;
    // The code of a reviewer's risk is shown with that risk.
    const code = index < EXCERPTS_PER_ITEM && site.reviewerRisk === undefined ? excerpt(site) : '';
    const note = site.reviewerRisk === undefined ? text(site.note) : withCodeSpans(site.note, markup);
    const id = idOf(site);
    const named = id === undefined ? '' : ` (id ${markup.code(id)})`;
    return {
      services: site.services,
      content: `${strong(failureLabel(site, review))} ${place(site)}: ${note}${source}${named}${code}`,
    };
  });
  const unknown = [...groupBy(withVerdict('unknown'), ({ note }) => note)].map(([note, sites]) => ({
    services: servicesOf(sites),
    content: `Unknown at ${examples(sites)}: ${text(note)}`,
  }));
  const listed = [...failing, ...unknown];
  const passing = withVerdict('holds');
  return [
    ...listed.slice(0, limits.evidence),
    ...(listed.length > limits.evidence ? [{ content: `${listed.length - limits.evidence} more in the JSON review.` }] : []),
    ...(passing.length > 0 ? [{ services: servicesOf(passing), content: `Passes at ${examples(passing)}` }] : []),
  ];
}
