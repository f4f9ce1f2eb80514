import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-hardcoded-address/index.ts';
import type { AddressLiteral } from '../../../src/link/program-facts.ts';
import { address, judgeOne } from '../../support/facts.ts';

const judge = (some: Partial<AddressLiteral>, options?: object) => judgeOne(rule, { addresses: [address(some)] }, options);

describe('no-hardcoded-address', () => {
  it.each([
    'redis://user:secret@10.1.2.3:6379/0',
    'redis://user:se/c?r@et@10.1.2.3:6379',
    'redis://10.1.2.3:6379?token=a@secret',
    'redis://10.1.2.3:6379;password=secret',
  ])('prints no credentials of %s', (text) => {
    expect(judge({ text }).message?.split(' ')[0]).toBe('`redis://10.1.2.3:6379`');
    expect(judge({ text, verdict: 'unknown' }).reason).toBe('cannot tell what redis://10.1.2.3:6379 points to');
  });

  it.each([
    ['ip', '10.0.0.1', '`10.0.0.1` is a hard-coded IP address.'],
    ['host-port', 'orders-2:8080', '`orders-2:8080` is a hard-coded service address'],
    ['url', 'http://orders.acme.internal', '`http://orders.acme.internal` is a hard-coded URL'],
  ] as const)('reports a hardcoded %s', (form, text, what) => {
    const judgement = judge({ form, text });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: form, severity: 'medium' });
    expect(judgement.message?.startsWith(what)).toBe(true);
  });

  it.each(['listen', 'loopback', 'documentation', 'platform', 'public-api', 'cluster-name', 'env-fallback'] as const)(
    'accepts %s',
    (verdict) => {
      expect(judge({ verdict })).toMatchObject({ verdict: 'holds', reason: expect.any(String) as string });
    },
  );

  it('does not apply to a non-address, and is unknown for an unclassified string', () => {
    expect(judge({ verdict: 'not-an-address' }).verdict).toBe('not-applicable');
    expect(judge({ verdict: 'unknown' }).verdict).toBe('unknown');
  });

  it('reports in strict a fallback that production could use', () => {
    const { strict = {} } = rule.options;
    expect(judge({ verdict: 'env-fallback' }, strict)).toMatchObject({ verdict: 'breaks', messageId: 'fallback', severity: 'low' });
    expect(judge({ verdict: 'env-fallback', developmentOnly: true }, strict).verdict).toBe('holds');
  });

  it("reports a cluster name when clusterNames is 'report'", () => {
    expect(judge({ verdict: 'cluster-name' }, { clusterNames: 'report' })).toMatchObject({ verdict: 'breaks', messageId: 'clusterName' });
  });

  it.each(['10.0.0.1', '10.0.0.1:8080', 'http://10.0.0.1:8080/path', '10.0.*'])(
    'accepts a URL that matches the allow entry %s',
    (allowed) => {
      const text = 'http://10.0.0.1:8080/path';
      expect(judge({ form: 'url', text }, { allow: [allowed] })).toMatchObject({ verdict: 'holds', reason: 'allowed by the settings' });
      expect(judge({ form: 'url', text: 'http://10.2.0.1:8080' }, { allow: [allowed] }).verdict).toBe('breaks');
    },
  );

  it('matches an allowed host in a URL that has a user name', () => {
    expect(judge({ form: 'url', text: 'postgres://app@db.acme.internal:5432/app' }, { allow: ['db.acme.internal'] }).verdict).toBe('holds');
  });
});
