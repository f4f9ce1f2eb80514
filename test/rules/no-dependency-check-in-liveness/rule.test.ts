import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-dependency-check-in-liveness/index.ts';
import type { LivenessCheck } from '../../../src/link/program-facts.ts';
import { at, judgeOne, livenessCheck } from '../../support/facts.ts';

const judge = (some: Partial<LivenessCheck>) => judgeOne(rule, { livenesses: [livenessCheck(some)] });

describe('no-dependency-check-in-liveness', () => {
  it('reports the call that leads to the dependency, with the route', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'dependency',
      severity: 'high',
      location: at(4),
      related: [{ location: at(3), message: 'answers /livez' }],
    });
    expect(judgement.message).toContain('The liveness check `/livez` waits for `pool.query`.');
  });

  it('names the manifest or handler that identifies the liveness check', () => {
    expect(judge({ known: { by: 'manifest', at: 'k8s/api.yaml' } }).message).toContain(
      '`/livez` (the `livenessProbe` in k8s/api.yaml) waits',
    );
    expect(judge({ known: { by: 'handler', name: 'isAlive' } }).message).toContain('`/livez` (named `isAlive`) waits');
  });

  it('accepts a handler that checks no dependency', () => {
    expect(judge({ checks: { kind: 'nothing' } })).toMatchObject({ verdict: 'holds', reason: 'it checks only the process itself' });
  });

  it('is unknown when a call in the handler is unresolved', () => {
    expect(judge({ checks: { kind: 'unknown', reason: 'a call in the handler could not be resolved' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'a call in the handler could not be resolved',
    });
  });
});
