import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { CoordinationOnEntry } from '../../src/link/program-facts.ts';

export default defineRule<object, 'lock' | 'service'>({
  id: 'no-coordination-in-hot-path',
  description: 'Disallow distributed locks and coordination services on the path of every request.',
  question: 'Are requests served without waiting for a lock or a coordination service?',
  fallacy: 'coordination',
  severity: 'medium',
  preset: 'strict',
  items: ['6.2'],
  messages: {
    lock: {
      what: '`{callee}` takes a distributed lock on every request to `{entry}`.',
      why: 'Requests queue behind each other, and fail whenever the lock store does.',
      fix: cures.versionCheck.variants.insteadOfLock,
    },
    service: {
      what: '`{callee}` calls a coordination service on every request to `{entry}`.',
      why: 'Such a service is not built for request traffic, and the route fails with it.',
      fix: '{advice}',
    },
  },
  judge: ({ coordinations }) => coordinations.map(judgeCoordination),
});

const others = { message: 'a message handler', job: 'a job', cron: 'a schedule' } as const;

function judgeCoordination({ location, entry, operation, reached, related }: CoordinationOnEntry): SiteVerdict<'lock' | 'service'> {
  if (entry.by !== 'request') return holds(location, `it is reached from ${others[entry.by]}, not from a request`);
  if (reached.kind === 'unknown') return unknown(location, reached);
  if (operation === undefined) return unknown(location, { reason: 'the operation could not be resolved' });
  const advice = operation.mayWrite === true ? cures.offCoordinator.variants.writes : cures.offCoordinator.fix;
  return breaks(
    location,
    operation.kind,
    { callee: operation.callee, library: operation.library.title, entry: entry.what, advice },
    { related },
  );
}
