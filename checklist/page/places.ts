/** Words the workers, hotspots and ignored findings as places of the page. */
import { rankOf } from '../../rules/shared/hotspots/hotspot-sources.ts';
import { withoutTokens } from '../../src/base/route-tokens.ts';
import { missingFrom } from '../judge/entries/accepted.ts';
import type { Settlement } from '../judge/entries/hotspots.ts';
import { QUESTION_OF_RULE, type PlaceKind, type QuestionId } from '../guidelines/page-questions.ts';
import { joinLines, labelled } from '../model/labelled-lines.ts';
import { withPlaceIds } from '../model/place-ids.ts';
import { lineKey, placeOf } from '../model/place.ts';
import type { BackgroundFact, ItemReview, LabelledLine, PageQuestion, QuestionPlace, ReviewedHotspot, Worker } from '../model/review.ts';
import type { Reviewed, ReviewRun } from '../judge/scope/reviewed.ts';

export interface FoundPlace extends Pick<QuestionPlace, 'id' | 'text' | 'at' | 'also'> {
  readonly kind: PlaceKind;
  readonly lines: readonly LabelledLine[];
  /** Replaces that of its kind. */
  readonly question?: QuestionId | undefined;
  /** It only names the code, so it gives way to another place of its question at that line. */
  readonly isBare?: boolean;
  readonly listedWith?: Worker['listedWith'] | undefined;
  /** A hotspot is settled with the items, before the page is built. */
  readonly hotspot?: Settlement & Pick<ReviewedHotspot, 'cause' | 'stakes'>;
}

/** What stands at a hotspot's own line. */
const HOTSPOT_LABELS: Readonly<Record<Exclude<ReviewedHotspot['source'], 'unused-code'>, string>> = {
  'url-timeout': 'no timeout seen',
  'unseen-client': 'no timeout seen',
  'uncatalogued-client': 'no timeout seen',
  'unknown-fanout': 'starts the calls',
  'transaction-await': 'the wait',
  'keyless-payment': 'the payment',
  'consumer-write': 'may run again',
  'retried-write': 'may run again',
  'retried-post': 'may run again',
  'failure-pause': 'a possible retry',
  'endless-default': 'no limit seen',
  'clock-order': 'uses the clock',
  'clock-key': 'uses the clock',
  'unfiltered-instances': 'the instances',
  'kept-instances': 'the instances',
  'untraced-removal': 'the instances',
  'write-back': 'the write',
  'expiring-lock': 'the lock',
  'leader-deadline': 'the lease',
  'session-lock': 'the lock',
  'lock-write': 'a possible lock',
  'lock-delete': 'a possible release',
  'status-claim': 'a possible claim',
  'unguarded-schedule': 'the schedule',
};

export function workerPlaces(workers: readonly Worker[]): readonly FoundPlace[] {
  return workers.map((worker) => ({
    id: worker.id ?? '',
    kind: worker.kind,
    text: workerText(worker) + (worker.unfollowed ? ' Its work was not followed.' : ''),
    at: worker.at,
    also: [],
    lines: workerLines(worker),
    isBare: true,
    listedWith: worker.listedWith,
    question: worker.atMostOnce ? 'lost-work' : worker.platform === undefined ? undefined : 'runs-twice',
  }));
}

export function workerLines({ kind, at, handlersAt = [], repeats, guards, attempts, atMostOnce }: Worker): readonly LabelledLine[] {
  const cited = (facts: readonly BackgroundFact[], label: string): readonly LabelledLine[] =>
    facts.flatMap((fact) => (fact.at ? labelled(fact.at, label) : []));
  return joinLines(
    [labelled(at, `the ${kind}`)],
    [
      ...handlersAt.map((handler) => labelled(handler, 'its handler')),
      ...cited(repeats, atMostOnce ? 'its work' : 'may run again'),
      ...cited(guards, 'a possible guard'),
      ...cited(attempts, 'its attempts'),
    ],
  );
}

function workerText({ kind, name: written, handler, mainCall, within, platform, startedBy, atMostOnce }: Worker): string {
  const name = withoutTokens(written);
  const starter = platform ?? startedBy;
  const work = mainCall === undefined ? within && `in \`${within}\`` : `that calls \`${mainCall}\``;
  const subject = `The ${kind} ${work ?? `\`${name}\``}`;
  if (kind === 'schedule' || kind === 'poller') {
    // A poller without a function of its own is named after what it reads.
    const polled = kind === 'poller' && handler === undefined ? /^poll (.+)/.exec(name)?.[1] : undefined;
    const which = work ?? (polled === undefined ? `\`${handler ?? name}\`` : `that reads \`${polled}\``);
    const task = `The ${kind === 'poller' ? 'polling loop' : 'scheduled task'} ${which}`;
    return starter ? `${task} is started by ${starter}.` : `${task} runs on an unknown number of replicas.`;
  }
  if (atMostOnce) return `${subject} gets each message at most once.`;
  if (work !== undefined)
    return `This code handles a ${kind === 'consumer' ? 'message' : kind}${mainCall === undefined ? ` ${work}` : `, and calls \`${mainCall}\``}.`;
  return `\`${name}\` (${kind}${kind === 'consumer' && handler?.includes('.') ? `, \`${handler}\`` : ''})`;
}

/** A hotspot is open while one of its items has it open. */
export function hotspotPlaces(items: readonly Pick<ItemReview, 'hotspots'>[], workers: readonly Worker[]): readonly FoundPlace[] {
  const workerAt = new Map(workers.map((worker) => [lineKey(worker.at), worker]));
  const all = items.flatMap(({ hotspots = [] }) => hotspots);
  const byId = new Map([...all, ...all.filter(({ status }) => status === 'open')].map((hotspot) => [hotspot.fingerprint, hotspot]));
  return [...byId.values()]
    .sort((a, b) => rankOf(a.source) - rankOf(b.source))
    .flatMap((hotspot): FoundPlace | [] => {
      const { fingerprint: id, source: kind, rule, location, repeats } = hotspot;
      if (kind === 'unused-code') return [];
      const at = placeOf(location);
      const worker = workerAt.get(lineKey(at));
      const text = hotspotText(hotspot, worker);
      const label = rule === 'no-inert-breaker' ? 'the breaker' : HOTSPOT_LABELS[kind];
      const lines = joinLines(
        worker ? workerLines(worker) : [labelled(at, hotspot.findingKind === undefined ? label : 'part of a finding')],
        repeats && [labelled(repeats.location, 'may run again')],
      );
      return {
        id,
        kind,
        text,
        at,
        lines,
        also: repeats ? [placeOf(repeats.location)] : [],
        question: QUESTION_OF_RULE[`${rule} ${hotspot.source}`] ?? QUESTION_OF_RULE[rule],
        hotspot,
      };
    });
}

function hotspotText({ source, repeats, question, observation = question }: ReviewedHotspot, worker: Worker | undefined): string {
  if (worker === undefined) return observation;
  if (!repeats || source !== 'unguarded-schedule') {
    const isSaidAgain = worker.mainCall !== undefined && worker.mainCall === repeats?.call;
    return isSaidAgain ? observation : `\`${worker.mainCall ?? withoutTokens(worker.name)}\`: ${observation}`;
  }
  return workerText(worker) + (repeats.call === worker.mainCall ? '' : ` It calls \`${repeats.call}\`.`);
}

/** The ignore comments that lack a reason, an owner or an end. */
export function ignoredPlaces({ findings, date }: Pick<Reviewed, 'findings' | 'date'>): readonly FoundPlace[] {
  const ignored = findings.flatMap(({ suppression, rule, fingerprint, location }) => {
    const lack = suppression && missingFrom(suppression, date);
    if (suppression === undefined || lack === undefined) return [];
    const text = `A finding of \`${rule}\`: ${lack}.`;
    const lines = [labelled(location, 'the finding'), labelled(suppression.location, 'the comment')];
    return { kind: 'ignored-finding', fingerprint, text, lines, at: placeOf(location), also: [placeOf(suppression.location)] } as const;
  });
  return withPlaceIds(ignored, ({ kind, fingerprint }) => [kind, fingerprint]);
}

export function withCallers(questions: readonly PageQuestion[], run: ReviewRun | undefined): readonly PageQuestion[] {
  const called = (place: QuestionPlace): QuestionPlace => {
    const found = run?.callers?.()?.get(`${place.at.path}:${place.at.line}`);
    if (found === undefined) return place;
    const callers = found.shown.map(({ location, label }) => labelled(location, label));
    return { ...place, callers, ...(found.more > 0 && { moreCallers: found.more }) };
  };
  return questions.map((question) => ({ ...question, places: question.places.map(called) }));
}
