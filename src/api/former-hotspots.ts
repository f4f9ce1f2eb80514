/** Lists an answered hotspot again where a rule now has a finding, so that the answer stays in sight and can be changed. */
import { fingerprintsOf, isLost, type CitedLines, type HotspotAnswer } from '../../checklist/index.ts';
import type { Finding, Hotspot } from '../../rules/shared/core/finding.ts';
import { whatOf } from '../../rules/shared/advice/message-parts.ts';
import { citedMember, citesSubjectOf, isSupporting, type Citations } from '../citations/index.ts';
import type { Location } from '../link/index.ts';
import type { ReviewEvidence } from './review-evidence.ts';

interface FormerHotspot {
  readonly hotspot: Hotspot;
  readonly findings: readonly string[];
}

/** The hotspots of earlier releases that can be findings today. */
const DECIDED: readonly Pick<Hotspot, 'rule' | 'source' | 'items'>[] = [
  { rule: 'require-idempotency-key', source: 'consumer-write', items: ['3.4'] },
  { rule: 'require-idempotency-key', source: 'retried-write', items: ['3.4'] },
  { rule: 'require-idempotency-key', source: 'keyless-payment', items: ['3.4'] },
  { rule: 'require-fencing', source: 'status-claim', items: ['7.2'] },
  { rule: 'no-wall-clock-ordering', source: 'clock-order', items: ['4.1'] },
];
/** The findings on a delivery. One on a retry stood beside a consumer's hotspot, so that hotspot's answer was never about it. */
const OF_DELIVERY: ReadonlySet<string | undefined> = new Set(['webhook', 'webhookD1', 'movesValue', 'overlap', 'unattended']);
const ASKS = 'Is it safe all the same?';

/** `answers` are resolved. One that is among the `negligible` hotspots keeps its facts from there. */
export function formerHotspots(
  answers: readonly HotspotAnswer[],
  negligible: readonly Hotspot[],
  { analysis, system, hotspots }: ReviewEvidence,
  citations: Citations,
): readonly FormerHotspot[] {
  const present = new Set(hotspots.map(({ fingerprint }) => fingerprint));
  const candidates = analysis.findings.filter((finding) => DECIDED.some((kind) => replaces(finding, kind)));
  const entries = (system?.services ?? []).flatMap((service) => service.entries);

  function formerOf(fingerprint: string, { places = [], citations: resolved = [] }: HotspotAnswer): FormerHotspot | undefined {
    const cited = places.flatMap((stored, index) => {
      const today = resolved[index];
      return today && !isLost(today) && citedMember(stored, [fingerprint]) ? { stored, today } : [];
    });
    const own = cited.find(({ stored }) => !isSupporting(stored));
    if (own === undefined) return undefined;
    const entry = entries.find(({ location }) => isAt(location, own.today));
    const handlers = (entry?.handlersAt ?? []).map(({ path, start }) => ({ path, line: start.line }));
    // A finding in another job that shares the write is not answered.
    const isOwn = (finding: Finding): boolean =>
      [finding, ...finding.related].some(({ location }) => isAt(location, own.today)) ||
      (entry !== undefined && isWithin(finding.location, entry.location)) ||
      handlers.some(
        (line) =>
          line.path === finding.location.path && line.line !== own.today.line && citations.citeSupport([line], finding).length === 0,
      );
    const near = candidates.filter(isOwn);
    const kind = DECIDED.find((one) => near.some((finding) => replaces(finding, one)) && citesSubjectOf(own.stored, one));
    const findings = near.filter((finding) => kind !== undefined && replaces(finding, kind));
    const [first] = findings;
    if (kind === undefined || first === undefined) return undefined;
    const { location } = [first, ...first.related].find((one) => isAt(one.location, own.today)) ?? entry ?? first;
    const { stakes, severity } = first;
    const kept = negligible.find((one) => one.fingerprint === fingerprint);
    const observation = `This question is now a ${severity} finding. ${whatOf(first)}`;
    return {
      hotspot: {
        ...kind,
        fingerprint,
        location,
        ...(stakes && { stakes }),
        ...kept,
        observation,
        asks: ASKS,
        question: `${observation} ${ASKS}`,
      },
      findings: findings.map((finding) => finding.fingerprint),
    };
  }

  return answers.flatMap((answer) => fingerprintsOf(answer).flatMap((id) => (present.has(id) ? [] : (formerOf(id, answer) ?? []))));
}

function replaces({ rule, messageId }: Finding, kind: Pick<Hotspot, 'rule' | 'source'>): boolean {
  if (messageId === 'markedFirst') return kind.source === 'consumer-write';
  return rule === kind.rule && (kind.source !== 'consumer-write' || OF_DELIVERY.has(messageId));
}

function isAt({ path, start }: Location, cited: CitedLines): boolean {
  return path === cited.path && start.line === cited.line;
}

function isWithin(inner: Location, { path, start, end }: Location): boolean {
  return inner.path === path && start.offset <= inner.start.offset && inner.end.offset <= end.offset;
}
