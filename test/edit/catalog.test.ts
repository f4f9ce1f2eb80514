import gte from 'semver/functions/gte.js';
import { describe, expect, it } from 'vitest';
import { catalog } from '../../src/catalog/index.ts';
import type { LibraryFacts, RetryFacts } from '../../src/catalog/schema.ts';
import { fixedText, judgeText, sitesIn } from '../support/suggestions.ts';
import { usagesOf } from './catalog-usage.ts';

/** Options without which a library has no finding, or no safe edit. */
const REQUIRED_OPTIONS: Readonly<Record<string, Record<string, string>>> = {
  knex: { client: "'pg'", 'connection.host': "'db'" },
  typeorm: { type: "'postgres'" },
  'nestjs-typeorm': { type: "'postgres'" },
};

/** Findings and edits are on the HTTP client, knex instance or mongoose connection that these are used with. */
const NEVER_REPORTED = ['agentkeepalive', 'objection', 'typegoose'];

describe('the timeout edit of every catalog entry', () => {
  const entries = catalog.flatMap((library) =>
    Object.entries(library.deadlines ?? {})
      .filter(([, { suggest }]) => suggest !== undefined && !NEVER_REPORTED.includes(library.id))
      // An entry for versions that lack the option advises an upgrade.
      .filter(([, { needs }]) => needs?.package !== library.packages[0] || gte(library.checked, needs.version))
      .map(([name]) => [`${library.id} ${name}`, library, name] as const),
  );

  // A library with a finite default has no finding until its timeout is disabled, so the edit is taken from the site.
  it.each(entries)('%s', (_, library, name) => {
    const usages = usagesOf(library).filter(({ operation }) => 'deadline' in operation && operation.deadline === name);
    const { bounds = [] } = library.deadlines?.[name] ?? {};
    const edited = usages.flatMap(({ source, dependencies, operation }) => {
      const called = [...bounds, ...('openedBy' in operation ? [operation.openedBy] : [])];
      const text = source(REQUIRED_OPTIONS[library.id]) + called.map((method) => `(await use()).${method}();\n`).join('');
      const site = sitesIn(text, dependencies).deadlines.at(-1);
      const isUnset =
        site?.deadline.kind === 'unknown' ? site.deadline.open === 'heartbeats' : ['none', 'default'].includes(site?.deadline.kind ?? '');
      const fixed = site && isUnset ? fixedText(text, site.remedy) : undefined;
      return fixed === undefined ? [] : [{ fixed, dependencies }];
    });
    expect(edited.length, usages[0]?.source()).toBeGreaterThan(0);
    for (const { fixed, dependencies } of edited) {
      const { deadlines, ineffective } = sitesIn(fixed, dependencies);
      expect([deadlines.at(-1)?.deadline.kind, ineffective], fixed).toEqual(['set', []]);
      expect(judgeText('require-timeout', fixed, dependencies).at(-1)?.verdict, fixed).toBe('holds');
    }
  });
});

/** Sets of options that leave a retry without backoff or jitter. */
function faultyOptions({ attempts, delay, jitter }: RetryFacts): Record<string, string>[] {
  const set = (path: string | undefined, value: unknown): Record<string, string> =>
    path === undefined || path === '' || value === undefined ? {} : { [path]: JSON.stringify(value) };
  const base = set(delay.base, delay.unit === 's' ? 1 : 200);
  return [
    {},
    { ...base, ...set(delay.factor?.path, 1) },
    { ...base, ...set(delay.shape?.path, delay.shape?.constant[0]) },
    { ...base, ...set(jitter.path, jitter.amount === undefined ? false : 0) },
  ].map((options) => ({ ...set(attempts.paths[0], 5), ...options }));
}

/** Applies each edit that the rule offers for the library, checks that it clears the finding, and returns the first. */
function checkRetryEdits(rule: string, library: LibraryFacts): string | undefined {
  const usages = usagesOf(library);
  const edited: string[] = [];
  for (const [name, facts] of Object.entries(library.retries ?? {})) {
    const usage = usages.find(
      ({ operation }) => ('retry' in operation && operation.retry === name) || ('reconnects' in operation && operation.reconnects === name),
    );
    if (usage === undefined) continue;
    for (const text of new Set(faultyOptions(facts).map(usage.source))) {
      const fixed = fixedText(
        text,
        judgeText(rule, text, usage.dependencies).find(({ verdict }) => verdict === 'breaks'),
      );
      if (fixed === undefined) continue;
      expect
        .soft(
          judgeText(rule, fixed, usage.dependencies).map(({ verdict }) => verdict),
          fixed,
        )
        .toEqual(['holds']);
      edited.push(fixed.slice(fixed.search(/\{ \w/), fixed.lastIndexOf('}') + 1));
    }
  }
  return edited[0];
}

it.each(['require-jitter', 'require-backoff'])(
  'every edit for %s clears its finding',
  (rule) => {
    const written = catalog.map((library) => [library.id, checkRetryEdits(rule, library)]).filter(([, code]) => code !== undefined);
    expect(Object.fromEntries(written)).toMatchSnapshot();
  },
  60_000,
);
