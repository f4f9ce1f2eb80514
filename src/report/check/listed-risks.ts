/** What the formats of `check` and the ESLint rule share about a reviewer's risk. */
import type { CitedLines, ListedRisk } from '../../../checklist/index.ts';
import type { CheckReport } from './check-report.ts';
import { asSentence, oneLine } from '../review/phrases.ts';
import { marksOf, outcomeProposal } from '../review/risks.ts';

/** Stands where a finding has the id of its rule. */
export const RISKS_RULE = 'risks';

/** Its first place, or else its entry. */
export function shownAt({ places: [first], entry: { path, line } }: ListedRisk): CitedLines {
  return first ?? { path, line };
}

/** Never an error, since risks fail no run. */
export function riskLevel({ severity, proposed }: ListedRisk): 'warning' | 'note' {
  return severity === 'low' || proposed ? 'note' : 'warning';
}

/** The marked title, then the details, each on one line. Not escaped. */
export function riskSentences(risk: ListedRisk): readonly string[] {
  const { number, what, reason, fix, problem } = risk;
  const title = [...marksOf(risk).map((mark) => `[${mark}]`), number === undefined ? what : `R${number}: ${what}`].join(' ');
  return [title, reason, fix && `Fix: ${fix}`, outcomeProposal(risk), problem].flatMap((text) => (text ? asSentence(text) : []));
}

/** The sentences with the ticket last, so that no full stop follows a link. Not escaped. */
export function riskText(risk: ListedRisk, further: readonly string[] = []): string {
  return [...riskSentences(risk), ...further, ...(risk.ticket === undefined ? [] : [`Ticket: ${oneLine(risk.ticket)}`])].join(' ');
}

/** All of it on one line, for a format that shows one place. Not escaped. */
export function riskMessage(risk: ListedRisk): string {
  const others = risk.places.slice(1).map(({ path, line }) => `${path}:${line}`);
  return riskText(risk, others.length > 0 ? [`Also at ${others.join(', ')}.`] : []);
}

/** Where and why the report is incomplete, if risks were asked for and could not be read. */
export function missingRisks({ reviewerRisks, risksError }: CheckReport): Required<CheckReport['risksError']> {
  return reviewerRisks && risksError && { line: 1, ...risksError, message: `Incomplete report: ${risksError.message}` };
}
