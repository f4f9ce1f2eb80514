import { describe, expect, it } from 'vitest';
import { catalog, type LibraryFacts } from '../../src/catalog/index.ts';

/** The facts that rarely differ between versions. Where their values may, only their presence is compared. */
function profileOf(library: LibraryFacts): Record<string, unknown> {
  const ofKinds = (field: 'pooled' | 'arguments') =>
    Object.entries(library.kinds).flatMap(([name, kind]) => (kind[field] === undefined ? [] : [[name, kind[field]]]));
  const present = ['urlTimeouts', 'misses', 'versionedKeys', 'leases', 'scheduler', 'items', 'postgrest'] as const;
  return {
    ...library.traits,
    ...Object.fromEntries(present.map((field) => [field, field in library])),
    category: library.category,
    store: library.store,
    baseError: typeof library.baseError === 'object' ? library.baseError.names : library.baseError,
    implicitTransactionSwitch: library.implicitTransactionSwitch,
    pooled: ofKinds('pooled'),
    arguments: ofKinds('arguments'),
    broker: [...new Set(library.brokers?.map(({ name }) => name))],
  };
}

function differences(entries: readonly LibraryFacts[]): string[] {
  const profiles = entries.map(profileOf);
  const facts = [...new Set(profiles.flatMap(Object.keys))];
  return facts.filter((fact) => new Set(profiles.map((profile) => JSON.stringify(profile[fact]))).size > 1).sort();
}

function differing(groups: readonly (readonly LibraryFacts[])[]): Record<string, string[]> {
  const found = groups.map((entries) => [entries.map(({ id }) => id).join(' '), differences(entries)] as const);
  return Object.fromEntries(found.filter(([, facts]) => facts.length > 0));
}

describe('entries are treated alike', () => {
  it('if they are versions of one package', () => {
    const versioned = catalog.filter(({ versions }) => versions !== undefined);
    expect(differing(versioned.map(({ packages: [name = ''] }) => versioned.filter(({ packages }) => packages.includes(name))))).toEqual({
      // Version 6 ignored the global dispatcher.
      'graphql-request-3 graphql-request-6 graphql-request-7': ['usesGlobalDispatcher'],
      // Version 3 has only lower-case commands, whose replies are those of the server.
      'redis-3 redis-4 redis-5': ['misses'],
    });
  });

  it('if one is a fork that takes over all kinds of the other', () => {
    const families = catalog.map(({ kinds }) => catalog.filter((other) => other.kinds === kinds));
    expect(differing(families.filter((entries) => new Set(entries.map(({ packages }) => packages[0])).size > 1))).toEqual({
      // The fork renamed the class.
      'elasticsearch-7 elasticsearch-8 elasticsearch-8-early elasticsearch-9 opensearch': ['baseError'],
    });
  });

  it('if one wraps the other', () => {
    const pairs = [
      ['mongoose', 'typegoose'],
      ['knex', 'objection'],
    ].map((ids) => catalog.filter(({ id }) => ids.includes(id)));
    expect(differing(pairs)).toEqual({
      // Only Knex is given a connection URL.
      'knex objection': ['urlTimeouts'],
      // Typegoose declares methods in a class, and has no kind for a native collection.
      'mongoose typegoose': ['arguments', 'hasSchemaMethods'],
    });
  });
});

it('every client of a SQL database states whether it pools', () => {
  const isSql = ({ category, urlTimeouts, misses, kinds }: LibraryFacts): boolean =>
    category === 'database' && (urlTimeouts ?? misses) !== undefined && JSON.stringify(kinds).includes('"execute"');
  const clients = catalog.filter(isSql);
  expect(clients.map(({ id }) => id)).toEqual(expect.arrayContaining(['drizzle-orm', 'kysely']));
  expect(clients.filter(({ kinds }) => Object.values(kinds).every(({ pooled }) => pooled === undefined))).toEqual([]);
});
