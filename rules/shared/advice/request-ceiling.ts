/** Gives an ordinary HTTP request its duration, where the user has chosen none. */
import { advisedMs, SHARE_OF_LIMIT, SLOW_MS, REQUEST_MS, withDuration } from '../../../src/link/index.ts';
import type { DeadlineSite, FileSites, NewOption, Note, Remedy, RequestCeiling } from '../../../src/link/program-facts.ts';
import { duration } from '../core/verdicts.ts';
import { editWithin } from './function-limit.ts';

type Advice = Pick<Remedy, 'fix' | 'notes' | 'changes' | 'written' | 'needsDuration'>;
type Site = Pick<DeadlineSite, 'location' | 'functionLimitMs'>;

export const CEILING = 'Lower it if your calls are much faster.';

/** Undefined for other calls, and if the code or the kind of request decides the duration. */
export function ceilingAt(
  sites: Pick<FileSites, 'requestCeilings'>,
  { location, functionLimitMs = Infinity }: Site,
  advice: Advice,
): RequestCeiling | undefined {
  if (advice.written !== undefined || advice.needsDuration === true || advisedMs(advice.fix) >= SLOW_MS) return undefined;
  const ceiling = listedAt(sites, location);
  if (ceiling?.isHttp !== true) return undefined;
  // The platform's limit is applied later, with its own note.
  return ceiling.ms >= functionLimitMs * SHARE_OF_LIMIT ? { location, isHttp: true, ms: REQUEST_MS } : ceiling;
}

function listedAt({ requestCeilings }: Pick<FileSites, 'requestCeilings'>, { start, end }: Site['location']): RequestCeiling | undefined {
  return requestCeilings?.find(({ location }) => location.start.offset === start.offset && location.end.offset === end.offset);
}

/** For a duration that is not fitted, such as a payment's or a model's. Names the lock or deadline that it exceeds. */
export function withLimitAround<T extends Advice>(sites: Pick<FileSites, 'requestCeilings'>, { location }: Site, advice: T, ms: number): T {
  const { within, lock } = listedAt(sites, location) ?? {};
  const exceeded = [lock, within].find((limit) => limit !== undefined && ms > (limit === 'unknown' ? REQUEST_MS : limit.ms));
  if (exceeded === undefined) return advice;
  const note = noteOn(exceeded, ms);
  return { ...advice, notes: [...(advice.notes ?? []), note], ...editWithin(note, advice.changes) };
}

export function withCeiling<T extends Advice>(advice: T, ceiling: RequestCeiling | undefined): T {
  if (ceiling === undefined) return advice;
  const { ms, within } = ceiling;
  const timed = (option: NewOption): NewOption =>
    option.value.kind === 'timeout' ? { ...option, value: { ...option.value, advisedMs: ms } } : option;
  const changes = advice.changes?.map((change) => ({ ...change, options: change.options.map(timed) }));
  const note = within && noteOn(within, ms);
  const limited = note && { notes: [...(advice.notes ?? []), note], ...editWithin(note, changes) };
  return { ...advice, fix: withDuration(advice.fix, ms), changes, ...limited };
}

function noteOn(within: NonNullable<RequestCeiling['within']>, timeoutMs: number): Note {
  if (within === 'unknown')
    return { tag: 'unknown limit', text: "This Lambda function's time limit is unknown, so check that the timeout is below it." };
  const { kind, ms, location } = within;
  const tag = `${duration(ms)} ${kind}`;
  const at = { path: location.path, line: location.start.line };
  const text =
    timeoutMs < ms
      ? `It runs within the ${tag} at {place}. If healthy calls need longer, raise both.`
      : `Some callers run it within the ${tag} at {place}, which ends first. Raise that limit, or give them a call with a shorter timeout.`;
  return { tag, text: text.replace('{place}', () => `${at.path}:${at.line}`), general: { text, at } };
}
