/** The one place where a search that stopped at a limit changes verdicts. */
import type { FileSites, ListName, Location, Truncation } from '../../../src/link/program-facts.ts';
import type { SiteVerdict } from './define-rule.ts';
import { unknown } from './verdicts.ts';

/**
 * Runs a rule. A pass that rests on a truncated search becomes unknown, and so does a place where a site may be missing.
 * Findings stay, since they rest on what was seen, unless a fault of the analyser hid a part of their own code.
 */
export function judgeWithinLimits<MessageId extends string>(
  sites: FileSites,
  judge: (sites: FileSites) => readonly SiteVerdict<MessageId>[],
): readonly SiteVerdict<MessageId>[] {
  const { truncationsOf } = sites;
  if (truncationsOf === undefined) return judge(sites);
  const read = new Set<ListName>();
  const verdicts = judge(
    new Proxy(sites, {
      get(_target, name: keyof FileSites): unknown {
        if (name !== 'path' && name !== 'truncationsOf') read.add(name);
        return sites[name];
      },
    }),
  );
  const truncations = [...read].flatMap(truncationsOf);
  if (truncations.length === 0) return verdicts;

  const faults = truncations.filter(({ isFault, scope }) => isFault === true && scope !== 'file');
  const result = verdicts.map((one) => {
    const isPass = one.verdict === 'holds' || one.verdict === 'not-applicable';
    const doubts = isPass ? truncations : one.verdict === 'breaks' ? faults : [];
    const cause = doubts.find((truncation) => affects(truncation, one.location));
    return cause === undefined ? one : unknown(one.location, { reason: reasonOf(cause) });
  });
  for (const truncation of truncations) {
    const { scope, location } = truncation;
    if (scope === 'site' || result.some((one) => isSamePlace(one.location, location))) continue;
    const subject = scope === 'file' ? 'this file' : 'this code';
    result.push(unknown(location, { reason: `${reasonOf(truncation)}, so ${subject} was not checked in full` }));
  }
  return result;
}

/** A fault in one argument also affects the call around it. */
function affects({ scope, location, isFault }: Truncation, at: Location): boolean {
  return scope === 'file' || contains(location, at) || (isFault === true && contains(at, location));
}

function contains(outer: Location, inner: Location): boolean {
  return outer.path === inner.path && outer.start.offset <= inner.start.offset && inner.end.offset <= outer.end.offset;
}

function isSamePlace(a: Location, b: Location): boolean {
  return a.path === b.path && a.start.offset === b.start.offset;
}

const AT_LIMIT = 'a search stopped at its limit';
const AT_FAULT = 'a search stopped at a fault in fallacies';

/** Whether a verdict is unknown only because of a limit or a fault. */
export function isUnknownAtLimit({ reason }: { readonly reason?: string }): boolean {
  return [AT_LIMIT, AT_FAULT].some((start) => reason?.startsWith(start));
}

function reasonOf({ limit, isFault }: Truncation): string {
  return isFault ? AT_FAULT : `${AT_LIMIT} (${limit})`;
}
