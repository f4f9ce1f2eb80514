/** The first screen: the counts, the ten verdicts and the list to start with. */
import type { AgendaEntry, ReviewerRisk } from '../../../model/review.ts';
import { count } from '../../../../src/report/markdown-text.ts';
import { changeCounts } from '../../changes.ts';
import { recordedLine } from '../../text-page/agenda.ts';
import { attentionNote } from '../../text-page/answers.ts';
import { bylineOf } from '../../text-page/page.ts';
import { incompleteLine, notFollowedLine } from '../../text-page/unseen.ts';
import { checklistTitle, VERDICT_LEGEND } from '../../text-page/verdicts.ts';
import { glancesOf, totalOf, workFor } from '../../text-page/work.ts';
import { hasConclusion } from '../../conclusion.ts';
import { verdictNotes } from '../../heading.ts';
import type { Markup } from '../../markup.ts';
import { outcomeLine, signedOutcome } from '../../outcome.ts';
import { capitalised, placeLabel } from '../../phrases.ts';
import { severities } from '../../../model/severity.ts';
import { progressOf } from '../../progress.ts';
import { spaced, titleOf } from '../../prose.ts';
import { scopeNote } from '../../record-scope.ts';
import { riskAnchor } from '../../risk-items.ts';
import { isReviewerRisk } from '../../../model/ranked-risk.ts';
import { badge } from '../components.ts';
import { isListedDismissal } from '../form/dismissals.ts';
import { titleBlock } from '../frame.ts';
import { h, trusted, type Child, type Html } from '../h.ts';
import type { PageContext } from './context.ts';
import { newsSection } from './news.ts';
import { placeBadge, sectionHead } from './parts.ts';
import { hotspotsText, questionsText, ratedText, severityText, workText } from './tally.ts';
import { verdictTable } from './verdicts.ts';

export function overview(context: PageContext): Html {
  const { review, form } = context;
  const agenda = review.pageAgenda.map((entry) => agendaItem(entry, context));
  return h(
    'section',
    { id: 'opening' },
    titleBlock(checklistTitle(review), bylineOf(review), counts(context)),
    notices(context),
    form.notices(),
    verdictTable(glancesOf(review)),
    h('p', { class: 'muted' }, VERDICT_LEGEND),
    newsSection(context),
    agenda.length > 0 &&
      h(
        'section',
        { id: 'start' },
        sectionHead('Start here', 'Then go through the ten guidelines.'),
        h('ol', { class: 'card agenda' }, agenda),
      ),
  );
}

function counts({ review }: PageContext): Child {
  const total = totalOf(review);
  const bySeverity = severities.map((severity) =>
    h(
      'span',
      { class: 'severity' },
      h('i', { class: 'pip', 'data-tone': severity }),
      h('span', { id: `open-${severity}` }, severityText(severity, total)),
      ' ',
    ),
  );
  const verdict = signedOutcome(review)?.verdict;
  const outcome = { id: 'verdict', 'data-of': 'outcome meeting', 'data-state': verdict ?? '', 'data-tone': verdict };
  return [
    h(
      'div',
      { class: 'stat' },
      h('strong', { id: 'open-work' }, workText(total)),
      h('p', {}, bySeverity, h('span', { class: 'if-none' }, 'in the calls that the rules followed')),
    ),
    h(
      'div',
      { class: 'stat' },
      h('strong', { id: 'open-hotspots' }, hotspotsText(total)),
      h('p', { id: 'open-questions' }, questionsText(total)),
    ),
    h(
      'a',
      { class: 'stat', href: '#decision' },
      h('strong', outcome, capitalised(verdict ?? 'no outcome yet')),
      h('p', { id: 'rated' }, ratedText(glancesOf(review).map(({ rating }) => rating))),
    ),
  ];
}

function notices({ review, markup }: PageContext): Child {
  const { nothingFound, changes, reviewerRisks = [] } = review;
  const notice = (tone: string, content: string | undefined): Child =>
    content && h('p', { class: 'notice', 'data-tone': tone }, trusted(content));
  const attention = attentionNote(review);
  const section = attention?.triage ? (isListedDismissal(attention.triage) ? 'dismissals' : 'triage') : 'answers';
  const recorded = spaced(
    outcomeLine(review, markup),
    reviewerRisks.length > 0 && markup.link(`${count(reviewerRisks.length, 'risk is', 'risks are')} recorded.`, 'reviewer-risks'),
    ...verdictNotes(review).map((note) => (note === attention?.text ? markup.link(markup.text(note), section) : markup.text(note))),
    !hasConclusion(review) && markup.text(progressOf(review)),
    scopeNote(review, markup),
  );
  return [
    notice('fail', incompleteLine(review, markup)),
    notice('medium', nothingFound && markup.strong(nothingFound)),
    notice('medium', notFollowedLine(review, markup)),
    notice('review', recorded),
    notice('review', changes && markup.link(markup.strong(changeCounts(changes)), 'changes')),
  ];
}

function recordedSummary(risk: ReviewerRisk, markup: Markup): Child {
  // A title can cite a place, and links do not nest.
  const title = titleOf(risk, { ...markup, place: (place) => markup.code(placeLabel(place)) });
  return [h('strong', {}, trusted(markup.link(title, riskAnchor(risk)))), h('p', {}, trusted(recordedLine(risk, markup)))];
}

function agendaItem(entry: AgendaEntry, { work: all, markup, words }: PageContext): Html {
  const link = (topic: AgendaEntry['also'][number]): Html => {
    const risk = workFor(topic, all)?.risk;
    return h('a', { href: `#${risk ? riskAnchor(risk) : `place-${topic.id}`}` }, words(topic.title));
  };
  const work = workFor(entry, all);
  const others = (work?.count ?? 1) - 1;
  const also =
    entry.also.length > 0 &&
    h(
      'span',
      { class: 'also' },
      'Also here: ',
      entry.also.map((other, index) => [index > 0 && '; ', link(other)]),
      '.',
    );
  const consequence = work && !isReviewerRisk(work.risk) && [' ', h('span', { class: 'consequence' }, words(work.risk.consequence))];
  const summary =
    work && isReviewerRisk(work.risk)
      ? recordedSummary(work.risk, markup)
      : [h('strong', {}, link(entry)), consequence, h('p', {}, words(entry.text), ' ', also)];
  return h(
    'li',
    { 'data-of': `${entry.kind} ${entry.id}`, 'data-state': 'open' },
    work ? badge(capitalised(work.severity), work.severity) : placeBadge(),
    h('div', {}, summary),
    h(
      'span',
      { class: 'where' },
      entry.at.path !== '.' && trusted(markup.place(entry.at)),
      others > 0 && h('small', {}, `and ${others} more`),
    ),
  );
}
