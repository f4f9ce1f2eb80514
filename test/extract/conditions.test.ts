import { describe, expect, it } from 'vitest';
import { read } from './reading.ts';

const body = (text: string): string => read(`function f(a, b) { for (const x of a) { ${text} } }`).body('f');

describe('normalised conditions', () => {
  it.each([
    ['if (Boolean(a)) go();', 'if (a) go();'],
    ['if (!Boolean(a)) go();', 'if (!a) go();'],
    ['while (!!a) go();', 'while (a) go();'],
    ['if (a ? true : false) go();', 'if (a) go();'],
    ['return Boolean(a);', 'return !!a;'],
    ['return Boolean(a > b);', 'return a > b;'],
    ['return a ? true : false;', 'return !!a;'],
    ['return a ? false : true;', 'return !a;'],
    ['return a > 0 ? !b : false;', 'return a > 0 && !b;'],
    ['return a > 0 ? !b : true;', 'return !(a > 0) || !b;'],
    ['return a > 0 ? true : !b;', 'return a > 0 || !b;'],
    ['return a > 0 ? false : !b;', 'return !(a > 0) && !b;'],
    ['const ok = a > b; return false === ok;', 'return !(a > b);'],
    ['return (a === b) === false;', 'return a !== b;'],
    ['return !(a != b);', 'return a == b;'],
    ['switch (a) { case 1: return b; break; }', 'if (a === 1) return b;'],
    ['return (!a || !b) !== false;', 'return !a || !b;'],
    ['switch (a) { case 1: go(); break; default: stop(); }', 'if (a === 1) go(); else stop();'],
    ['switch (a) { case 1: break; default: return; } go();', 'if (a !== 1) return; go();'],
    ['switch (a) { case 1: continue; case 2: { return b; } }', 'if (a === 1) continue; if (a === 2) return b;'],
    ['switch (a) { case 1: go(); break; case 2: default: stop(); }', 'if (a === 1) go(); else stop();'],
    ['switch (a) { case 1: case 2: go(); }', 'const p = a === 1, q = a === 2; if (p || q) go();'],
    ['switch (true) { case a > b: go(); }', 'if (a > b) go();'],
  ])('%s', (written, plain) => {
    expect(body(written)).toBe(body(plain));
  });

  it.each([
    ['return a === false;', '=== false'],
    ['return (a && !b) === false;', '=== false'],
    ['const same = a === b; return [!same, same];', '==='],
    ['return (a === b) ? false : !go();', '==='],
    ['return !(a < b);', '<'],
    ['return Boolean(...a);', 'Boolean'],
    ['const Boolean = parse; if (Boolean(a)) go();', 'parse'],
    ['return a > 0 ? b : false;', 'false'],
    ['switch (a) { case 1: go(); case 2: stop(); }', 'switch'],
    ['switch (a) { case 1: if (b) break; go(); break; }', 'switch'],
    ['switch (a) { default: stop(); break; case 1: go(); }', 'switch'],
  ])('keeps %s', (written, kept) => {
    expect(body(written)).toContain(kept);
  });
});
