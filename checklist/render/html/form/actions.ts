/** The action table: the open work in its order, and then whatever else is assigned. */
import type { Action, Review } from '../../../model/review.ts';
import { finishedWork, NO_LONGER_FOUND } from '../../text-page/triage.ts';
import { otherActions, workOf } from '../../text-page/work.ts';
import type { Markup } from '../../markup.ts';
import { capitalised } from '../../phrases.ts';
import { marks, titleOf } from '../../prose.ts';
import { riskAnchor } from '../../risk-items.ts';
import { isReviewerRisk } from '../../../model/ranked-risk.ts';
import { h, trusted, type Child, type Html } from '../h.ts';
import type { Fields } from './fields.ts';

interface Row extends Pick<Action, 'id' | 'what' | 'at' | 'severity' | 'owner' | 'due' | 'ticket'> {
  readonly kind: 'problem' | 'risk' | 'action';
  readonly title: Child;
  readonly remark?: Child;
  readonly guidelines?: readonly number[];
  /** The key of the field that can dismiss or correct it. */
  readonly follows?: string;
  readonly isFinished?: boolean;
}

export function actionsTable(review: Review, fields: Fields, markup: Markup): Html {
  const rows = rowsOf(review, markup).map((row) => actionRow(row, review, fields, markup));
  const head = ['Severity', 'Action', 'Owner', 'Due'].map((name) => h('th', { scope: 'col' }, name));
  return h(
    'div',
    { class: 'card' },
    h('table', { id: 'actions', 'aria-label': 'Actions' }, h('thead', {}, h('tr', {}, head)), h('tbody', {}, rows)),
    h('p', { id: 'no-actions', class: 'form-note', hidden: rows.length > 0 }, 'No actions yet. A risk that you raise is listed here.'),
  );
}

function rowsOf(review: Review, markup: Markup): readonly Row[] {
  const work = workOf(review).map(({ risk, kind, title, at, guidelines }): Row => {
    const row = { ...risk, kind, what: title, at, guidelines };
    if (!isReviewerRisk(risk))
      return { ...row, title: h('a', { href: `#${riskAnchor(risk)}` }, title), follows: `dismiss dismiss:${risk.id}` };
    const follows = `${risk.origin === 'hotspot' ? 'place' : 'risk'} ${risk.id}`;
    return { ...row, title: trusted(titleOf(risk, markup)), remark: trusted(marks(risk, markup)), follows };
  });
  const others = otherActions(review).map((action): Row => {
    const remark = action.stale && trusted(markup.badge('recheck', 'partial'));
    return { ...action, kind: 'action', title: trusted(titleOf(action, markup)), remark };
  });
  const finished = finishedWork(review).map((done): Row => ({
    ...done,
    kind: 'action',
    what: done.title,
    remark: trusted(markup.badge(NO_LONGER_FOUND, 'pass')),
    isFinished: true,
  }));
  return [...work, ...others, ...finished];
}

function actionRow(row: Row, review: Review, fields: Fields, markup: Markup): Html {
  const { id, kind, severity, at, ticket } = row;
  const key =
    !row.isFinished && isAssignable(row, review) && fields.add({ kind: 'assignment', id, text: row.what, guideline: row.guidelines?.[0] });
  const slot = (name: 'owner' | 'due'): Html => h('div', { 'data-inputs': key, 'data-only': name }, row[name]);
  const isOverdue = review.actions?.some((action) => action.id === id && action.overdue);
  return h(
    'tr',
    {
      'data-kind': kind,
      'data-guideline': row.guidelines?.join(' '),
      'data-id': id,
      'data-severity': severity,
      'data-follows': row.follows,
    },
    h('td', {}, severity && h('span', { class: 'badge', 'data-tone': severity }, capitalised(severity))),
    h('td', {}, h('span', { class: 'action' }, row.title), ' ', row.remark, at.path !== '.' && h('small', {}, trusted(markup.place(at)))),
    h('td', {}, slot('owner'), ticket && trusted(markup.ticket(ticket))),
    h('td', {}, slot('due'), isOverdue && trusted(markup.badge('overdue', 'fail'))),
  );
}

/**
 * `answer` wants a proposed dismissal or cover decided first. A saved page cannot assign the answer to a place or an item.
 * An id that a problem shares with a reviewer's risk names the risk. A draft of a risk is no action yet.
 */
function isAssignable({ id, kind }: Row, { triage = [], actions = [], hotspotAnswers = [], reviewerRisks = [] }: Review): boolean {
  return (
    !triage.some((entry) => entry.id === id && entry.proposed && (entry.dismissed ?? entry.risk) !== undefined) &&
    !actions.some((action) => action.id === id && action.kind === 'answer') &&
    !hotspotAnswers.some(({ fingerprint, also = [] }) => [fingerprint, ...also].includes(id)) &&
    (kind === 'risk' ? actions.some((action) => action.id === id) : !reviewerRisks.some((risk) => risk.id === id))
  );
}
