/** The answers from `design-review.yml`. */
import type { Review, ReviewedAnswer, ReviewedTriage } from '../../model/review.ts';
import { count } from '../../../src/report/markdown-text.ts';
import { assignmentLine, authorOf } from '../assignment.ts';
import type { Markup, Row, Section } from '../markup.ts';
import { shortId } from '../../../src/base/short-id.ts';
import { citedPlace, prose } from '../prose.ts';
import { marksOf } from '../../../src/report/risk-state.ts';

/** Tells a reader of the page that not every verdict comes from evidence. */
export function answerNotes(review: Review): readonly string[] {
  const { answers = [], hotspotAnswers = [], triage = [], changes } = review;
  const applied = answers.filter(({ status }) => status === 'applied').length;
  const ownTriage = triage.filter(({ status }) => status !== 'out-of-scope');
  const entries = [...answers, ...hotspotAnswers, ...ownTriage.map((entry) => ({ ...entry, stale: entry.status === 'stale' }))];
  const drafts = entries.filter(({ proposed }) => proposed).length;
  // A hotspot that a risk covers is rechecked as that risk, and a comparison has its own count.
  const outdated = changes?.reviewers ? 0 : entries.filter((entry) => entry.stale && !('risk' in entry && 'answer' in entry)).length;
  const attention = attentionNote(review);
  return [
    applied > 0 && `${count(applied, 'item rests', 'items rest')} on answers in design-review.yml.`,
    drafts > 0 && `${count(drafts, 'proposed answer awaits', 'proposed answers await')} confirmation.`,
    outdated > 0 && `Recheck ${count(outdated, 'answer')} whose code has changed.`,
    ...(attention ? [attention.text] : []),
  ].filter((sentence) => sentence !== false);
}

/** Counts the entries with a fault other than being a draft or stale. `triage` is the first of them, unless an answer comes before it. */
export function attentionNote({
  answers = [],
  hotspotAnswers = [],
  triage = [],
}: Review): { text: string; triage?: ReviewedTriage } | undefined {
  const ofAnswers = [...answers, ...hotspotAnswers].filter(({ problem, proposed, stale }) => problem !== undefined && !proposed && !stale);
  const ofTriage = triage.filter(
    ({ problem, proposed, status }) => problem !== undefined && !proposed && !['stale', 'out-of-scope'].includes(status),
  );
  const total = ofAnswers.length + ofTriage.length;
  const [first] = ofAnswers.length > 0 ? [] : ofTriage;
  return total === 0 ? undefined : { text: `${count(total, 'answer needs', 'answers need')} attention.`, ...(first && { triage: first }) };
}

/** Every answer, applied or not. */
export function answerSection({ answers = [], hotspotAnswers = [] }: Review, markup: Markup): Section {
  const ofHotspots = hotspotAnswers.map((given) => {
    const ids = [given.fingerprint, ...(given.also ?? [])].map(shortId);
    const why = given.risk === undefined ? given.why : `Covered by the risk ${given.risk}. ${given.why ?? ''}`;
    return { ...given, ...(why !== undefined && { why }), item: `${ids.length > 1 ? 'Hotspots' : 'Hotspot'} ${ids.join(', ')}` };
  });
  const rows = [...answers, ...ofHotspots].map((given) => answerRow(given, markup));
  const blocks = [markup.table(['Answer', 'Why', 'By', 'On', 'Expires', 'Status'], rows)];
  return { id: 'answers', title: `Answers (${rows.length})`, blocks };
}

function answerRow(given: ReviewedAnswer, markup: Markup): Row {
  const { text, code, strong, place, lineBreak } = markup;
  const { item, answer, why = '–', on = '–', expires = '–', evidence, citations = [], problem, at } = given;
  const status = marksOf(given).join(', ') || given.status;
  return {
    cells: [
      `${strong(`${item}: ${answer}`)}${lineBreak}${place(at)}`,
      [
        prose(why, given, markup),
        assignmentLine(given, markup),
        ...citations.map((cited) => citedPlace(cited, markup)),
        ...evidence.map(code),
      ]
        .filter(Boolean)
        .join(lineBreak),
      ...[authorOf(given, '–'), on, expires].map(text),
      problem === undefined ? status : `${strong(status)}${lineBreak}${text(problem)}`,
    ],
  };
}
