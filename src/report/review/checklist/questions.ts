/** The fixed questions of each guideline, and the places that they are asked about. */
import type { InventoryKind, Place, Review, ReviewedHotspot, Worker } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import { foldedAfter, type ListItem, type Markup } from '../markup.ts';
import { spaced, withCodeSpans } from '../prose.ts';
import { lineKey } from './problems.ts';
import type { Room } from './room.ts';

const VISIBLE_PLACES = 5;
const MAX_EXCERPTS = 25;

type Lines = Pick<Place, 'path' | 'line'>;

interface Lead {
  /** Of a row of the inventory. */
  readonly kind?: InventoryKind;
  readonly at: Lines;
  /** Names are in backticks. */
  readonly text: string;
  readonly also?: readonly Lines[];
}

type Source = (review: Review) => readonly Lead[];

interface Question {
  readonly guideline: number;
  readonly text: string;
  /** What the summary calls one of its places, and several. */
  readonly noun?: readonly [string, string];
  readonly sources?: readonly Source[];
  /** Where to look if it has no place. Without this, it is then not asked. */
  readonly hint?: string;
}

export interface AskedQuestion extends Question {
  readonly leads: readonly Lead[];
}

const listed =
  (kind: InventoryKind): Source =>
  ({ inventory = [] }) =>
    inventory.filter((row) => row.kind === kind);

/** The open hotspots, in the order of the sources. Those with one cause share a row, and one at a worker names it. */
const hotspots =
  (...sources: readonly ReviewedHotspot['source'][]): Source =>
  ({ guidelines, workers = [] }) => {
    const names = new Map(workers.map(({ at, name }) => [lineKey(at), `\`${name}\`: `]));
    const open = guidelines
      .flatMap(({ items }) => items.flatMap((item) => item.hotspots ?? []))
      .filter(({ status, source }) => status === 'open' && sources.includes(source))
      .sort((a, b) => sources.indexOf(a.source) - sources.indexOf(b.source));
    const startOf = ({ path, start }: ReviewedHotspot['location']): Lines => ({ path, line: start.line });
    return [...groupBy(open, ({ cause, fingerprint }) => cause ?? fingerprint).values()].map(([first, ...others]) => ({
      at: startOf(first.location),
      text: (names.get(lineKey(startOf(first.location))) ?? '') + (first.observation ?? first.question),
      also: [first.repeats ?? [], others].flat().map(({ location }) => startOf(location)),
    }));
  };

const isScheduled = ({ kind }: Worker): boolean => kind === 'schedule' || kind === 'poller';

const redelivered: Source = ({ workers = [] }) =>
  workers.filter((worker) => !isScheduled(worker)).map(({ kind, name, at }) => ({ at, text: `\`${name}\` (${kind})` }));

const schedules: Source = ({ workers = [] }) =>
  workers.filter(isScheduled).map(({ kind, name, handler = name, at, startedBy }) => ({
    at,
    text: startedBy
      ? `The ${kind} \`${handler}\` is started by ${startedBy}.`
      : `The ${kind} \`${handler}\`; it was not seen how many replicas run it.`,
  }));

const unownedSuppressions: Source = ({ guidelines }) =>
  guidelines
    .flatMap(({ items }) => items.flatMap(({ id, evidence }) => (id === '10.4' ? evidence : [])))
    .flatMap((at) => (at.verdict === 'breaks' && at.rule !== undefined ? { at, text: `A finding of \`${at.rule}\`: ${at.note}.` } : []));

const QUESTIONS: readonly Question[] = [
  { guideline: 1, text: 'What should users get while each dependency is slow or down?', hint: 'Go through the table of dependencies.' },
  {
    guideline: 1,
    text: 'Is it right to carry on after these failures?',
    noun: ['function carries on after a failure', 'functions carry on after a failure'],
    sources: [listed('failure-continues')],
  },
  {
    guideline: 1,
    text: 'Do these clients have a timeout? The code does not show one.',
    noun: ['client shows no timeout', 'clients show no timeout'],
    sources: [hotspots('url-timeout', 'unseen-client', 'uncatalogued-client')],
  },
  {
    guideline: 2,
    text: 'Which slow dependency or long list could use up all connections or workers?',
    noun: ['list of calls starts at once', 'lists of calls start at once'],
    sources: [hotspots('unknown-fanout')],
    hint: 'Check the pool sizes, and what limits concurrent requests.',
  },
  {
    guideline: 3,
    text: 'What happens if a payment, job or webhook runs twice?',
    noun: ['place may run twice', 'places may run twice'],
    sources: [hotspots('keyless-payment', 'consumer-write', 'retried-write', 'retried-post'), redelivered],
    hint: 'Check each write that a client or sender may repeat.',
  },
  {
    guideline: 3,
    text: 'A call that timed out may have succeeded. Is the next write still right then?',
    noun: ['failure leads to another write', 'failures lead to another write'],
    sources: [listed('write-on-failure')],
  },
  {
    guideline: 4,
    text: 'Can a tie, or a clock that is a minute off, change an outcome?',
    noun: ['use of the clock', 'uses of the clock'],
    sources: [hotspots('clock-order', 'clock-key')],
    hint: 'Check expiry tests, cursors, and updates in which the newest wins.',
  },
  {
    guideline: 5,
    text: 'What does each process keep for itself, and what breaks with two replicas or after a restart?',
    noun: ['piece of local state', 'pieces of local state'],
    sources: [listed('process-state')],
    hint: 'Check caches, and reads from replicas.',
  },
  {
    guideline: 5,
    text: 'Do callers stop using an instance that has failed or moved?',
    noun: ['use of a service registry', 'uses of a service registry'],
    sources: [hotspots('unfiltered-instances', 'kept-instances', 'untraced-removal')],
  },
  {
    guideline: 6,
    text: 'Can two requests both pass a check before either writes?',
    noun: ['check is apart from its write', 'checks are apart from their writes'],
    sources: [listed('check-then-write'), hotspots('write-back', 'status-claim')],
    hint: 'Check balances, quotas and changes of status.',
  },
  {
    guideline: 7,
    text: 'If the process dies between two steps, what repairs the half-done work?',
    noun: ['function writes in separate steps', 'functions write in separate steps'],
    sources: [listed('separate-writes')],
    hint: 'Check each operation that changes more than one thing.',
  },
  {
    guideline: 7,
    text: 'What happens if a holder pauses, crashes or loses its lock?',
    noun: ['possible lock', 'possible locks'],
    sources: [hotspots('expiring-lock', 'leader-deadline', 'session-lock', 'lock-write', 'lock-delete')],
  },
  {
    guideline: 7,
    text: 'Is it safe if several replicas run these at once?',
    noun: ['schedule', 'schedules'],
    sources: [schedules, hotspots('unguarded-schedule')],
  },
  {
    guideline: 8,
    text: 'Which requests fail while authentication, flags or configuration are down?',
    noun: ['middleware waits for a dependency', 'middlewares wait for a dependency'],
    sources: [listed('every-request')],
    hint: 'Check what runs before every handler.',
  },
  {
    guideline: 9,
    text: 'Who is told when a job fails or a dependency is down, and what recovers the missed work?',
    hint: 'Check the alerts and the runbooks.',
  },
  {
    guideline: 10,
    text: 'Where is it written down what can be lost, repeated, reordered or out of date?',
    hint: 'Agree on a place, and record what this meeting decides.',
  },
  {
    guideline: 10,
    text: 'Who answers for these ignored findings, and until when?',
    noun: ['ignored finding', 'ignored findings'],
    sources: [unownedSuppressions],
  },
];

/** A question names each line once. */
export function questionsOf(review: Review): readonly AskedQuestion[] {
  return QUESTIONS.map((question) => {
    const all = question.sources?.flatMap((source) => source(review)) ?? [];
    return { ...question, leads: [...groupBy(all, ({ at }) => lineKey(at)).values()].map(([first]) => first) };
  }).filter(({ hint, leads }) => hint !== undefined || leads.length > 0);
}

/** `3 functions write in separate steps`; empty without places. */
export function leadCount({ noun, leads }: AskedQuestion): string {
  return noun && leads.length > 0 ? count(leads.length, ...noun) : '';
}

export function questionItem({ text, hint, leads }: AskedQuestion, room: Room, markup: Markup): ListItem {
  const rows = leads.map(({ at, text: fact, also = [] }, index) => {
    const others = [...new Map(also.map((place) => [lineKey(place), place])).values()].filter((place) => lineKey(place) !== lineKey(at));
    const rest =
      others.length > 0 && room.otherPlaces > 0 && markup.muted(`(also ${others.slice(0, room.otherPlaces).map(markup.place).join(', ')})`);
    return { content: spaced(markup.place(at), withCodeSpans(fact, markup), rest) + (index < MAX_EXCERPTS ? markup.excerpt(at) : '') };
  });
  return {
    content: spaced('☐', markup.strong(text), leads.length === 0 && hint),
    ...foldedAfter(rows, leads[0]?.kind ? VISIBLE_PLACES : room.lesserPlaces),
  };
}
