/** The open hotspots that are most worth a meeting's time, for `Review.meeting`. */
import { compareForMeeting, consequenceOf } from '../../rules/shared/hotspots/meeting-order.ts';
import type { Location } from '../../src/link/program-facts.ts';
import { comparePlaces, placeOf, siteKey } from '../model/place.ts';
import type { MeetingQuestion, ReviewedHotspot, SystemRisk } from '../model/review.ts';
import { shortId } from '../model/short-id.ts';
import { entryLabel, type ServiceEntry } from '../risks/entry-label.ts';
import { entriesReaching, placeKey } from '../risks/risk-sites.ts';
import type { Reviewed } from '../scope/reviewed.ts';
import { findWorkers, runsCodeAt } from './worker-list.ts';

const MAX_QUESTIONS = 3;

/** Hotspots about one claim, one cause or one write are one question. A payment that a top risk names is not asked about. */
export function meetingQuestions(
  open: readonly ReviewedHotspot[],
  risks: readonly SystemRisk[],
  reviewed: Reviewed,
): readonly MeetingQuestion[] {
  const isStated = ({ source, location: { path, start }, items }: ReviewedHotspot): boolean =>
    source === 'keyless-payment' &&
    risks.some(
      (risk) => risk.firstPage && risk.at.path === path && risk.at.line === start.line && risk.items.some((item) => items.includes(item)),
    );
  const ordered = open
    .filter((hotspot) => !isStated(hotspot))
    .sort((a, b) => compareForMeeting(a, b) || comparePlaces(placeOf(a.location), placeOf(b.location)));
  const asked = new Set<string>();
  const questions: MeetingQuestion[] = [];
  for (const hotspot of ordered) {
    const consequence = consequenceOf(hotspot);
    if (consequence === undefined || questions.length === MAX_QUESTIONS) break;
    const { location, repeats, cause } = hotspot;
    const subjects = [siteKey(location), repeats && siteKey(repeats.location), cause].filter((key) => key !== undefined);
    if (!subjects.some((key) => asked.has(key))) questions.push(questionOf(hotspot, consequence, reviewed));
    for (const key of subjects) asked.add(key);
  }
  return questions;
}

function questionOf(hotspot: ReviewedHotspot, consequence: string, reviewed: Reviewed): MeetingQuestion {
  const { fingerprint, question, location, repeats, items, services = [] } = hotspot;
  const entry = entryOf(hotspot, reviewed);
  const label = entry ? entryLabel(entry) : workflowOf(hotspot, reviewed);
  const service = entry?.service.name ?? services[0];
  const subject = `${label ?? `the code of ${location.path.split('/').slice(-2).join('/')}`}${service === undefined ? '' : ` in ${service}`}`;
  return {
    hotspot: fingerprint,
    id: shortId(fingerprint),
    what: `${subject.replace(/^the /, 'The ')} ${consequence}.`,
    question,
    at: placeOf(location),
    items,
    ...(repeats && { write: placeOf(repeats.location) }),
    ...(label !== undefined && { entryPoint: label }),
    ...(service !== undefined && { service }),
  };
}

/** A workflow is a worker and no entry point. One in the hotspot's file is preferred, since the retry options are its own. */
function workflowOf({ location, repeats }: ReviewedHotspot, reviewed: Reviewed): string | undefined {
  const callers = findWorkers(reviewed).flatMap(({ entry }) =>
    entry?.by === 'job' && runsCodeAt(entry, repeats?.location ?? location, reviewed) ? [entry] : [],
  );
  const workflow = callers.find((entry) => entry.location.path === location.path) ?? callers[0];
  if (workflow === undefined) return undefined;
  return /workflow/i.test(workflow.name) ? `the ${workflow.name} function` : `the ${workflow.name} workflow`;
}

/** The retry of a job is written where the job is added, so the worker that reaches the write is preferred to that producer. */
function entryOf({ location, repeats }: ReviewedHotspot, { system }: Reviewed): ServiceEntry | undefined {
  const reaching = (at: Location): readonly ServiceEntry[] => {
    const context = system.contextOf?.(at);
    return system.services.flatMap((service) => entriesReaching(service, placeKey(placeOf(at)), [], context));
  };
  const own = reaching(location).filter(({ entry }) => !entry.isMiddleware);
  const writers = repeats === undefined ? own : reaching(repeats.location);
  const both = own.filter(({ entry }) => writers.some((writer) => writer.entry === entry));
  const isWorker = ({ entry }: ServiceEntry): boolean => entry.by !== 'request' || entry.delivery?.redelivery === 'automatic';
  return (
    both.find(isWorker) ??
    both[0] ??
    own.find(({ entry }) => entry.location.start.offset === location.start.offset) ??
    writers.find(isWorker) ??
    own[0] ??
    writers[0]
  );
}
