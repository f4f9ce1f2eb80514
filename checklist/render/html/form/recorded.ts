/** What the record says in each field of the form. */
import { groupBy } from '../../../../src/base/group-by.ts';
import { BOX_OF_OUTCOME, WITHDRAWN } from '../../../model/page-record.ts';
import type { MeetingOutcome, Review, ReviewerRisk } from '../../../model/review.ts';
import { hasNews } from '../../outcome.ts';
import type { Recorded, Values } from './model.ts';

type Keyed = readonly [string, Recorded];

/** By the key of the field. It includes the fields that an answer has taken off the page, so that the browser can recognise that answer. */
export function recordedOf(review: Review): ReadonlyMap<string, Recorded> {
  const { triage = [], actions = [], reviewerRisks = [], closedRisks = [] } = review;
  const risks = [...reviewerRisks, ...closedRisks];
  return new Map([
    ...placeAnswers(review),
    ...verdicts(review),
    ...[...triage, ...risks, ...actions].map(({ id, owner, due }): Keyed => [`assignment ${id}`, { values: { owner, due } }]),
    ...reviewerRisks.flatMap(({ id, what, severity, owner, due }): readonly Keyed[] => [
      [`risk ${id}`, { values: { title: what, severity } }],
      [`closure closure:${id}`, { values: { choice: 'reopen', owner, due } }],
    ]),
    ...closedRisks.flatMap(({ id, what, severity, owner, due, outcome: { status, why, expires } }): readonly Keyed[] => [
      [`risk ${id}`, { values: { choice: why === WITHDRAWN ? 'withdraw' : BOX_OF_OUTCOME[status], why, expires } }],
      [`closure closure:${id}`, { values: { title: what, severity, owner, due, outcome: status, why, expires } }],
    ]),
    ...risks.filter(({ id }) => id.startsWith('added-')).map((risk): Keyed => [`added ${risk.id}`, { values: riskValues(risk) }]),
    ...dismissals(review),
  ]);
}

/** Each dismissal, and the problem and the places that it has closed. */
function dismissals({ triage = [], guidelines, pageProblems }: Review): readonly Keyed[] {
  const sites = groupBy(
    guidelines.flatMap(({ items }) => items.flatMap(({ evidence }) => evidence)),
    ({ dismissedBy = '' }) => dismissedBy,
  );
  return triage.flatMap(({ id, dismissed, proposed, status, citations = [] }): readonly Keyed[] => {
    if (dismissed === undefined || proposed) return [];
    const closed = (name: string, why = dismissed): Keyed => [`dismiss dismiss:${name}`, { values: { choice: 'dismiss', why } }];
    const ofSites = (sites.get(id) ?? []).map(({ risk = '', path, line, fingerprint = `${path}:${line}` }) =>
      closed(`${risk}@${fingerprint}`, citations.find((one) => one.path === path && one.line === line)?.note),
    );
    return [
      [`dismissal dismissal:${id}`, { values: { why: dismissed }, isOpen: status !== 'applied' }],
      ...(pageProblems.some((problem) => problem.id === id) ? [] : [closed(id)]),
      ...ofSites,
    ];
  });
}

function riskValues({ what, severity, owner, due }: Partial<Pick<ReviewerRisk, 'what' | 'severity' | 'owner' | 'due'>> = {}): Values {
  return { choice: 'risk', title: what, severity, owner, due };
}

function placeAnswers({ pageQuestions, hotspotAnswers = [], reviewerRisks = [], closedRisks = [] }: Review): readonly Keyed[] {
  const risks = [...reviewerRisks, ...closedRisks];
  const open = new Set(pageQuestions.flatMap(({ places }) => places.filter(({ state }) => state === 'open').map(({ id }) => id)));
  return hotspotAnswers.flatMap(({ fingerprint, also = [], answer, why, risk = fingerprint }) => {
    const values =
      answer === 'no' ? riskValues(risks.find(({ id }) => id === risk)) : { choice: answer === 'accepted' ? undefined : 'fine', why };
    return [fingerprint, ...also].map((id): Keyed => [`place ${id}`, { values, isOpen: open.has(id) }]);
  });
}

function verdicts({ guidelines, conclusion, date }: Review): readonly Keyed[] {
  const ratings = guidelines.flatMap(({ number, rating }): readonly Keyed[] => {
    if (rating === undefined) return [];
    const note = rating.proposed ? `Proposed: ${rating.rating}` : undefined;
    const { why, proposed: isOpen } = rating;
    return [[`rating G${number}`, { values: { choice: rating.rating, why }, isOpen, note }]];
  });
  const meeting = conclusion?.meeting;
  if (meeting === undefined) return ratings;
  const note = meeting.proposed ? `Proposed: ${meeting.verdict}` : earlierOutcome(meeting, date);
  const { verdict: choice, why } = meeting;
  return [...ratings, ['outcome meeting', { values: { choice, why }, isOpen: note !== undefined, note }]];
}

/** Undefined for an outcome that was signed today, for what the page lists. */
function earlierOutcome({ verdict, on, since }: MeetingOutcome, date: string): string | undefined {
  const isCurrent = on === date && since !== undefined && !hasNews(since);
  return isCurrent ? undefined : `Recorded: ${verdict}.`;
}
