import { describe, expect, test } from 'vitest';
import { sitesOf } from '../../../../src/recognisers/index.ts';
import { programOf } from '../../../support/program.ts';

/** A summary of each propagation site in the file. */
function handOffs(text: string): readonly string[] {
  return sitesOf(programOf({ 'a.ts': `import axios from 'axios';\n${text}` }), 'a.ts').handOffs.map(
    ({ given, passed }) => `${given} ${passed.kind}`,
  );
}

describe('received deadlines', () => {
  test.each<[string, string, string[]]>([
    ['include a parameter typed as AbortSignal', `export const f = (stop: AbortSignal) => axios.get('x');`, ['stop no']],
    ['include an untyped parameter named signal', `export const f = (signal) => axios.get('x');`, ['signal no']],
    ['exclude a string parameter named signal', `export const f = (signal: string) => axios.get('x');`, []],
    ['exclude a parameter with a leading underscore', `export const f = (_signal: AbortSignal) => axios.get('x');`, []],
    [
      'include a signal property of an inline type',
      `export const f = (options: { signal?: AbortSignal }) => axios.get('x');`,
      ['options.signal no'],
    ],
    [
      'count as passed on if the whole options object is passed',
      `export const f = (options: { signal?: AbortSignal }) => axios.get('x', options);`,
      ['options.signal yes'],
    ],
    [
      'do not count as passed on if only another property is passed',
      `export const f = (options: { id: string; signal?: AbortSignal }) => axios.get(options.id);`,
      ['options.signal no'],
    ],
    ['include a number parameter named timeout', `export const f = (timeout: number) => axios.get('x');`, ['timeout no']],
    ['exclude the timeout property of a job', `export const f = (job: { id: string; timeout: number }) => axios.get(job.id);`, []],
    [
      'give one site for two signals and one call',
      `export const f = (signal: AbortSignal, stop: AbortSignal) => axios.get('x');`,
      ['signal no'],
    ],
  ])('%s', (_, text, expected) => {
    expect(handOffs(text)).toEqual(expected);
  });
});

describe('passing a deadline on', () => {
  test.each<[string, string, string[]]>([
    [
      'a signal in a local options object is passed on',
      `export const f = (signal: AbortSignal) => { const o = { signal }; return axios.get('x', o); };`,
      ['signal yes'],
    ],
    [
      'a signal assigned to the options later is passed on',
      `export const f = (signal: AbortSignal) => { const o = { headers: {} }; o.signal = signal; return axios.get('x', o); };`,
      ['signal yes'],
    ],
    [
      'a timeout converted to a signal is passed on',
      `export const f = (timeout: number) => axios.get('x', { signal: AbortSignal.timeout(timeout * 2) });`,
      ['timeout yes'],
    ],
    [
      'a signal that is only checked for aborted is not passed on',
      `export const f = async (signal: AbortSignal) => { if (signal.aborted) return; await axios.get('x'); };`,
      ['signal no'],
    ],
    [
      'a signal with an abort listener gives unknown',
      `export const f = async (signal: AbortSignal) => { signal.addEventListener('abort', stop); await axios.get('x'); };`,
      ['signal unknown'],
    ],
    [
      'a signal given only to sleep is not passed on',
      `import { setTimeout as sleep } from 'node:timers/promises'; export const f = async (signal: AbortSignal) => { await sleep(5, undefined, { signal }); await axios.get('x'); };`,
      ['signal no'],
    ],
    ['an unawaited call gives no site', `export const f = (signal: AbortSignal) => { void axios.get('x'); };`, []],
    [
      'an unused timeout gives unknown if the client has its own',
      `const c = axios.create({ timeout: 5 }); export const f = (timeout: number) => c.get('x');`,
      ['timeout unknown'],
    ],
    [
      'a signal given only to the first of three calls is not passed on',
      `export const f = async (signal: AbortSignal) => { await axios.get('x', { signal }); await axios.get('y'); await axios.get('z'); };`,
      ['signal no'],
    ],
  ])('%s', (_, text, expected) => {
    expect(handOffs(text)).toEqual(expected);
  });
});
