import { expect, test } from 'vitest';
import { isOperationalRoute } from '../../../src/models/entries/route-purpose.ts';

test.each([
  '/admin/reindex',
  '/api/cron/settle',
  '/cron.settle',
  '/internal/jobs/run',
  '/setup',
  '/healthz',
  '/readyz',
  '/health/ready',
  '/livez',
])('%s is an operational route', (path) => {
  expect(isOperationalRoute({ by: 'request', paths: [path] })).toBe(true);
});

test.each(['/orders', '/jobsites', '/administration', '/orders/:id/status/history', '/'])('%s is not an operational route', (path) => {
  expect(isOperationalRoute({ by: 'request', paths: [path] })).toBe(false);
});

test('a cron job or a request without a path is not an operational route', () => {
  expect(isOperationalRoute({ by: 'cron', paths: ['/admin'] })).toBe(false);
  expect(isOperationalRoute({ by: 'request', paths: [] })).toBe(false);
});
