/** The recorded dismissals, which the chair can correct or reopen. */
import type { Review, ReviewedTriage } from '../../../model/review.ts';
import { authorOf } from '../../assignment.ts';
import type { Markup } from '../../markup.ts';
import { prose } from '../../prose.ts';
import { withCodeSpans } from '../../../../src/report/code-spans.ts';
import { h, trusted, type Child, type Html } from '../h.ts';
import { NO_CONTROLS, type Fields } from './fields.ts';
import type { Field } from './model.ts';

/** The problem that reopening brings back into the counts. Nothing for a practice, or for a problem that has other open places. */
function problemOf({ id, target }: ReviewedTriage, { guidelines, openWork }: Review): Pick<Field, 'problem' | 'guideline' | 'severity'> {
  const sites = guidelines.flatMap(({ number, items }) => items.flatMap(({ evidence }) => evidence.map((site) => ({ site, number }))));
  const last = sites.findLast(({ site }) => site.dismissedBy === id);
  const problem = last?.site.risk;
  if (last === undefined || problem === undefined || openWork.some((work) => work.id === problem)) return {};
  return target?.practice ? {} : { problem, guideline: last.number, severity: target?.severity };
}

export function dismissalList(review: Review, fields: Fields, markup: Markup): Child {
  const { triage = [], hotspotAnswers = [], service } = review;
  function item(entry: ReviewedTriage): Html {
    const { id, target, problem } = entry;
    const text = target?.what ?? id;
    const isOwn = service === undefined || entry.service === service || target?.kind === 'finding';
    const answer = hotspotAnswers.find(({ at }) => at.line === entry.at.line && at.column === entry.at.column);
    const { buttons, inputs } =
      isOwn && !answer
        ? fields.controls({ kind: 'dismissal', id: `dismissal:${id}`, text, ...problemOf(entry, review) }, ['reopen'])
        : NO_CONTROLS;
    const places = target === undefined ? [] : (target.places ?? [target.at]);
    const signature = [authorOf(entry), entry.on].filter(Boolean).join(', ');
    const words = [
      h(
        'p',
        {},
        trusted(withCodeSpans(text, markup)),
        ' ',
        places.map((place, index) => [index > 0 && ', ', trusted(markup.place(place))]),
      ),
      h('p', { class: 'form-note' }, trusted(prose(entry.dismissed, entry, markup)), ` (${signature}) `, problem),
      answer &&
        h(
          'p',
          { class: 'form-note' },
          'Answered when this was only a hotspot. ',
          h('a', { href: `#place-${answer.fingerprint}` }, 'Change it there.'),
        ),
    ];
    return h('li', {}, h('div', {}, words), buttons, inputs);
  }

  const items = triage.filter(isListedDismissal).map(item);
  return items.length > 0 && h('div', { id: 'dismissals', class: 'card' }, h('h3', {}, 'Dismissed'), h('ul', {}, items));
}

export function isListedDismissal({ dismissed, proposed, status }: ReviewedTriage): boolean {
  return dismissed !== undefined && !proposed && status !== 'out-of-scope';
}
