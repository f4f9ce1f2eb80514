/** The marks and the cited places that follow a reviewer's text. */
import type { Provenance, ResolvedCitation, ReviewerRisk } from '../../../../checklist/index.ts';
import { oneLine } from '../phrases.ts';
import { OUTCOME_MARKS } from '../risks.ts';
import type { PageWriter } from './page-markup.ts';

/** The badges `draft`, a proposed outcome and `recheck`, where they apply. */
export function markBadges(
  { proposed, proposedOutcome, stale }: Pick<ReviewerRisk, 'proposed' | 'proposedOutcome' | 'stale'>,
  { badge }: PageWriter,
): readonly string[] {
  return [
    ...(proposed ? [badge('draft', 'review')] : []),
    ...(proposedOutcome ? [badge(OUTCOME_MARKS[proposedOutcome.status], 'review')] : []),
    ...(stale ? [badge('recheck', 'partial')] : []),
  ];
}

/** The marks of a part of the conclusion. */
export function conclusionBadges({ proposed = false, stale = false }: Provenance, markup: PageWriter): readonly string[] {
  return markBadges({ proposed: proposed && !markup.common.isAllDraft, stale }, markup);
}

/** `src/db.ts:40 sets no timeout` */
export function citedPlace(cited: Pick<ResolvedCitation, 'path' | 'line' | 'endLine' | 'note'>, { place, text }: PageWriter): string {
  return cited.note === undefined ? place(cited) : `${place(cited)} ${text(oneLine(cited.note))}`;
}

/** A reviewer's text, with its places in parentheses; empty without either. */
export function withCitations(words: string | undefined, { citations }: Provenance, markup: PageWriter): string {
  const places = citations.map((cited) => citedPlace(cited, markup)).join('; ');
  return [markup.text(oneLine(words ?? '')), places && markup.muted(`(${places})`)].filter(Boolean).join(' ');
}

/** The same, followed by its marks. */
export function statementText(statement: (Provenance & { readonly text: string }) | undefined, markup: PageWriter): string {
  return statement === undefined
    ? ''
    : [withCitations(statement.text, statement, markup), ...conclusionBadges(statement, markup)].join(' ');
}
