/** Which hotspots are worth a meeting's time, and in which order. */
import type { RepeatedWrite } from '../../../src/link/program-facts.ts';
import type { Hotspot } from '../core/finding.ts';
import { compareStakes } from '../harm/ranking.ts';

/** What happens twice or never if the answer is no. It completes "The invoices job …". */
interface Topic {
  readonly applies: (hotspot: Hotspot) => boolean;
  readonly consequence: string;
}

const isClaim =
  (rule: string): Topic['applies'] =>
  (hotspot) =>
    hotspot.source === 'status-claim' && hotspot.rule === rule;
const repeats =
  (kind: RepeatedWrite['kind']): Topic['applies'] =>
  (hotspot) =>
    hotspot.repeats?.kind === kind;

export const paysWithoutKey: Topic['applies'] = (hotspot) => hotspot.source === 'keyless-payment' || repeats('payment')(hotspot);

/** The most important first. */
const TOPICS: readonly Topic[] = [
  { applies: paysWithoutKey, consequence: 'may pay twice' },
  { applies: isClaim('require-lock-ttl'), consequence: 'may never finish a row that it claimed before a crash' },
  { applies: isClaim('no-check-then-act'), consequence: 'may process a row twice, since two runs can claim it' },
  { applies: isClaim('require-fencing'), consequence: 'may process a row twice when a worker is slow' },
  { applies: repeats('credit'), consequence: 'may change a balance or stock twice' },
  { applies: repeats('bulk'), consequence: 'may send to a whole list twice' },
  { applies: repeats('creation'), consequence: 'may create a duplicate' },
  {
    applies: ({ rule, source }) => rule === 'no-early-ack' && source === 'consumer-write',
    consequence: 'may never finish work that it has acknowledged',
  },
];

/** Undefined if the hotspot is not worth asking in a meeting. */
export function consequenceOf(hotspot: Hotspot): string | undefined {
  return TOPICS[positionOf(hotspot)]?.consequence;
}

/** Those that are worth asking come first, and the others follow by stakes. */
export function compareForMeeting(a: Hotspot, b: Hotspot): number {
  return positionOf(a) - positionOf(b) || compareStakes(a, b);
}

function positionOf(hotspot: Hotspot): number {
  const position = TOPICS.findIndex(({ applies }) => applies(hotspot));
  return position >= 0 ? position : TOPICS.length + Number(hotspot.source === 'unused-code');
}
