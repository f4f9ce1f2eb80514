/** One form of a case under one fault: a healthy call, the faulted call, and a later call. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../harness/until.ts';
import { watch, type Watched } from '../harness/watchdog.ts';
import { stalling } from '../servers/stalling.ts';
import type { Fault, Form } from './case.ts';
import { FAULT_MS, SLOW_ANSWER_MS, startService } from './service.ts';

/** Printed before the fault, so that an earlier crash is not blamed on it. */
export const INJECTED = 'fault injected';
const PATIENCE_MS = 12_000;
/** Time for a client to notice a dropped connection, or for background work to finish. */
const SETTLE_MS = 1500;

export interface Survived {
  /** `succeeded`: the call resolved and its work was done. `resolved`: it only resolved. */
  readonly call: Watched['outcome'] | 'succeeded';
  readonly laterCall: Survived['call'];
  /** Distinct pieces of the faulted call's work that the service did. */
  readonly done: number;
  readonly repeated: number;
  readonly refused: number;
}

export type Observation = Survived | 'process ended';

/** Throws if the code does not work without the fault. `port` is that of the case's server. */
export async function runTrial(form: Form, fault: Fault, port: number | undefined): Promise<Survived> {
  const service = await startService();
  const proxy = port === undefined ? undefined : await stalling(port);
  const rowsOf = (id: string): readonly string[] => (fault === 'severalRows' && id === 'faulted' ? [id, `${id}-1`, `${id}-2`] : [id]);
  const operation = await form({ url: service.url, port: proxy?.port ?? 0, name: `t${randomUUID().replaceAll('-', '')}`, rowsOf });
  await operation('healthy');
  await until('the healthy call is done', () => service.done.includes('healthy'));
  await sleep(SETTLE_MS);

  console.log(INJECTED);
  service.inject(fault);
  if (fault === 'droppedConnection') {
    proxy?.drop();
    await sleep(SETTLE_MS);
  }
  const faultMs = fault === 'slowAnswer' ? SLOW_ANSWER_MS : FAULT_MS;
  const [call] = await Promise.all([watch(() => operation('faulted'), PATIENCE_MS), sleep(faultMs + SETTLE_MS)]);
  const later = await watch(() => operation('later'), PATIENCE_MS);
  await sleep(SETTLE_MS);

  const resultOf = (id: string, { outcome }: Watched): Survived['call'] =>
    outcome === 'resolved' && service.done.includes(id) ? 'succeeded' : outcome;
  const work = service.done.filter((id) => id.startsWith('faulted'));
  const done = new Set(work).size;
  return {
    call: resultOf('faulted', call),
    laterCall: resultOf('later', later),
    done,
    repeated: work.length - done,
    refused: service.refused(),
  };
}
