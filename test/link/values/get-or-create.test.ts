import { assert, describe, expect, it } from 'vitest';
import { operationsIn } from '../../../src/link/callgraph/search.ts';
import { programOf } from '../../support/program.ts';

function librariesCalled(helper: string): readonly string[] {
  const program = programOf({
    'shared.ts': `const state = globalThis; export function shared(key, make, other) { ${helper} }`,
    'a.ts': `import PgBoss from 'pg-boss'; import Redis from 'ioredis'; import { shared } from './shared';
      shared('boss', () => new PgBoss(''), 'x').fetch('mail'); shared('cache', () => new Redis(), 'x').ping();`,
  });
  const unit = program.unit('a.ts');
  assert(unit);
  return operationsIn(program, unit, 'remote-call').map(({ callee }) => callee.library.title);
}

describe('a get-or-create helper', () => {
  it.each([
    'state.all ??= new Map(); if (!state.all.has(key)) state.all.set(key, make()); return state.all.get(key);',
    'state.all ??= {}; state.all[key] ??= make(); return state.all[key];',
  ])('gives each caller its own client: %s', (helper) => {
    expect(librariesCalled(helper)).toEqual(['pg-boss', 'ioredis']);
  });

  it.each([
    'state.all.set(key, make()); return state.all.get(other);',
    'state.all.set(key, make()); return state.others.get(key);',
    'state.all[key] = make(); return state.all[other];',
  ])('is none if it returns another entry: %s', (helper) => {
    expect(librariesCalled(helper)).toEqual([]);
  });
});
