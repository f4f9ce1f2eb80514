/** What the analysis did not read. */
import type { Review, Service } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import { verdictNotes } from '../heading.ts';
import type { Markup, Section } from '../markup.ts';
import { andMore, firstOf } from '../phrases.ts';

const MAX_SERVICES = 14;
const MAX_EXAMPLES = 3;
const MAX_BLIND_SPOTS = 4;

export function scopePart(review: Review, markup: Markup): Section {
  const { text, code, list, muted, paragraph } = markup;
  const { services = [], blindSpots = [], statement } = review;
  const blockingFirst = blindSpots.toSorted((a, b) => b.blocks.length - a.blocks.length);
  const kinds = [...groupBy(blockingFirst, ({ kind }) => kind)].map(([kind, spots]) => ({
    content: `${text(kind)}: ${code(spots[0].path || '.')}${andMore(spots.length)}`,
  }));
  const analysed = describeServices(services.filter(({ kind }) => kind !== 'unassigned'));
  const sentences = [...analysed, describeCoverage(review, kinds.length), ...verdictNotes(review)].filter(Boolean);
  return {
    id: 'scope',
    title: 'Scope and blind spots',
    blocks: [
      paragraph(text([...sentences, ...(kinds.length > 0 ? ['Blind spots:'] : [])].join(' '))),
      list(kinds.slice(0, MAX_BLIND_SPOTS)),
      paragraph(muted(text(statement))),
    ],
  };
}

function describeServices(services: readonly Service[]): readonly string[] {
  if (services.length === 0) return ['No deployable service was found.'];
  const analysed = services.filter((service) => service.analysed).map(({ name }) => name);
  const others = services.filter((service) => !service.analysed).map(({ name, language }) => `${name} (${language})`);
  const untraced = services.filter(({ tracing }) => tracing === 'package').map(({ name }) => name);
  return [
    ...(analysed.length > 0 ? [`${count(analysed.length, 'service')} analysed: ${firstOf(analysed, MAX_SERVICES)}.`] : []),
    ...(others.length > 0 ? [`${others.length} not analysed: ${firstOf(others, MAX_SERVICES / 2)}.`] : []),
    ...(untraced.length > 0 ? [`Read as a whole package, since no entry file was traced: ${firstOf(untraced, MAX_EXAMPLES)}.`] : []),
    ...describeVariants(services.flatMap(({ variant }) => variant ?? [])),
  ];
}

function describeVariants(variants: readonly NonNullable<Service['variant']>[]): readonly string[] {
  const judged = [...new Set(variants.flatMap((variant) => variant.judged.split(', ')))];
  const others = [...new Set(variants.flatMap((variant) => variant.others))].filter((name) => !judged.includes(name));
  const rest = others.length > 0 ? ` Not judged: ${firstOf(others, MAX_EXAMPLES)}.` : '';
  return judged.length > 0 ? [`Deployment judged: ${firstOf(judged, MAX_EXAMPLES)}.${rest}`] : [];
}

function describeCoverage({ looked, guidelines, services = [] }: Review, kinds: number): string {
  const items = guidelines.flatMap((guideline) => guideline.items);
  const unchecked = items.filter(({ verdict, undecided }) => verdict === 'review' && undecided === 'not-checked').length;
  const unanalysed = services.filter(({ analysed }) => !analysed).length;
  return [
    kinds > MAX_BLIND_SPOTS && `The appendix has ${count(kinds - MAX_BLIND_SPOTS, 'more kind')} of blind spot.`,
    kinds === 0 && 'No unreadable file was found.',
    unanalysed > 0 && `Verdicts exclude ${count(unanalysed, 'service')}.`,
    looked.unknown.total > 0 && `${count(looked.unknown.total, 'rule result is', 'rule results are')} unknown.`,
    unchecked > 0 && `This tool does not check ${unchecked} of the ${items.length} items.`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
