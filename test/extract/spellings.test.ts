import { describe, expect, it } from 'vitest';
import { read } from './reading.ts';

const body = (text: string): string => read(`async function f() { ${text} }`).body('f');
const functions = (text: string): number => read(`async function f() { ${text} }`).facts.functions.length - 2;

describe('normalisation of equivalent syntax', () => {
  it.each([
    ['return load().then((row) => save(row));', 'const row = await load(); return save(row);'],
    ['return load().then(function (row) { var id = row.id; save(id); });', 'const row = await load(); save(row.id);'],
    ['const id = await load().then(parse).then((row) => row.id); see(id);', 'const row = await load().then(parse); see(row.id);'],
    ['return load().then((row) => find(row).then((one) => one.id));', 'const one = await find(await load()); return one.id;'],
    ['if (a) return load().then(() => { tell(); }); rest();', 'if (a) { await load(); tell(); return; } rest();'],
    ['await send().catch((error) => { log(error); }); rest();', 'try { await send(); } catch (error) { log(error); } rest();'],
    [
      'return load().then((row) => save(row)).catch(() => []).finally(() => { end(); });',
      'try { return await save(await load()); } catch { return []; } finally { end(); }',
    ],
    ['await send().catch((error) => Promise.reject(error)); rest();', 'try { await send(); } catch (error) { throw error; } rest();'],
    ['return withSpan("f", async () => { if (a) return 1; await send(); });', 'if (a) return 1; await send();'],
    ['await tracer.trace("f", async () => { if (a) return; await send(); });', 'if (a) return; await send();'],
    ['const row = await inSpan("f", () => load()); see(row);', 'const row = await load(); see(row);'],
    ['try { return await withSpan("f", () => load()); } catch { return 0; }', 'try { return await load(); } catch { return 0; }'],
    ['if (left > 0) { send(); } else { throw spent; } rest();', 'if (left <= 0) throw spent; send(); rest();'],
    ['if (ok) return 1; else throw failed;', 'if (!ok) throw failed; return 1;'],
    ['let n = 0; while (true) { if (n >= 3) break; n++; } see(n);', 'let n = 0; while (n < 3) { n++; } see(n);'],
    ['for (;;) { if (!more) { break; } send(); }', 'while (more) { send(); }'],
  ])('%s has the same facts as its plain form', (written, plain) => {
    expect(body(written)).toBe(body(plain));
  });

  it.each([
    ['nobody waits', 'load().then((row) => save(row));'],
    ['the try has been left when it fails', 'try { return load().then((row) => save(row)); } catch {}'],
    ['it returns early into the function', 'await load().then((row) => { if (!row) return; save(row); }); rest();'],
    ['what it gives instead is kept', 'const row = await load().catch(() => null);'],
    ['there may be no promise', 'await pending?.then(() => save());'],
    ['the helper does more than look on', 'return withSpanAndRetry("f", () => load());'],
    ['it is handed something else than a span', 'return withSpan("f", (request) => load(request));'],
  ])('a callback stays a function where %s', (_, written) => {
    expect(functions(written)).toBe(1);
  });

  it('does not inline the callback of a wrapper that may run it later', () => {
    expect(read('const make = () => traced("f", async () => load());').facts.functions).toHaveLength(3);
  });

  it('follows a variable written in an awaited then callback', () => {
    expect(read('async function f() { let n = 0; await load().then(() => { n = 1; }); see(n); }').seen).toEqual(['1']);
  });

  it('takes an arrow in a field for a method, unless the class replaces it', () => {
    const [own] = read('class A { load = () => 1; onEnd = () => {}; listen(to) { this.onEnd = to; } }').facts.classes;
    expect([own?.methods, own?.fields].map((members) => members?.map(({ name }) => name))).toEqual([['load', 'listen'], ['onEnd']]);
  });
});
