import { quoted } from '../shared/advice/code-names.ts';
import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, duration, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { TimeoutBound } from '../../src/link/program-facts.ts';

export type MessageId = 'retry' | 'call';

export default defineRule<object, MessageId>({
  id: 'no-timeout-inversion',
  description: 'Disallow a retry or call that can take longer than the timeout around it.',
  question: 'Does all work fit within the timeout around it?',
  fallacy: 'latency is zero',
  severity: 'medium',
  preset: 'recommended',
  items: ['1.4'],
  messages: {
    retry: {
      what: 'The retry in {what} can take {inner}, but {bound} allows {outer}.',
      why: 'It takes {formula}, so its last attempts only add load after the caller has given up.',
      fix: cures.nestedTimeouts.fix,
    },
    call: {
      what: '{what} can take {inner}, but {bound} allows only {outer}.',
      why: 'The caller gives up first, and the call keeps running unless it is cancelled.',
      fix: cures.nestedTimeouts.fix,
    },
  },
  judge: ({ inversions }) => inversions.map(judgeBound),
});

function judgeBound({ location, outer, inner, unknown: reason, related }: TimeoutBound): SiteVerdict<MessageId> {
  if (reason !== undefined) return unknown(location, { reason });
  if (inner === undefined) return holds(location, 'nothing inside has its own timeout');
  // Durations that round to the same text pass: three attempts of 5 min are meant to fit in 15 min, despite short delays.
  if (inner.ms <= outer.ms || duration(inner.ms) === duration(outer.ms))
    return holds(location, `at most ${duration(inner.ms)} inside ${duration(outer.ms)}`);
  // If the attempts have no timeout, only the delays contribute.
  const formula = inner.formula.includes('×') ? inner.formula : 'the sum of its delays';
  const data = { what: quoted(inner.what), inner: duration(inner.ms), formula, bound: quoted(outer.what), outer: duration(outer.ms) };
  return breaks(location, inner.by, data, { related });
}
