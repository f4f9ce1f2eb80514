import { eventually } from '../eventually.ts';
import type { Scenario } from '../scenario.ts';

/** Twice the deadline of the examples. */
const OBSERVATION_MS = 10_000;

export const etcdStreamDeadline: Scenario = {
  server: 'etcd',
  rule: 'no-ineffective-timeout',
  observed: { label: 'Result' },
  correct: 'no interruption',
  run: async ({ start, record, note }) => {
    const [member, reader] = await Promise.all([start(), start()]);
    const interrupted = async (): Promise<string[]> => (await member.call('interruptedStreams')) as string[];
    await member.call('join', 'a');
    record('A joins, and B reads its status', String(await reader.call('statusOf', 'a')));

    const readInSilence = async (): Promise<void> => {
      reader.link.silence();
      const started = performance.now();
      record("B's link goes silent, and B reads again", (await reader.attempt('statusOf', 'a')) ? 'an answer' : 'an error');
      note(`the read ended after ${Math.round(performance.now() - started)} ms`);
    };
    await Promise.all([readInSilence(), eventually(OBSERVATION_MS, async () => (await interrupted()).length === 2)]);
    const streams = (await interrupted()).sort().join(' and ');
    record('A keeps its lease and its watch on a healthy link', streams === '' ? 'no interruption' : `${streams} interrupted`);
  },
};
