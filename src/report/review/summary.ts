import type { Change, EntryChange, Review } from '../../../checklist/index.ts';
import { openingPage } from './evidence/opening-page.ts';
import { createPalette, type Palette } from '../palette.ts';
import { changeNotes, entryHeadline } from './changes.ts';
import { groupBy } from '../group-by.ts';
import { bylineOf, subjectOf } from './heading.ts';
import { firstSentence, placeLabel } from './phrases.ts';
import { peersOfEdge, serviceMap } from './service-map.ts';
import { terminalMarkup } from './terminal-markup.ts';
import { visible } from '../visible.ts';
import { wrap } from '../wrap.ts';

export interface SummaryOptions {
  readonly colours: boolean;
  /** Lines are not wrapped without it. */
  readonly width?: number | undefined;
}

/** A line of output. Where it wraps, it continues at column `indent`. */
interface Line {
  readonly text: string;
  readonly indent: number;
}

const MAX_CHANGES = 5;
const ARROWS = { out: '→', in: '←', both: '↔' } as const;

/** The opening page of a review, for a terminal. No appendix follows, so it ends with the reviewers' other risks. */
export function toSummary(review: Review, { colours, width }: SummaryOptions): string {
  const palette = createPalette(colours);
  const block = (lines: readonly Line[]): string => lines.map(({ text, indent }) => wrap(text, width, ' '.repeat(indent))).join('\n');
  const heading = (title: string): string => wrap(palette.bold(visible(title)), width);
  const { parts, overflow } = openingPage(review, terminalMarkup(palette, width), [block(mapLines(review, palette))]);
  const changes = { title: 'Changes', blocks: [block(changeLines(review, palette))].filter(Boolean) };
  const sections = [...parts.slice(0, 1), changes, ...parts.slice(1), ...overflow].filter(({ blocks }) => blocks.length > 0);
  const paragraphs = [
    `${heading(`Design review: ${subjectOf(review)}`)}\n${wrap(palette.dim(visible(bylineOf(review))), width)}`,
    ...sections.map(({ title, blocks }) => `${heading(title)}\n${blocks.join('\n\n')}`),
    wrap('For the appendix and the checklist, use --format html --output review.html', width),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

function indented(text: string, indent: number): Line {
  return { text: ' '.repeat(indent) + text, indent };
}

function changeLines({ changes }: Review, palette: Palette): readonly Line[] {
  if (changes === undefined) return [];
  const { reviewers } = changes;
  const labelWidth = reviewers === undefined ? 'fixed'.length : 'dismissed'.length;
  const listed = (label: string, colour: (text: string) => string, all: readonly (Change | EntryChange)[] = []): readonly Line[] => {
    const lines = all.slice(0, MAX_CHANGES).map((change) => {
      const sentence = firstSentence('what' in change ? entryHeadline(change) : change.message);
      return `${palette.cyan(visible(placeLabel(change.at)))} ${visible(sentence)}`;
    });
    const rest = all.length > MAX_CHANGES ? [`${all.length - MAX_CHANGES} more in the other formats.`] : [];
    return [...lines, ...rest].map((line) => ({ text: `  ${colour(label.padEnd(labelWidth))} ${line}`, indent: labelWidth + 3 }));
  };
  const additions = [
    (changes.newDependencies ?? []).map(({ service, peer, at }) => ({ at, what: `Dependency: ${service} → ${peer}` })),
    (changes.newWorkers ?? []).map(({ kind, name, at }) => ({ at, what: `Worker: ${name} (${kind})` })),
  ].flatMap((all) =>
    all.slice(0, MAX_CHANGES).map(({ at, what }): Line => {
      const where = at ? `${palette.cyan(visible(placeLabel(at)))} ` : '';
      return { text: `  ${palette.yellow('added'.padEnd(labelWidth))} ${where}${visible(what)}`, indent: labelWidth + 3 };
    }),
  );
  return [
    ...listed('new', palette.red, reviewers?.new),
    ...listed('new', palette.red, changes.new),
    ...listed('recheck', palette.yellow, reviewers?.recheck),
    ...listed('fixed', palette.green, changes.fixed),
    ...listed('closed', palette.green, reviewers?.closed),
    ...listed('dismissed', palette.magenta, reviewers?.dismissed),
    ...additions,
    ...changeNotes(changes).map((note) => indented(visible(note), 2)),
  ];
}

function mapLines(review: Review, palette: Palette): readonly Line[] {
  const map = serviceMap(review);
  const edges = [...map.edges, ...map.listed];
  const column = Math.max(0, ...edges.map(({ service }) => visible(service.label).length));
  return [...groupBy(edges, ({ service }) => service.id).values()].flatMap((ofService) =>
    [...groupBy(ofService, ({ direction }) => direction).values()].map((group, index) => {
      const [{ service, direction }] = group;
      const name = (index === 0 ? visible(service.label) : '').padEnd(column);
      const groupsLast = group.toSorted((a, b) => Number(a.peer.isGroup) - Number(b.peer.isGroup));
      const peers = groupsLast.map((edge) => visible(peersOfEdge(edge)) + (edge.inferred ? ' (inferred)' : '')).join(', ');
      return { text: `  ${palette.cyan(name)} ${ARROWS[direction]} ${peers}`, indent: column + 5 };
    }),
  );
}
