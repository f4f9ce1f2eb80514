import { expect, it } from 'vitest';
import { failures, get, itemOf, reviewOf, route, server, workload } from './support.ts';

it('does not take the timeouts of a request for the time of a shutdown', async () => {
  const code = `${route('/a', get('https://a.acme.dev', 60_000))}process.on('SIGTERM', () => server.close(() => process.exit(0)));`;
  const review = await reviewOf({ ...server('api', code), ...workload('api') });
  expect(failures(review, '9.3')).toEqual([]);
  expect(itemOf(review, '9.3').evidence.find(({ verdict }) => verdict === 'unknown')?.note).toContain('is killed after 30 s');
});
