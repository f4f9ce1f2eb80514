/** The ten guidelines, each with its question and what the evidence says. */
import type { GuidelineReview, ItemReview, ItemVerdict, RankedRisk, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import type { Markup, Section } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { stacked, titleOf } from '../prose.ts';
import { riskBadges } from '../risk-items.ts';
import { guidelinesOf, isFromReviewer, placePrefix } from '../risks.ts';

const MAX_HELD = 3;

/** Both are markup. */
interface Assessment {
  readonly label: string;
  readonly sentence: string;
}

export function guidelinePart(review: Review, ranked: readonly RankedRisk[], markup: Markup): Section {
  const { text, link, muted, table } = markup;
  const rows = review.guidelines.map((guideline) => {
    const { number, title, question } = guideline;
    const { label, sentence } = ofEvidence(guideline, ranked, markup);
    const name = stacked(markup, link(text(`G${number} ${title}`), `g${number}`), question && muted(text(question)));
    return { cells: [name, label, sentence, stacked(markup, openFindings(guideline, review), ...draftCount(number, ranked))] };
  });
  return { id: 'guidelines', title: 'The ten guidelines', blocks: [table(['Guideline', 'Evidence', 'Why', 'Open findings'], rows)] };
}

/** The worst failure, or else what was checked and held. */
function ofEvidence({ number, items }: GuidelineReview, ranked: readonly RankedRisk[], markup: Markup): Assessment {
  const { text, place, badge } = markup;
  const having = (...verdicts: readonly ItemVerdict[]): readonly ItemReview[] => items.filter(({ verdict }) => verdicts.includes(verdict));
  const worst = ranked.find((risk) => guidelinesOf(risk).includes(number));
  if (worst !== undefined) {
    const sentence = `${titleOf(worst, markup)} ${riskBadges(worst, markup)} ${placePrefix(worst)}${place(worst.at)}`;
    return { label: badge('problem', 'fail'), sentence };
  }
  const [failed] = [...having('fail'), ...having('accepted')];
  if (failed !== undefined) {
    const label = badge(failed.verdict === 'fail' ? 'problem' : 'accepted', failed.verdict);
    return { label, sentence: text(`${failed.title}: ${failed.because}`) };
  }
  const open = having('partial', 'review');
  const held = having('pass').map(({ title }) => title);
  if (held.length > 0) {
    const rest = open.length > 0 ? ` ${count(open.length, 'question is', 'questions are')} open.` : '';
    return {
      label: badge('nothing found', 'pass'),
      sentence: text(`Held at the checked places: ${firstOf(held, MAX_HELD, '; ')}.${rest}`),
    };
  }
  if (open.length === 0) return { label: badge('not seen', 'n/a'), sentence: 'The rules recognised no code that it concerns.' };
  return {
    label: badge('question', 'review'),
    sentence: `The rules cannot answer it. ${count(open.length, 'item is', 'items are')} open.`,
  };
}

/** The lines that fail an item of the guideline: `25`, or `25 (+2)` after a comparison. */
function openFindings({ number, evidence }: GuidelineReview, { changes }: Review): string {
  if (evidence === undefined) return '';
  const added = evidence.breaks - (changes?.evidence?.find(({ guideline }) => guideline === number)?.from ?? evidence).breaks;
  return added === 0 ? String(evidence.breaks) : `${evidence.breaks} (${added > 0 ? '+' : ''}${added})`;
}

/** A draft fails no item, so it is no finding yet. */
function draftCount(number: number, ranked: readonly RankedRisk[]): readonly string[] {
  const drafts = ranked.filter((risk) => isFromReviewer(risk) && risk.proposed === true && guidelinesOf(risk).includes(number));
  return drafts.length > 0 ? [`+ ${count(drafts.length, 'draft risk')}`] : [];
}
