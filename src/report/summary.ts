import type { Change, EntryChange, ItemVerdict, RankedRisk, Review } from '../../checklist/index.ts';
import { createPalette, type Palette } from './palette.ts';
import { changeCounts, changeNotes, entryHeadline } from './review/changes.ts';
import { evidenceTable } from './review/evidence.ts';
import { groupBy } from './review/group-by.ts';
import { askedInMeeting, MEETING, placesLine } from './review/meeting.ts';
import { andMore, DRAFT_NOTE, openingPage, topDrafts, topRisks, type OpeningPage } from './review/opening-page.ts';
import { firstSentence, oneLine, placeLabel } from './review/phrases.ts';
import { citedLine, headlineOf, isFromReviewer, peopleOf, placePrefix, placesOf, reasonOf, type RiskPlace } from './review/risks.ts';
import { peersOfEdge, serviceMap } from './review/service-map.ts';
import { visible } from './visible.ts';
import { wrap } from './wrap.ts';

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

const MAX_CHANGES = 3;
const ARROWS = { out: '→', in: '←', both: '↔' } as const;
const COLOURS = {
  fail: 'red',
  partial: 'yellow',
  review: 'blue',
  accepted: 'magenta',
  pass: 'green',
  'n/a': 'dim',
} as const satisfies Record<ItemVerdict, keyof Palette>;

/** The opening page of a review, for a terminal. */
export function toSummary(review: Review, { colours, width }: SummaryOptions): string {
  const palette = createPalette(colours);
  const page = openingPage(review);
  const heading = (text: string): Line => indented(palette.bold(visible(text)), 0);
  const plain = (text: string): Line => indented(visible(text), 2);
  const blindSpots = page.blindSpots.map(({ kind, path, count }) => `${kind}: ${path}${andMore(count)}`);
  const paragraphs = [
    [heading(`Design review: ${page.subject}`), indented(palette.dim(visible(page.byline)), 0)],
    changeLines(review, palette),
    [heading('Services'), ...page.services.map(plain)],
    mapLines(review, palette),
    ...riskParagraphs(review, page, palette),
    actionLines(review, palette),
    [heading('Evidence'), ...evidenceLines(review, palette), ...page.verdictNotes.map(plain)],
    [heading('Blind spots'), ...blindSpots.map(plain), plain(page.coverage)],
    [
      indented(palette.dim(visible(review.statement)), 0),
      indented('For questions and evidence, use --format html --output review.html', 0),
    ],
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(({ text, indent }) => `${wrap(text, width, ' '.repeat(indent))}\n`).join(''))
    .join('\n');
}

function indented(text: string, indent: number): Line {
  return { text: ' '.repeat(indent) + text, indent };
}

function changeLines({ changes }: Review, palette: Palette): readonly Line[] {
  if (changes === undefined) return [];
  const { reviewers } = changes;
  const labelWidth = reviewers === undefined ? 'fixed'.length : 'dismissed'.length;
  const listed = (label: string, colour: (text: string) => string, all: readonly (Change | EntryChange)[] = []): readonly Line[] =>
    all.slice(0, MAX_CHANGES).map((change) => {
      const sentence = firstSentence('what' in change ? entryHeadline(change) : change.message);
      const where = palette.cyan(visible(placeLabel(change.at)));
      return { text: `  ${colour(label.padEnd(labelWidth))} ${where} ${visible(sentence)}`, indent: labelWidth + 3 };
    });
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
    indented(palette.bold(visible(changeCounts(changes))), 0),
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

/** The top risks, the meeting's questions, the worst drafts, then every other reviewer's risk: a paragraph for each. */
function riskParagraphs(review: Review, page: OpeningPage, palette: Palette): readonly (readonly Line[])[] {
  const heading = (text: string): Line => indented(palette.bold(text), 0);
  const top = topRisks(review);
  // No details follow in a terminal, so a reviewer's texts are not abridged.
  const shown = top.map((risk, index) => (isFromReviewer(risk) ? risk : (page.risks[index] ?? risk)));
  const [first = [indented(page.noRisks, 2)], ...rest] = shown.map((risk, index) => riskLines(risk, `${index + 1}.`, palette));
  const drafts = topDrafts(review);
  const others = (review.reviewerRisks ?? []).filter((risk) => !top.includes(risk) && !drafts.includes(risk));
  const block = (title: readonly Line[], risks: readonly RankedRisk[]): readonly (readonly Line[])[] =>
    risks.map((risk, index) => [...(index === 0 ? title : []), ...riskLines(risk, ' -', palette)]);
  return [
    [heading(page.riskHeading), ...first],
    ...rest,
    meetingLines(review, palette),
    ...block([heading(page.draftHeading), indented(palette.dim(DRAFT_NOTE), 2)], drafts),
    ...block([heading('More risks from reviewers')], others),
  ];
}

function meetingLines(review: Review, palette: Palette): readonly Line[] {
  const lines = askedInMeeting(review).flatMap((asked) => [
    { text: `   - ${palette.bold(visible(asked.what))}`, indent: 5 },
    indented(visible(asked.question), 5),
    indented(placesLine(asked, { place: (at) => palette.cyan(visible(placeLabel(at))), code: visible }), 5),
  ]);
  return lines.length === 0 ? [] : [indented(palette.bold(MEETING), 0), ...lines];
}

function riskLines(risk: RankedRisk, marker: string, palette: Palette): readonly Line[] {
  const { fix, at, count } = risk;
  const id = palette.dim(`id ${visible(risk.id)}`);
  const place = (where: RiskPlace): string => placePrefix(risk) + palette.cyan(visible(placeLabel(where)));
  const places = isFromReviewer(risk)
    ? [...placesOf(risk).map((cited) => `${place(cited)}  ${visible(citedLine(cited) ?? '')}`.trimEnd()), id]
    : [`${place(at)}${andMore(count)}, ${id}`];
  const body = [
    visible(reasonOf(risk)),
    ...places,
    fix === undefined ? '' : `${palette.green('Fix:')} ${visible(oneLine(fix))}`,
    visible(peopleOf(risk)),
  ];
  return [
    { text: `  ${marker} ${palette.bold(visible(headlineOf(risk)))}`, indent: 5 },
    ...body.filter((text) => text !== '').map((text) => indented(text, 5)),
  ];
}

function actionLines(review: Review, palette: Palette): readonly Line[] {
  const { actions = [], reviewerRisks = [] } = review;
  const described = new Set([...topRisks(review), ...reviewerRisks].map(({ id }) => id));
  const lines = actions.flatMap(({ id, what, owner = 'no owner', due = 'no date', overdue, stale }) => {
    const warnings = (overdue ? palette.red(' (overdue)') : '') + (stale ? ' (recheck)' : '');
    const line = { text: `  ${visible(`${id}: ${oneLine(owner)}, ${due}`)}${warnings}`, indent: 4 };
    return described.has(id) ? [line] : [line, indented(visible(oneLine(what)), 4)];
  });
  return lines.length === 0 ? [] : [indented(palette.bold('Actions'), 0), ...lines];
}

function evidenceLines(review: Review, palette: Palette): readonly Line[] {
  const { head, rows } = evidenceTable(review);
  const widths = head.map((name, column) => Math.max(name.length, ...rows.map(({ cells }) => cells[column]?.length ?? 0)));
  const aligned = (cells: readonly string[]): string => `  ${cells.map((cell, column) => cell.padStart(widths[column] ?? 0)).join(' ')}  `;
  const indent = aligned(head).length;
  return [
    { text: palette.dim(aligned(head).trimEnd()), indent: 2 },
    ...rows.map(({ number, title, verdict, cells }) => ({
      text: `${aligned(cells)}G${number} ${visible(title)} ${palette[COLOURS[verdict]](`(${verdict})`)}`,
      indent,
    })),
  ];
}
