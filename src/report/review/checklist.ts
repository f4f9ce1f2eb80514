/** The ten guidelines, each item with its evidence. */
import type { Evidence, ItemReview, Review } from '../../../checklist/index.ts';
import { conciseItems } from './concise-items.ts';
import { groupBy } from './group-by.ts';
import { listHotspots } from './hotspots.ts';
import { failureLabel, idOf } from './item-evidence.ts';
import type { ListItem, Markup, Section } from './markup.ts';
import { isStatedByCause, OPEN_CAUSES } from './open-causes.ts';
import { firstOf } from './phrases.ts';

const EXCERPTS_PER_ITEM = 25;
const PASSING_EXAMPLES = 3;

/** One section for each guideline. */
export function guidelineSections(review: Review, markup: Markup): readonly Section[] {
  const describe = markup.concise
    ? conciseItems(review, markup)
    : (items: readonly ItemReview[]): readonly ListItem[] => items.map((item) => describeItem(item, review, markup));
  return review.guidelines.map(({ number, title, verdict, items }) => {
    const stated = markup.concise ? items.filter((item) => isStatedByCause(item, review)) : [];
    const reference = stated.length > 0 ? [markup.paragraph(`Under ${OPEN_CAUSES}: ${stated.map(({ id }) => id).join(', ')}.`)] : [];
    const blocks = [markup.list(describe(items.filter((item) => !stated.includes(item)))), ...reference];
    return { id: `g${number}`, title: `G${number} ${title}`, verdict, blocks };
  });
}

function describeItem(item: ItemReview, review: Review, markup: Markup): ListItem {
  const { id, title, verdict, because, evidence, lean, open } = item;
  const { text, strong } = markup;
  const remarks = [...(lean?.because ?? []), ...(open ? [`${open.question} Look at: ${open.lookAt}`] : [])];
  return {
    id: `item-${id}`,
    verdict,
    services: servicesOf([...evidence, ...(item.hotspots ?? [])]),
    content: `${markup.verdict(verdict)} ${strong(`${id} ${title}.`)} ${text(because)}`,
    children: [
      ...listEvidence(evidence, review, markup),
      ...listHotspots(item, markup),
      ...remarks.map((remark) => ({ content: text(remark) })),
    ],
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
    const id = idOf(site);
    const named = id === undefined ? '' : ` (id ${markup.code(id)})`;
    return {
      services: site.services,
      content: `${strong(failureLabel(site, review))} ${place(site)}: ${text(site.note)}${source}${named}${code}`,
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
