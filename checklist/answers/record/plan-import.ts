/** Decides which saved answers to record, now that the code and the answers file may differ from what the page showed. */
import type { Review } from '../../model/review.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import { hash } from '../../citations/index.ts';
import type { EntryValues } from '../index.ts';
import { hasOtherLocation, withLocation, type FileVersions } from './added-risks.ts';
import type { Context } from './apply-request.ts';
import { Authors } from './authored-parts.ts';
import type { Plan } from './change-record.ts';
import { keptWords, refusalOf, type Conflict } from './conflicts.ts';
import { isInForce } from './dismissed-lines.ts';
import { contestOf } from './dismissed-work.ts';
import { recordedIds, type Entry } from './entries.ts';
import { withSignature, type Resigned } from './later-signature.ts';
import { marksOfFields, merged, type Encounter } from './merged-fields.ts';
import { isAssignment, isJudgement, obstacleTo } from './obstacles.ts';
import { askedPlaces } from './page-places.ts';
import { takesBack, type Request, type SavedAnswer } from './request.ts';
import { peopleOf } from './risk-signature.ts';
import { SAID_KEYS } from './said.ts';
import { SaveHistory, stateOf, subjectOf, type Mark } from './save-history.ts';
import { reopensRisk, riskRequests, withdrawsRisk, type Accepted } from './saved-risks.ts';
import { dismissesNewLine, displacedDismissals, splitDismissals, triageRequest } from './saved-triage.ts';
import { coveringRiskOf, hashOfAnswer, hashOfText, problemOf, saidBy, storedAnswer, storedParts } from './seen.ts';
import { printedId } from '../../../src/base/short-id.ts';
import { inTodaysCode } from './todays-code.ts';

/** The content of a file that the HTML page saved. */
export interface SavedAnswers {
  readonly answers: readonly SavedAnswer[];
  /** The answers that no record could take, with the page's ids. */
  readonly bad: readonly Conflict[];
  readonly by: string | undefined;
  /** The file names nobody, so `by` is whoever imports it. */
  readonly isUnsigned: boolean;
  readonly browser: string | undefined;
  /** The name that the chair says they have corrected. */
  readonly formerly?: string | undefined;
  /** An ISO time. Without it, the chair's other files count as someone else's. */
  readonly saved: string | undefined;
}

export interface ImportPlan extends Plan {
  /** The ids whose answers the file has already. */
  readonly unchanged: readonly string[];
  /** The name that answers of the chair's earlier files now have. */
  readonly signedAs?: string | undefined;
  readonly conflicts: readonly Conflict[];
}

/** A saved answer beside the record of today. */
interface Compared {
  readonly answer: SavedAnswer;
  readonly subject: string;
  /** The whole entry of its first id. */
  readonly entry: Entry | undefined;
  /** For each of its ids, the part of the entry that it answers. */
  readonly stored: readonly (Entry | undefined)[];
  /** Those that the page did not show in this form. */
  readonly newer: readonly (Entry | undefined)[];
  /** One of the chair's files wrote them. */
  readonly isOwn: boolean;
  /** Another chair who gave the recorded answer too. */
  readonly sharedWith: string | undefined;
  /** The answer as it can join what others have recorded since, if there is such a record and it does not contradict it. */
  readonly joined: SavedAnswer | undefined;
  /** It replaces whatever others have recorded, through `--overwrite` or "Keep mine". */
  readonly isForced: boolean;
  readonly encounter: Encounter;
}

type ImportContext = Context & { readonly review: Review; readonly versionsOf: FileVersions };

type Decision = 'unchanged' | 'record' | { readonly advice: string; readonly kept?: Entry | undefined };

const SHORT_DIGITS = 8;
const DISPLACED = 'The file also gives another reason for the same code. Your next page lets you choose between the two.';

/** The answers with the ids in `overwrite` replace what was recorded meanwhile. */
export function planImport(
  { answers: given, bad: unreadable, by, saved, isUnsigned, browser, formerly }: SavedAnswers,
  overwrite: readonly string[],
  entries: readonly Entry[],
  context: ImportContext,
): ImportPlan {
  const { review, serviceReview, citations, date } = context;
  const answers = splitDismissals(given, citations).map((answer) => withLocation(answer, entries, context));
  const displaced = displacedDismissals(given, answers).map((one) => refusalOf(one.ids[0] ?? '', one, one.seen, DISPLACED));
  const bad = [...unreadable, ...displaced];
  const service = serviceReview?.service;
  const services = review.services.map(({ name }) => name);
  const history =
    by === undefined || saved === undefined
      ? undefined
      : new SaveHistory(entries, { by, saved, service, isUnsigned, browser, formerly }, services);
  const open = new Set([
    ...askedPlaces(review).flatMap(({ state, ids }) => (state === 'open' ? ids : [])),
    ...(review.triage ?? []).flatMap(({ status, id }) => (status === 'stale' ? id : [])),
  ]);
  const entryIn = (all: readonly Entry[], { seen }: SavedAnswer): Entry | undefined => storedAnswer(seen.section, seen.ids[0], all, review);
  const storedIn = (all: readonly Entry[], answer: SavedAnswer): Compared['stored'] =>
    dismissesNewLine(answer) && !isInForce(entryIn(all, answer)?.values ?? {}, citations)
      ? [undefined]
      : storedParts(answer.seen, all, review, citations);
  /** "Keep mine" counts once, and only against what its page knew. */
  const isKept = (answer: SavedAnswer, subject: string): boolean => {
    const { replaces, ids } = answer;
    if (replaces === undefined || history?.wasRecordedSince(subject, replaces.since)) return false;
    const problem = storedAnswer('triage', problemOf(ids[0] ?? ''), entries, review);
    const isAssigned = (problem?.values.owner ?? problem?.values.due) !== undefined;
    const inTheWay = [entryIn(entries, answer), isAssigned ? problem : undefined];
    return inTheWay.every((entry) => entry === undefined || replaces.states.includes(hashOfAnswer(entry, entries)));
  };
  const compared = inTodaysCode(answers, review, citations).map((answer, index): Compared => {
    const subject = subjectOf((answers[index] ?? answer).seen, service);
    const stored = storedIn(entries, answer);
    const state = stateOf(stored, entries);
    const newer = stored.filter((entry, position) => hashOfAnswer(entry, entries) !== answer.seen.answers[position]);
    const [isOwn, sharedWith] = [history?.wrote(subject, state) === true, history?.sharedWith(subject, state)];
    const encounter = { answer, subject, history, said: stored[0] ? saidBy(stored[0], entries) : {} };
    const isForced = overwrite.map(shortened).includes(idOf(answer)) || isKept(answer, subject);
    const meetsOthers = newer.length > 0 && (!isOwn || sharedWith !== undefined) && !isForced;
    const isOneEntry = stored.every((entry) => entry === stored[0]);
    const joined = meetsOthers && isOneEntry ? merged(encounter) : undefined;
    return {
      answer: joined ?? answer,
      subject,
      entry: entryIn(entries, answer),
      stored,
      newer,
      isOwn,
      sharedWith,
      joined,
      isForced,
      encounter,
    };
  });
  // Whoever wrote the answer to a place also wrote its risk.
  const ownRisks = compared.flatMap(({ isOwn, stored }) => (isOwn ? (coveringRiskOf(stored[0], entries) ?? []) : []));
  const apart = compared
    .map((one) => (one.entry && ownRisks.includes(one.entry) ? { ...one, isOwn: true } : one))
    .map((one) => ({ ...one, decision: decide(one, one.isForced ? undefined : history, { entries, open, context }) }));
  const standing = apart.filter(({ decision, answer }) => decision === 'record' || (decision === 'unchanged' && !takesBack(answer)));
  const today = { entries, review: serviceReview ?? review, citations, history };
  const decided = apart.map((one) => {
    const isFree = one.decision !== 'record' || one.isForced;
    const contest = isFree ? undefined : contestOf(one.answer, standing, today, forceOf(one.answer));
    return { ...one, decision: contest ?? one.decision };
  });
  // The clock of a browser may be ahead.
  const savedOn = [saved?.slice(0, date.length) ?? date, date].sort()[0] ?? date;
  const accepted = decided.flatMap(({ decision, answer, entry, isOwn, newer, joined }) =>
    decision === 'record'
      ? {
          answer: answer.verdict ? { ...answer, on: savedOn } : answer,
          entry,
          isKnown: isOwn || newer.length === 0 || joined !== undefined,
        }
      : [],
  );
  const byId = groupBy(decided, ({ answer }) => idOf(answer));
  const markIn = (after: readonly Entry[], { answer, subject, stored, isOwn, decision, joined }: (typeof decided)[number]): Mark => {
    const state = stateOf(storedIn(after, answer), after);
    // What several people wrote is no longer one chair's to replace.
    if (decision === 'record' && joined) return { subject, result: 'agreed', state };
    if (decision === 'record' || (decision === 'unchanged' && isOwn)) return { subject, result: 'wrote', state };
    if (decision === 'unchanged' && !takesBack(answer)) return { subject, result: 'agreed', state };
    const [id = ''] = answer.ids;
    // What an earlier import of this file recorded stays recorded, whatever has become of it.
    const earlier = history?.hasRefused(subject, id) ? undefined : history?.markOf(subject);
    return earlier?.result ? earlier : { subject, refused: decision !== 'unchanged' && { id, kept: stateOf(stored, entries) } };
  };
  const isNews = ({ decision, subject }: (typeof decided)[number]): boolean =>
    decision === 'record' || (decision === 'unchanged' && history?.markOf(subject)?.result === undefined);
  const isChairsAlone = (risk: Entry): boolean => {
    const covers = entries.filter(({ values }) => values.risk === risk.id);
    const written = [risk, ...covers].flatMap((entry) =>
      recordedIds(entry).map((id) => {
        const ids = askedPlaces(review).find((place) => place.id === id)?.ids ?? ([id] as const);
        return {
          subject: subjectOf({ section: entry.section, ids, answers: [] }, service),
          state: stateOf(
            ids.map(() => entry),
            entries,
          ),
        };
      }),
    );
    return (
      [risk, ...covers].every(({ values }) => peopleOf(values).every((name) => name === by)) &&
      (ownRisks.includes(risk) || written.some(({ subject, state }) => history?.wrote(subject, state))) &&
      !written.some(({ subject }) => history?.isTouchedByOthers(subject))
    );
  };
  const resigned = decided.flatMap(({ answer, subject, stored, decision }): Resigned | [] => {
    const former = typeof decision === 'string' && !takesBack(answer) ? history?.formerName(subject, stateOf(stored, entries)) : undefined;
    return former === undefined ? [] : { answer, former };
  });
  const authors = new Authors(entries, service);
  return {
    signedAs: resigned.length > 0 ? by : undefined,
    requests: requestsFor(accepted, entries, context, isChairsAlone),
    unchanged: [...byId].flatMap(([id, parts]) => (parts.every(({ decision }) => decision === 'unchanged') ? id : [])),
    conflicts: [
      ...decided.flatMap(({ encounter: { answer }, subject, entry, stored, decision }): Conflict | [] => {
        if (typeof decision === 'string') return [];
        const { kept = stored[0], advice } = decision;
        const writer = authors.writerOf(subject, stateOf(stored, entries));
        return { ...refusalOf(idOf(answer), answer, answer.seen, advice), stored: keptWords(answer, { entry, kept, writer }, authors) };
      }),
      ...bad.map((one) => ({ ...one, id: shortened(one.id) })),
    ],
    finish: (recorded) => {
      if (history === undefined || by === undefined) return recorded;
      const after = withSignature(recorded, resigned, by, entryIn);
      const marks = decided.flatMap((one) => [markIn(after, one), ...marksOfFields(one.encounter, isNews(one))]);
      const ofBad = bad.map(({ id }): Mark => ({ subject: hashOfText(`bad ${id}`), refused: { id, kept: '' } }));
      return history.withImport(after, [...marks, ...ofBad], date);
    },
  };
}

/** The page saves a group's answer for each of its places. Joined again, they make one entry and raise one risk. */
function joinedByGroup(requests: readonly Request[], { pageQuestions }: Review): readonly Request[] {
  const groups = pageQuestions.flatMap((question) => question.groups ?? []);
  const keyOf = (request: Request): string => {
    const group = groups.find(({ places }) => places.includes(request.seen?.ids[0] ?? ''));
    const isAnswer = (request.dismissed ?? request.title) !== undefined;
    return group && isAnswer
      ? JSON.stringify({ ...request, ids: group.id, seen: undefined, origin: undefined })
      : String(requests.indexOf(request));
  };
  return [...groupBy(requests, keyOf).values()].map(([first, ...others]) => {
    const { seen } = first;
    const more = others.flatMap((other) => other.seen ?? []);
    if (seen === undefined || more.length === 0) return first;
    const all = [seen, ...more];
    const ids = [...seen.ids, ...more.flatMap((one) => one.ids)] as const;
    return {
      ...first,
      seen: { ...seen, ids, answers: all.flatMap(({ answers }) => answers), cited: all.flatMap(({ cited = [] }) => cited) },
    };
  });
}

export function hasAnswerTo({ answers, bad }: SavedAnswers, id: string): boolean {
  return [...answers.map(idOf), ...bad.map((one) => shortened(one.id))].includes(shortened(id));
}

function idOf({ ids: [id = ''] }: SavedAnswer): string {
  return shortened(id);
}

function forceOf(answer: SavedAnswer): string {
  return `import again with --overwrite ${idOf(answer)}`;
}

/** The id of a dismissal can end in a fingerprint, or in a path that is not safe in a command to copy. */
function shortened(id: string): string {
  return id.replace(/(?<=@).*[^\w./:-].*/s, (place) => hash([place], SHORT_DIGITS)).replace(/[^:@]+$/, printedId);
}

interface Today {
  readonly entries: readonly Entry[];
  /** The ids of the open places and of the stale dismissals. */
  readonly open: ReadonlySet<string>;
  readonly context: ImportContext;
}

function decide(compared: Compared, history: SaveHistory | undefined, { entries, open, context }: Today): Decision {
  const { answer, subject, stored, newer, isOwn, sharedWith, joined, isForced } = compared;
  const differs = (entry: Entry | undefined): boolean => !agrees(answer, entry && saidBy(entry, entries), context.date);
  // A withdrawal takes back only what the chair saved, which may never have been recorded.
  const mayBeTheirs = newer.some((entry) => entry !== undefined && (entry.values.by ?? compared.entry?.values.by) === answer.by);
  if (answer.withdrawn && !isOwn && !mayBeTheirs && !isForced) return 'unchanged';
  // The same words sign an outcome again, and renew an answer that the page showed as stale or expired.
  const wasOpen = answer.notes === undefined && !isAssignment(answer) && answer.seen.ids.some((id) => open.has(id));
  const renews = !takesBack(answer) && (answer.verdict !== undefined || wasOpen) && newer.length === 0;
  const isRepeated = history?.isSuperseded(subject) === true || history?.markOf(subject)?.result !== undefined;
  if (!stored.some(differs) && (!renews || isRepeated)) return 'unchanged';
  const obstacle = obstacleTo(answer, compared.entry, { ...context, review: context.serviceReview ?? context.review });
  if (obstacle !== undefined) return { advice: obstacle };
  const force = forceOf(answer);
  if (history?.isSuperseded(subject)) return { advice: `A file that you saved later replaces this answer. To bring it back, ${force}` };
  if (isRepeated) return { advice: `The record was changed after this file was imported. To undo that, ${force}` };
  const theirs = newer.find((entry) => entry && differs(entry));
  // Another person's withdrawal is an answer too.
  const isContested = theirs !== undefined || (newer.includes(undefined) && sharedWith !== undefined && !isOwn);
  if (!isContested || isForced || joined || (isOwn && sharedWith === undefined)) return 'record';
  const cause = isOwn ? `${sharedWith ?? ''} gave that answer too` : 'It was answered after the page was made';
  return { kept: theirs, advice: `${cause}. To replace that answer, ${force}` };
}

function requestsFor(
  accepted: readonly Accepted[],
  entries: readonly Entry[],
  { review, serviceReview, citations, date }: ImportContext,
  isChairsAlone: (risk: Entry) => boolean,
): readonly Request[] {
  const kinds = groupBy(accepted, ({ answer: { seen } }) =>
    seen.section === 'triage' ? 'triage' : isJudgement(seen.section) ? 'judgement' : 'risk',
  );
  const triage = groupBy(kinds.get('triage') ?? [], ({ answer, entry }) => entry?.id ?? answer.seen.ids[0]);
  const requests = [
    ...joinedByGroup(riskRequests(kinds.get('risk') ?? [], entries, { review, date, isChairsAlone }), serviceReview ?? review),
    ...[...triage.values()].map(([first, ...others]) =>
      triageRequest([first.answer, ...others.map(({ answer }) => answer)], first.entry?.values ?? {}, citations),
    ),
    ...(kinds.get('judgement') ?? []).map(({ answer }): Request =>
      takesBack(answer) ? { ids: answer.ids, seen: answer.seen, remove: true } : answer,
    ),
  ];
  // The same file may assign a risk that it also removes, and remove it with each of its places.
  const removals = groupBy(
    requests.filter(({ remove }) => remove),
    ({ seen }) => [seen?.section, seen?.ids].join(),
  );
  return [...requests.filter(({ remove }) => !remove), ...[...removals.values()].map(([first]) => first)];
}

function agrees(answer: SavedAnswer, said: EntryValues | undefined, date: string): boolean {
  if (withdrawsRisk(answer)) return said === undefined || (said.outcome === 'rejected' && !said.outcomeProposed);
  if (takesBack(answer)) return isAssignment(answer) ? (said?.owner ?? said?.due) === undefined : said === undefined;
  if (said && answer.seen.section === 'risks' && (reopensRisk(answer, said, date) || hasOtherLocation(answer, said))) return false;
  if (answer.reopen && said === undefined) return false;
  if (answer.outcome && said?.outcomeProposed) return false;
  const endsDraft =
    !isAssignment(answer) && said?.proposed === true && (answer.dismissed ?? answer.title ?? answer.rating ?? answer.verdict) !== undefined;
  return !endsDraft && SAID_KEYS.every((key) => answer[key] === undefined || answer[key] === (said?.[key] ?? ''));
}
