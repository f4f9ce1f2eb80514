/** A section for each decision: its risks, then what the reviewer proposes. */
import type { Decision, RankedRisk } from '../../../../checklist/index.ts';
import { assignmentLine, teamDecision } from '../assignment.ts';
import { asSentence, oneLine } from '../phrases.ts';
import { guidelinesOf } from '../risks.ts';
import { discussed } from './agenda.ts';
import { labelled, type PageWriter, type PagePart } from './page-markup.ts';
import type { NumberedDecision, PlacedRisks } from './place-risks.ts';
import { citedPlace, conclusionBadges } from './provenance.ts';
import { riskAnchor, riskItem } from './risk-items.ts';

export function decisionParts(placed: PlacedRisks, markup: PageWriter): readonly PagePart[] {
  return placed.decisions.map((numbered) => decisionPart(numbered, placed, markup));
}

function decisionPart(numbered: NumberedDecision, { decisions, statedIn }: PlacedRisks, markup: PageWriter): PagePart {
  const { text, link, list, group } = markup;
  const { decision, number, risks } = numbered;
  const { question, proposal, alternative, caution, ask, decided, citations } = decision;
  const items = risks.map((risk) => {
    const stated = statedIn.get(risk) ?? numbered;
    if (stated === numbered) return riskItem(risk, markup, { withFix: false });
    return { content: `${text(asSentence(risk.what))} See ${link(`decision ${stated.number}`, riskAnchor(risk))}.` };
  });
  const field = (label: string, words = ''): string => labelled(label, text(oneLine(words)), markup);
  const isAskedElsewhere = teamDecision(decision) !== undefined || discussed(decisions).includes(numbered);
  return {
    id: `decision-${number}`,
    title: `Decision ${number}. ${oneLine(question)}`,
    blocks: [
      subtitle(decision, risks, markup),
      list(items),
      group([
        labelled(
          decision.proposed ? 'Proposed outcome.' : 'Decided.',
          decided ? `${text(asSentence(decided))} ${assignmentLine(decision, markup)}`.trim() : '',
          markup,
        ),
        field('Proposal.', proposal),
        field('Alternative.', alternative),
        field('Caution.', caution),
        field('Ask the room.', isAskedElsewhere ? '' : ask),
        labelled('See', citations.map((cited) => citedPlace(cited, markup)).join('; '), markup),
      ]),
    ],
  };
}

/** `Guidelines 3, 7. Id pay-once` */
function subtitle(decision: Decision, risks: readonly RankedRisk[], markup: PageWriter): string {
  const { text, code, muted, paragraph } = markup;
  const numbers = [...new Set(risks.flatMap(guidelinesOf))].sort((a, b) => a - b);
  const concerns = numbers.length > 0 ? `${numbers.length > 1 ? 'Guidelines' : 'Guideline'} ${numbers.join(', ')}.` : 'No open risk.';
  const facts = [concerns, text(decision.problem ?? ''), `Id ${code(decision.id)}`].filter(Boolean).join(' ');
  return paragraph([muted(facts), ...conclusionBadges(decision, markup)].join(' '));
}
