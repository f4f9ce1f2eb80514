/** The first screen: the counts, the tiles and the list to start with. */
import type { AgendaEntry } from '../../../../../checklist/index.ts';
import { count } from '../../../markdown-text.ts';
import { changeCounts } from '../../changes.ts';
import { bylineOf } from '../../checklist/page.ts';
import { notFollowedLine } from '../../checklist/unseen.ts';
import { hasConclusion } from '../../conclusion.ts';
import { subjectOf, verdictNotes } from '../../heading.ts';
import { outcomeLine, signedOutcome, sinceSection } from '../../outcome.ts';
import { capitalised, SEVERITIES } from '../../phrases.ts';
import { progressOf } from '../../progress.ts';
import { spaced } from '../../prose.ts';
import { scopeNote } from '../../record-scope.ts';
import { riskAnchor } from '../../risk-items.ts';
import { badge } from '../components.ts';
import { proseSection, titleBlock } from '../frame.ts';
import { h, trusted, type Child, type Html } from '../h.ts';
import type { PageContext } from './context.ts';
import { placeBadge, sectionHead } from './parts.ts';
import { ratedText, toCheckText } from './tally.ts';
import { ratingOf, tallyOf, tile } from './tiles.ts';

const NO_PROOF = 'Nothing here proves that a guideline is met.';

export function overview(context: PageContext): Html {
  const { review, markup, form, chapters } = context;
  const agenda = (review.pageAgenda ?? []).map((entry) => agendaItem(entry, context));
  return h(
    'section',
    { id: 'opening' },
    titleBlock(subjectOf(review), bylineOf(review), counts(context)),
    notices(context),
    form.notices(),
    proseSection(sinceSection(review, markup)),
    h('div', { id: 'summary', class: 'tiles' }, chapters.map(tile)),
    agenda.length > 0
      ? h(
          'section',
          { id: 'start' },
          sectionHead('Start here', `Then go through the ten guidelines. ${NO_PROOF}`),
          h('ol', { class: 'card agenda' }, agenda),
        )
      : h('p', { class: 'head muted' }, NO_PROOF),
  );
}

function counts({ review, problems, chapters }: PageContext): Child {
  const bySeverity = SEVERITIES.map((severity) => {
    const { length } = problems.filter(({ risk }) => risk.severity === severity);
    return length > 0 && h('span', {}, h('i', { class: 'pip', 'data-tone': severity }), `${length} ${severity} `);
  });
  const verdict = signedOutcome(review)?.verdict;
  const outcome = { id: 'verdict', 'data-of': 'outcome meeting', 'data-state': verdict ?? '', 'data-tone': verdict };
  return [
    h(
      'div',
      { class: 'stat' },
      h('strong', {}, `${count(problems.length, 'problem')} found`),
      h('p', {}, problems.length > 0 ? bySeverity : 'in the calls that the rules followed'),
    ),
    h(
      'div',
      { class: 'stat' },
      h('strong', { id: 'to-check' }, toCheckText(tallyOf(...chapters))),
      h('p', {}, h('i', { class: 'pip ring' }), 'mark each fine or a risk'),
    ),
    h(
      'a',
      { class: 'stat', href: '#decision' },
      h('strong', outcome, capitalised(verdict ?? 'no outcome yet')),
      h('p', { id: 'rated' }, ratedText(chapters.map(ratingOf))),
    ),
  ];
}

function notices({ review, markup }: PageContext): Child {
  const { nothingFound, changes, reviewerRisks = [] } = review;
  const notice = (tone: string, content: string | undefined): Child =>
    content && h('p', { class: 'notice', 'data-tone': tone }, trusted(content));
  const recorded = spaced(
    outcomeLine(review, markup),
    reviewerRisks.length > 0 && markup.link(`${count(reviewerRisks.length, 'risk is', 'risks are')} recorded.`, 'reviewer-risks'),
    markup.text(spaced(...verdictNotes(review), !hasConclusion(review) && progressOf(review))),
    scopeNote(review, markup),
  );
  return [
    notice('medium', nothingFound && markup.strong(nothingFound)),
    notice('medium', notFollowedLine(review, markup)),
    notice('review', recorded),
    notice('review', changes && markup.link(markup.strong(changeCounts(changes)), 'changes')),
  ];
}

function agendaItem(entry: AgendaEntry, { problems, markup, words }: PageContext): Html {
  const link = ({ kind, id, title }: AgendaEntry['also'][number]): Html => {
    const risk = kind === 'problem' && problems.find((one) => one.id === id)?.risk;
    return h('a', { href: `#${risk ? riskAnchor(risk) : `place-${id}`}` }, words(title));
  };
  const problem = problems.find(({ id }) => id === entry.id);
  const others = (problem?.places.length ?? 1) - 1;
  const also =
    entry.also.length > 0 &&
    h(
      'span',
      { class: 'also' },
      'Also here: ',
      entry.also.map((other, index) => [index > 0 && '; ', link(other)]),
      '.',
    );
  return h(
    'li',
    { 'data-of': `${entry.kind} ${entry.id}`, 'data-state': 'open' },
    problem ? badge(capitalised(problem.risk.severity), problem.risk.severity) : placeBadge(),
    h('div', {}, h('strong', {}, link(entry)), h('p', {}, words(entry.text), ' ', also)),
    h(
      'span',
      { class: 'where' },
      entry.at.path !== '.' && trusted(markup.place(entry.at)),
      others > 0 && h('small', {}, `and ${others} more`),
    ),
  );
}
