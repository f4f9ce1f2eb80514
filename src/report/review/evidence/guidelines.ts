/** The ten guidelines, each with a reviewer's rating or else with what the evidence says. */
import type { GuidelineRating, GuidelineReview, ItemReview, ItemVerdict, RankedRisk, Rating, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { asSentence, firstOf, oneLine } from '../phrases.ts';
import { guidelinesOf, isFromReviewer, placePrefix } from '../risks.ts';
import type { PageWriter, PagePart } from './page-markup.ts';
import { conclusionBadges, withCitations } from './provenance.ts';
import { riskBadges } from './risk-items.ts';

const MAX_HELD = 3;
const TONES: Readonly<Record<Rating, ItemVerdict>> = { met: 'pass', partly: 'partial', 'not met': 'fail', 'n/a': 'n/a', unknown: 'review' };

/** Both are markup. */
interface Assessment {
  readonly label: string;
  readonly sentence: string;
}

export function guidelinePart(review: Review, ranked: readonly RankedRisk[], markup: PageWriter): PagePart {
  const { text, link, badge, table, lineBreak } = markup;
  const hasRatings = review.guidelines.some(({ rating }) => rating !== undefined);
  const hasSteps = review.guidelines.some(({ rating }) => rating?.next !== undefined);
  const rows = review.guidelines.map((guideline) => {
    const { number, title, rating } = guideline;
    const { label, sentence } = rating ? ofRating(rating, markup) : ofEvidence(guideline, ranked, markup);
    return {
      cells: [
        link(text(`G${number} ${title}`), `g${number}`),
        hasRatings && !rating ? badge('not rated', 'n/a') + lineBreak + label : label,
        sentence,
        ...(hasSteps ? [text(oneLine(rating?.next ?? ''))] : []),
        [openFindings(guideline, review), ...draftCount(number, ranked)].join(lineBreak),
      ],
    };
  });
  const head = ['Guideline', hasRatings ? 'Rating' : 'Evidence', 'Why', ...(hasSteps ? ['Next step'] : []), 'Open findings'];
  return { id: 'guidelines', title: 'The ten guidelines', blocks: [table(head, rows)] };
}

function ofRating(given: GuidelineRating, markup: PageWriter): Assessment {
  const label = [markup.badge(given.rating, TONES[given.rating]), ...conclusionBadges(given, markup)].join(' ');
  return { label, sentence: withCitations(given.why, given, markup) };
}

/** The worst failure, or else what was checked and held, or else the main question. */
function ofEvidence({ number, items }: GuidelineReview, ranked: readonly RankedRisk[], markup: PageWriter): Assessment {
  const { text, place, badge } = markup;
  const having = (...verdicts: readonly ItemVerdict[]): readonly ItemReview[] => items.filter(({ verdict }) => verdicts.includes(verdict));
  const worst = ranked.find((risk) => guidelinesOf(risk).includes(number));
  if (worst !== undefined) {
    const sentence = `${text(asSentence(worst.what))} ${riskBadges(worst, markup)} ${placePrefix(worst)}${place(worst.at)}`;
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
    return { label: badge('nothing found', 'pass'), sentence: text(`Checked, and held: ${firstOf(held, MAX_HELD, '; ')}.${rest}`) };
  }
  const [main] = open;
  if (main === undefined) return { label: badge('n/a', 'n/a'), sentence: 'No code was found that it concerns.' };
  return { label: badge('question', 'review'), sentence: text(main.open?.question ?? main.question) };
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
