/** The record that the meeting fills in: each decision with its fixes and its test, then the other actions. */
import type { Action, Decision, RankedRisk, Review } from '../../../../checklist/index.ts';
import { ownerCell, teamDecision } from '../assignment.ts';
import type { Row } from '../markup.ts';
import { asSentence, oneLine } from '../phrases.ts';
import type { PagePart, PageWriter } from './page-markup.ts';
import type { NumberedDecision, PlacedRisks } from './place-risks.ts';
import { markBadges } from './provenance.ts';
import { riskAnchor } from './risk-items.ts';

export function actionPart({ actions = [] }: Review, { decisions, statedIn, top }: PlacedRisks, markup: PageWriter): PagePart {
  const covered = new Set(decisions.flatMap(({ decision }) => decision.risks));
  const others = actions.filter(({ id, owner, due, ticket }) => !covered.has(id) || (owner ?? due ?? ticket) !== undefined);
  const hasDecisions = decisions.length > 0;
  const followUps = hasDecisions ? top.filter((risk) => !actions.some(({ id }) => id === risk.id)) : [];
  const rows = [
    ...decisions.map((one) =>
      decisionRow(
        one,
        one.risks.filter((risk) => statedIn.get(risk) === one),
        markup,
      ),
    ),
    ...others.map((action) => actionRow(action, hasDecisions, markup)),
    ...(followUps.length > 0 ? [{ cells: [tasks(markup.strong('Follow-ups'), followUps, markup), '', '', '', ''] }] : []),
  ];
  const head = ['Action', ...(hasDecisions ? ['Done when', 'Decided'] : []), 'Owner', 'Due'];
  return { id: 'actions', title: 'Actions', blocks: [markup.table(head, rows)] };
}

function decisionRow({ decision, number }: NumberedDecision, risks: readonly RankedRisk[], markup: PageWriter): Row {
  const { text, strong, link } = markup;
  const { doneWhen = '', decidedOn } = decision;
  const decided = teamDecision(decision);
  const outcome = decided === undefined ? 'open' : oneLine(`${asSentence(decided)} ${decidedOn === undefined ? '' : `(${decidedOn})`}`);
  const title = link(strong(`Decision ${number}`), `decision-${number}`);
  return { cells: [tasks(title, risks, markup), text(oneLine(doneWhen)), text(outcome), ...assignmentCells(decision, markup)] };
}

/** A line for the fix of each risk, the most harmful first. */
function tasks(title: string, risks: readonly RankedRisk[], { text, code, link, muted, lineBreak }: PageWriter): string {
  const lines = risks.map((risk) => {
    const source = muted(`(${link(code(risk.id), riskAnchor(risk))}, ${risk.severity})`);
    return `☐ ${text(asSentence(risk.fix ?? risk.what))} ${source}`;
  });
  return [title, ...lines].join(lineBreak);
}

function actionRow(action: Action, hasDecisions: boolean, markup: PageWriter): Row {
  const { text, code, place, muted, lineBreak } = markup;
  const title = [text(asSentence(action.what)), ...markBadges(action, markup)].join(' ');
  const where = muted(`${place(action.at)}, id ${code(action.id)}`);
  return { cells: [title + lineBreak + where, ...(hasDecisions ? ['', ''] : []), ...assignmentCells(action, markup)] };
}

/** Blank cells leave room to write in. */
function assignmentCells(assigned: Action | Decision, markup: PageWriter): readonly string[] {
  const { due = '', overdue } = assigned;
  return [ownerCell(assigned, '', markup), markup.text(due) + (overdue ? ` ${markup.badge('overdue', 'fail')}` : '')];
}
