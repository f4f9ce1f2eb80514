import { describe, expect, it } from 'vitest';
import { attempt, loading, retriesIn, retryIn } from './support.ts';

/** A loop that waits so after the failure of turn n, counted from 0. */
const waiting = (wait: string, before = ''): string =>
  loading(`${before} for (let n = 0; n < 5; n++) { try { ${attempt} } catch (error) { ${wait} } }`);

describe('the delay between two attempts', () => {
  it.each([
    ['no wait', '', { kind: 'none' }],
    ['zero', 'await sleep(0);', { kind: 'none' }],
    ['a constant', 'await sleep(500);', { kind: 'constant', ms: 500 }],
    ['a wait on one of two paths', 'if (error.busy) await sleep(500);', { kind: 'none', partly: true }],
    ['a setting', 'await sleep(options.delay);', { kind: 'constant' }],
    ['a multiple of the attempt number', 'await sleep(100 * (n + 1));', { kind: 'growing', shape: 'linear' }],
    ['a power', 'await sleep(100 * 2 ** n);', { kind: 'growing', shape: 'exponential' }],
    ['Math.pow', 'await sleep(100 * Math.pow(2, n));', { kind: 'growing', shape: 'exponential' }],
    ['a shift', 'await sleep(100 << n);', { kind: 'growing', shape: 'exponential' }],
    ['a cap', 'await sleep(Math.min(100 * 2 ** n, 5000));', { kind: 'growing', shape: 'exponential', capMs: 5000 }],
    ['a cap below the first step', 'await sleep(Math.min(1000 * 2 ** n, 500));', { kind: 'constant', ms: 500 }],
    ['a base of one', 'await sleep(100 * 1 ** n);', { kind: 'constant', ms: 100 }],
    ['a table', 'await sleep([100, 500, 2000][n]);', { kind: 'growing', shape: 'other' }],
    ['a table of equal values', 'await sleep([100, 100][n]);', { kind: 'constant', ms: 100 }],
    ['a timer in a promise', 'await new Promise((resolve) => setTimeout(resolve, 100 * (n + 1)));', { kind: 'growing', shape: 'linear' }],
    ['a special case for the first attempt', 'await sleep(n === 0 ? 50 : n * 1000);', { kind: 'growing', shape: 'linear' }],
    [
      'a cap set by an if statement',
      'let ms = 100 * 2 ** n; if (ms > 5000) ms = 5000; await sleep(ms);',
      { kind: 'growing', shape: 'exponential' },
    ],
    [
      'a sleep promise passed to another function',
      'await options.unlessStopped(sleep(100 * 2 ** n));',
      { kind: 'growing', shape: 'exponential' },
    ],
    ['a Retry-After header', 'await sleep(Number(error.response.headers["retry-after"]) * 1000);', { kind: 'server-directed' }],
    [
      'retryAfter with an exponential fallback',
      'await sleep(error.retryAfter ?? 100 * 2 ** n);',
      { kind: 'growing', shape: 'exponential' },
    ],
  ])('is classified for %s', (_name, wait, delay) => {
    expect(retryIn(waiting(wait)).delay).toEqual(delay);
  });

  it('is 10 seconds when a wrapper passes 10 to an unresolved delay function', () => {
    expect(retryIn(waiting('await rest(10);', 'const rest = (time) => options.delay(time);')).delay).toEqual({
      kind: 'constant',
      ms: 10_000,
    });
  });

  it('grows when it is read before each attempt from a table that starts with 0', () => {
    const before = 'const delays = [0, 3000, 6000]; ';
    const text = loading(
      `${before} for (let n = 0; n < delays.length; n++) { if (delays[n] > 0) { await new Promise((done) => setTimeout(done, delays[n])); } try { ${attempt} } catch (error) { log.warn(error); } }`,
    );
    expect(retryIn(text).delay).toEqual({ kind: 'growing', shape: 'other' });
  });

  it('is exponential for a variable doubled in each iteration', () => {
    expect(retryIn(waiting('await sleep(delay); delay *= 2;', 'let delay = 100;')).delay).toEqual({
      kind: 'growing',
      shape: 'exponential',
    });
  });

  it('is exponential with jitter when helpers in another file compute it so', () => {
    const helpers = `
      export const pause = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));
      export function backoff(n: number) { if (n > 6) return 60_000; return 100 * 2 ** n + Math.floor(Math.random() * 100); }`;
    const text = waiting('await pause(backoff(n));').replace('import', "import { backoff, pause } from './helpers';\n import");
    expect(retryIn(text, { 'helpers.ts': helpers })).toMatchObject({
      delay: { kind: 'growing', shape: 'exponential' },
      jitter: { kind: 'yes' },
    });
  });

  it('grows when a backoff object doubles its field', () => {
    const text = `
      import { client } from './elsewhere';
      class Backoff { private current = 100; next() { const now = this.current; this.current = Math.min(now * 2, 9000); return now; } }
      const backoff = new Backoff();
      export async function load(id: string) {
        for (let n = 0; n < 5; n++) { try { return await client.load(id); } catch { await new Promise((done) => setTimeout(done, backoff.next())); } }
      }`;
    expect(retryIn(text).delay.kind).toBe('growing');
  });

  it('is exponential when the default of an option selects that', () => {
    const text = waiting('await sleep(settings.exponential ? 100 * 2 ** n : 100);', 'const settings = { exponential: true, ...options };');
    expect(retryIn(text).delay).toMatchObject({ kind: 'growing', shape: 'exponential' });
  });

  it('grows when the backoff is skipped before the first attempt', () => {
    const text = loading(
      `for (let n = 0; n < 5; n++) { if (n > 0) await sleep(100 * 2 ** n); try { ${attempt} } catch { log.warn('again'); } }`,
    );
    expect(retryIn(text).delay.kind).toBe('growing');
  });

  it('grows when the backoff is skipped after the last attempt', () => {
    expect(retryIn(waiting('if (n < 4) await sleep(100 * 2 ** n);')).delay.kind).toBe('growing');
  });

  it('is constant for a configured wait that is skipped when zero', () => {
    expect(retryIn(waiting('if (options.delay > 0) await sleep(options.delay);')).delay.kind).toBe('constant');
  });

  it('is constant without jitter if one branch waits for a fixed time', () => {
    const { delay, jitter } = retryIn(
      waiting('if (error.status === 429) { await sleep(1000); continue; } await sleep(Math.random() * 100 * 2 ** n);'),
    );
    expect(delay).toMatchObject({ kind: 'constant', ms: 1000, branch: { start: { line: 5 } } });
    expect(jitter).toMatchObject({ kind: 'no', at: { start: { line: 5 } } });
  });

  it.each([
    ['an unresolved delay function', 'await sleep(options.delayOf(n));'],
    ['a hook that may wait', 'await options.onFailure(error);'],
    ['a property of the error', 'await sleep(error.pause);'],
  ])('is unknown for %s', (_name, wait) => {
    expect(retryIn(waiting(wait)).delay.kind).toBe('unknown');
  });
});

describe('randomness in the delay', () => {
  it.each([
    ['is absent from plain exponential backoff', 'await sleep(100 * 2 ** n);', 'no'],
    ['is present with a random addend', 'await sleep(100 * 2 ** n + Math.random() * 50);', 'yes'],
    ['is present with a random factor', 'await sleep(Math.random() * 100 * 2 ** n);', 'yes'],
    ['is absent if the random number is only logged', 'log.warn(Math.random()); await sleep(100 * 2 ** n);', 'no'],
    ['is unknown if it depends on an option', 'await sleep((options.spread ? Math.random() : 1) * 100 * 2 ** n);', 'unknown'],
    ['is unknown for an unresolved delay function', 'await sleep(options.delayOf(n));', 'unknown'],
  ])('%s', (_name, wait, kind) => {
    expect(retryIn(waiting(wait)).jitter.kind).toBe(kind);
  });
});

describe('a configurable delay', () => {
  const helper = (more: string) => `
    const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
    const next = (n: number, spread: boolean) => (spread ? Math.random() : 1) * 100 * 2 ** n;
    async function again(work: () => Promise<unknown>, { times, spread = false }: { times: number; spread?: boolean }) {
      for (let n = 0; n < times; n++) { try { return await work(); } catch { await pause(next(n, spread)); } }
    }
    export const load = () => again(() => fetch('https://a.dev'), { times: 5${more} });`;
  const loopOf = (text: string) => retriesIn(text).find(({ form }) => form === 'loop');

  it('has unknown jitter if a caller enables it, and none otherwise', () => {
    expect(loopOf(helper(', spread: true'))?.jitter.kind).toBe('unknown');
    expect(loopOf(helper(''))?.jitter.kind).toBe('no');
  });

  it('is unknown if an option selects the strategy, and constant if a literal selects a fixed one', () => {
    const text = `
      const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
      function next(kind: string, n: number) { if (kind === 'doubling') return 100 * 2 ** n; if (kind === 'drawn') return Math.random() * 100 * 2 ** n; return 100; }
      export async function load(options: { kind?: string }) {
        const kind = options.kind ?? 'plain';
        for (let n = 0; n < 5; n++) { try { return await fetch('https://a.dev'); } catch { await pause(next(kind, n)); } }
      }`;
    expect(retryIn(text)).toMatchObject({ delay: { kind: 'unknown' }, jitter: { kind: 'unknown' } });
    expect(retryIn(text.replace("options.kind ?? 'plain'", "'plain'"))).toMatchObject({
      delay: { kind: 'constant' },
      jitter: { kind: 'no' },
    });
  });

  it('is unknown if an environment variable sets the backoff type', () => {
    const text = `import { Queue } from 'bullmq';
      export const mails = new Queue('mails', { connection: {}, defaultJobOptions: { attempts: 5, backoff: { type: process.env.SHAPE || 'fixed', delay: 1000 } } });`;
    expect(retryIn(text)).toMatchObject({ delay: { kind: 'unknown' }, jitter: { kind: 'unknown' } });
  });
});

describe('a backoff class with literal options', () => {
  const strategy = (options: string) =>
    retryIn(`
    class Doubling {
      private readonly jitter: number;
      constructor(private readonly options: { first: number; jitter?: number }) { this.jitter = options.jitter ?? 0; }
      wait(attempt: number) {
        const plain = this.options.first * 2 ** attempt;
        if (this.jitter > 0) { return plain * (1 + this.jitter * Math.random()); }
        return plain;
      }
    }
    const waits = new Doubling(${options});
    const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
    export async function load() {
      for (let n = 0; n < 5; n++) { try { return await fetch('https://a.dev'); } catch { await sleep(waits.wait(n)); } }
    }`).jitter.kind;

  it.each([
    ['{ first: 100, jitter: 0.2 }', 'yes'],
    ['{ first: 100 }', 'no'],
  ])('has jitter only if the options set it: %s', (options, jitter) => {
    expect(strategy(options)).toBe(jitter);
  });
});

describe('an unresolved delay function', () => {
  const elsewhere = (time: string): string => `import { delay } from './time'; ${waiting(`await delay(${time});`)}`;

  it('takes 1 as seconds and 250 as milliseconds', () => {
    expect(retryIn(elsewhere('1')).delay).toEqual({ kind: 'constant', ms: 1000 });
    expect(retryIn(elsewhere('250')).delay).toEqual({ kind: 'constant', ms: 250 });
  });
});
