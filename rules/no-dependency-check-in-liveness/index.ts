import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { LivenessCheck } from '../../src/link/program-facts.ts';

export default defineRule<object, 'dependency'>({
  id: 'no-dependency-check-in-liveness',
  description: 'Disallow liveness handlers that call a database or another service.',
  question: 'Does the liveness check depend only on the process itself?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['5.3'],
  messages: {
    dependency: {
      what: 'The liveness check `{route}`{known} waits for `{reached}`.',
      why: 'When that dependency is down, every instance looks dead and is restarted.',
      fix: cures.readiness.variants.liveness,
    },
  },
  judge: ({ livenesses }) => livenesses.map(judgeCheck),
});

function judgeCheck({ location, route, known, probed, checks, related }: LivenessCheck): SiteVerdict<'dependency'> {
  switch (checks.kind) {
    case 'nothing':
      return holds(location, 'it checks only the process itself');
    case 'unknown':
      return unknown(location, checks);
    case 'dependency':
      return breaks(
        location,
        'dependency',
        { route, reached: checks.reaches.callee, library: checks.reaches.library.title, known: howKnown(known) },
        {
          related,
          severity: probed === true ? 'critical' : 'high',
        },
      );
  }
}

function howKnown(known: LivenessCheck['known']): string {
  switch (known.by) {
    case 'path':
      return '';
    case 'handler':
      return ` (named \`${known.name}\`)`;
    case 'manifest':
      return ` (the \`livenessProbe\` in ${known.at})`;
  }
}
