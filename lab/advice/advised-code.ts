/** Turns the text that users read into code that runs. */
import { compileFunction } from 'node:vm';
import type { Options } from './case.ts';

/** Where the code ends in a text without backticks, as stored results and rejected advice are. */
const EXPLANATION = / \(seconds\)| in the | in new | for PostgreSQL| before the |, once/;
const RACE = /Promise\.race`? with a timer of (\d+) ms/;

/** The part of a text of advice that the lab runs. Two texts with the same code have the same results. */
export function advisedCode(fix: string): string {
  const ms = RACE.exec(fix)?.[1];
  if (ms !== undefined) return `Promise.race with a timer of ${ms} ms`;
  return /`([^`]+)`/.exec(fix)?.[1] ?? fix.split(EXPLANATION)[0] ?? '';
}

/** Evaluates the code of a text of advice. `a: 1, b: 2` gives an object, and `a=1&b=2` its `query`. */
export function evaluateAdvice(fix: string, scope: object = {}): Options {
  if (RACE.test(fix)) return {};
  const code = advisedCode(fix);
  if (/^\w+=/.test(code)) return { query: new URLSearchParams(code) };
  const expression = /^\w+: /.test(code) ? `{ ${code} }` : code;
  return (compileFunction(`return (${expression});`, [], { contextExtensions: [scope] }) as () => Options)();
}

/** Races the call with a timer, where that is the advice. */
export async function raceIfAdvised(fix: string, call: PromiseLike<unknown>): Promise<unknown> {
  const ms = RACE.exec(fix)?.[1];
  if (ms === undefined) return call;
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error('the timer won the race')), Number(ms));
  });
  return Promise.race([call, timeout]).finally(() => clearTimeout(timer));
}
