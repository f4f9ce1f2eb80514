import { describe, expect, it } from 'vitest';
import { calleeText } from '../../src/link/values/name.ts';
import { programOf } from '../support/program.ts';

function namesIn(text: string): readonly string[] {
  const unit = programOf({ 'service.ts': text }).unit('service.ts');
  return unit?.facts.calls.map((call) => calleeText(unit, call)) ?? [];
}

describe('the name of what is called', () => {
  it('is fetch for (own ?? fetch)()', () => {
    expect(namesIn("export const load = (own) => (own ?? fetch)('https://peer.example/');")).toEqual(['fetch']);
  });

  it('is the variable name when own ?? fetch is assigned to one', () => {
    expect(namesIn("export function load(own) { const ask = own ?? fetch; return ask('https://peer.example/'); }")).toEqual(['ask']);
  });
});
