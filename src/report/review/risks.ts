/** The risks of the analysis and of reviewers, as every format words them. */
import type { Assignment, RankedRisk, ResolvedCitation, Review, ReviewerRisk } from '../../../checklist/index.ts';
import type { ListItem, Markup } from './markup.ts';
import { asSentence, oneLine, shorten } from './phrases.ts';

const MAX_CODE_COLUMNS = 100;

export const REVIEWER_RISKS = 'Risks from reviewers';

/** Both kinds of risk in one order. A stored review without ranks keeps its own. */
export function risksByRank({ systemRisks = [], reviewerRisks = [] }: Review): readonly RankedRisk[] {
  return [...systemRisks, ...reviewerRisks].sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
}

export function isFromReviewer(risk: RankedRisk): risk is ReviewerRisk {
  return 'origin' in risk;
}

/** Why the risk matters; empty if a reviewer gave no reason. */
export function reasonOf(risk: RankedRisk): string {
  return isFromReviewer(risk) ? oneLine(risk.reason ?? '') : risk.consequence;
}

/** The warnings on a draft, and on an entry whose code has changed. */
export function marksOf({ proposed, stale }: Pick<ReviewerRisk, 'proposed' | 'stale'>): readonly string[] {
  return [...(proposed ? ['proposed'] : []), ...(stale ? ['recheck'] : [])];
}

/** `[proposed] The cursor skips rows.` */
export function headlineOf(risk: RankedRisk): string {
  return isFromReviewer(risk) ? [...marksOf(risk).map((mark) => `[${mark}]`), asSentence(risk.what)].join(' ') : risk.what;
}

/** Who reported a risk and who acts on it; empty for an unassigned risk of the analysis. */
export function peopleOf(risk: RankedRisk): string {
  if (!isFromReviewer(risk)) return assignmentOf(risk);
  const { on, severity, items } = risk;
  const date = on === undefined ? '' : ` on ${on}`;
  const item = items.length === 0 ? '' : `, item ${items.join(', ')}`;
  return oneLine(`By ${authorOf(risk)}${date}: ${severity}${item}. ${assignmentOf(risk)}`);
}

export function authorOf({ by }: ReviewerRisk): string {
  return by ?? 'an unnamed reviewer';
}

/** `Owner: checkout team. Due: 2027-01-31.` */
export function assignmentOf({ owner, due }: Assignment): string {
  return [owner && `Owner: ${asSentence(owner)}`, due && `Due: ${due}.`].filter(Boolean).join(' ');
}

export type RiskPlace = Pick<ResolvedCitation, 'path' | 'line' | 'excerpt'>;

/** The places that a risk cites, and those that it has from its hotspots or its entry. */
export function placesOf({ citations, at, also }: ReviewerRisk): readonly RiskPlace[] {
  const uncited = [at, ...also].filter(({ path, line }) => !citations.some((cited) => cited.path === path && cited.line === line));
  return [...citations, ...uncited];
}

/** The first line of code at a place, past blank lines and redacted comments. */
export function citedLine({ line, excerpt }: RiskPlace): string | undefined {
  const found = excerpt?.lines.slice(Math.max(0, line - excerpt.firstLine)).find((text) => /\w/.test(text));
  return found === undefined ? undefined : shorten(oneLine(found), MAX_CODE_COLUMNS);
}

/** Every reviewer's risk in full, with a line of code for each place; empty if there are none. */
export function reviewerRiskList({ reviewerRisks = [] }: Review, markup: Markup): string {
  return markup.list(reviewerRisks.map((risk) => reviewerRiskItem(risk, markup)));
}

function reviewerRiskItem(risk: ReviewerRisk, { text, code, strong, place }: Markup): ListItem {
  const lines = [
    `${strong(headlineOf(risk))} ${text(reasonOf(risk))}`,
    risk.fix && `Fix: ${text(oneLine(risk.fix))}`,
    `${text(peopleOf(risk))} Id: ${code(risk.id)}`,
    risk.problem && text(risk.problem),
  ];
  const children = placesOf(risk).map((cited) => {
    const line = citedLine(cited);
    return { content: line === undefined ? place(cited) : `${place(cited)}: ${code(line)}` };
  });
  return { content: lines.filter(Boolean).join('<br>'), children };
}
