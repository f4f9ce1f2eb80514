import { describe, expect, it } from 'vitest';
import { helpersOf } from '../../../src/recognisers/retries/helpers/helper.ts';
import { programOf } from '../../support/program.ts';
import { retryIn } from './support.ts';

const retry = `
  import { setTimeout as sleep } from 'node:timers/promises';
  export async function retry<T>(label: string, task: () => Promise<T>, attempts = 3, factor = 2): Promise<T> {
    for (let n = 1; ; n++) {
      try { return await task(); } catch (e) { if (n >= attempts) throw e; await sleep(100 * factor ** n); }
    }
  }`;

const functionNamed = (text: string, name: string) => {
  const program = programOf({ 'a.ts': text });
  const unit = program.unit('a.ts');
  const fn = unit?.facts.functions.find((one) => one.name === name);
  if (unit === undefined || fn === undefined) throw new Error(`no ${name}`);
  const helpers = helpersOf(program, { is: 'function', unit, function: fn.id });
  return [...new Set(helpers.map(({ index }) => index))].sort((a, b) => a - b);
};

describe('the callback parameter of a project function', () => {
  it.each([
    ['is retried when a loop repeats it', retry, 'retry', [1]],
    [
      'is retried when the function recurses on failure',
      `export const retry = (task: () => Promise<void>, left = 3): Promise<void> => task().catch((e) => (left > 0 ? retry(task, left - 1) : Promise.reject(e)));`,
      'retry',
      [0],
    ],
    [
      'is retried when p-retry calls it',
      `import pRetry from 'p-retry';\nexport const safely = (name: string, task: () => Promise<void>) => pRetry(() => task(), { retries: 2 });`,
      'safely',
      [1],
    ],
    [
      'is retried when passed to another retry helper',
      `${retry}\nexport const safely = (task: () => Promise<void>) => retry('x', task);`,
      'safely',
      [0],
    ],
    [
      'is not retried when called once',
      `export const once = async (task: () => Promise<void>) => { try { await task(); } catch { return; } };`,
      'once',
      [],
    ],
  ])('%s', (_name, text, name, parameters) => {
    expect(functionNamed(text, name)).toEqual(parameters);
  });
});

describe('a call of a retry helper defined in the project', () => {
  const others = { 'retry.ts': retry };
  const caller = (given: string) =>
    `import { retry } from './retry';\nexport const save = (body: string) => retry('save', () => fetch('https://a.dev', { method: 'POST', body: JSON.stringify({ body }) })${given});`;

  it('is a retry of the calls in its callback, with the defaults of the helper', () => {
    expect(retryIn(caller(''), others)).toMatchObject({
      form: 'helper',
      attempts: { count: 3 },
      delay: { kind: 'growing' },
      runs: [{ callee: 'fetch', effect: 'write', key: 'none' }],
      runsKnown: true,
    });
  });

  it('has unknown jitter if the helper itself lacks jitter', () => {
    expect(retryIn(caller(''), others).jitter.kind).toBe('unknown');
  });

  it('takes attempts and delay from its arguments', () => {
    expect(retryIn(caller(', Infinity, 1'), others)).toMatchObject({ attempts: { kind: 'endless' }, delay: { kind: 'constant' } });
  });
});

describe('a function that only its own file calls', () => {
  const text = (given: string, more = '') => `
    ${more}async function ask(url: string, retries: number) {
      let n = 0;
      while (n <= retries) { n++; try { return await fetch(url); } catch (e) { console.warn(e); } }
      throw new Error(url);
    }
    export const rates = (options?: { retries?: number }) => ask('https://a.dev', ${given});`;

  it('takes its attempt count from the arguments of its callers, unless it is exported', () => {
    expect(retryIn(text('options?.retries ?? 1'))).toMatchObject({ form: 'loop', attempts: { count: 2 } });
    expect(retryIn(text('options?.retries ?? 1', 'export ')).attempts).toEqual({ kind: 'finite', by: 'count' });
  });
});
