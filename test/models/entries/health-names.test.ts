import { describe, expect, test } from 'vitest';
import { namesLiveness, classifyHealthPath } from '../../../src/models/entries/route-purpose.ts';

describe('whether a route path indicates a liveness check', () => {
  test.each<[string, string]>([
    ['/livez', 'live'],
    ['/liveness', 'live'],
    ['/api/v1/livez', 'live'],
    ['/health/live', 'live'],
    ['/healthz/live', 'live'],
    ['/_health/alive', 'live'],
    ['/health/liveness', 'live'],
    ['/healthz', 'open'],
    ['/health', 'open'],
    ['/ping', 'open'],
    ['/api/healthcheck', 'open'],
    ['/live', 'open'],
    ['/alive', 'open'],
    ['/readyz', 'nothing'],
    ['/health/ready', 'nothing'],
    ['/health/startup', 'nothing'],
    ['/ready/live', 'nothing'],
    ['/matches/live', 'nothing'],
    ['/live/matches', 'nothing'],
    ['/deliveries', 'nothing'],
    ['/', 'nothing'],
  ])('classifies %s as "%s"', (path, expected) => {
    expect(classifyHealthPath(path)).toBe(expected);
  });
});

describe('whether a function name indicates a liveness check', () => {
  test.each(['isAlive', 'livez', 'livenessHandler', 'checkLiveness', 'getLiveness', 'liveHandler'])('%s names a liveness check', (name) => {
    expect(namesLiveness(name)).toBe(true);
  });

  test.each(['readiness', 'health', 'liveMatches', 'deliver', 'readinessAndLiveness', 'isReady', 'streamLive'])(
    '%s does not name a liveness check',
    (name) => {
      expect(namesLiveness(name)).toBe(false);
    },
  );
});
