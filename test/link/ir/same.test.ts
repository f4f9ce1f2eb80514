import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isSameSyntax, syntaxId } from '../../../src/link/ir/index.ts';
import { programOf } from '../../support/program.ts';

it.each(['link/ir/same.ts', 'link/dataflow/search.ts', 'recognisers/retries/effects/effects.ts'])(
  'two expressions of %s have one id exactly if they are written alike',
  (name) => {
    const unit = programOf({ 'a.ts': readFileSync(new URL(`../../../src/${name}`, import.meta.url), 'utf8') }).unit('a.ts');
    const ids = [...unit.facts.values.keys()].map((id) => syntaxId(unit, id));
    expect(new Set(ids).size).toBeLessThan(ids.length);
    expect(ids.filter((one, a) => ids.some((other, b) => (one === other) !== isSameSyntax(unit, a, b)))).toEqual([]);
  },
);
