/** What a module goes through. A trial only observes: `judge.ts` compares it with the control. */
import { setTimeout as sleep } from 'node:timers/promises';
import { exportsOf, type Form, type TrialName } from './form.ts';
import { ID_PREFIX, newId } from './origin.ts';
import type { Proxy } from './proxy.ts';
import { committedRows, mongoIncrements } from './stores.ts';

export interface Module {
  readonly read: (id: string) => Promise<unknown>;
  readonly write: (id: string) => Promise<unknown>;
  readonly work: (id: string, timeoutMs: number) => Promise<unknown>;
  readonly query: (sql: string) => Promise<unknown>;
  readonly transact: (id: string, statement: string) => Promise<unknown>;
}

export interface Outcome {
  /** `wrong`: it resolved without its id. `unready`: the module failed before the fault. */
  readonly end: 'ok' | 'wrong' | 'error' | 'hangs' | 'unready';
  readonly detail?: string;
  /** How long it took, in timeouts. It is recorded, and decides nothing. */
  readonly took?: number;
  readonly writes?: number;
  /** Connections opened after the first call. */
  readonly connections?: number;
  /** Calls that failed or hung before this one. */
  readonly lost?: number;
  readonly isHalfCommitted?: boolean;
}

export interface Subject {
  readonly form: Form;
  readonly module: Module;
  readonly proxy: Proxy;
  readonly serverPort: number;
  readonly timeoutMs: number;
  readonly isControl: boolean;
}

/** In timeouts. */
const PATIENCE = { usual: 6, withRetries: 15, laterCall: 2 };
const LATER_CALLS = 8;
const STEADY_CALLS = 16;
const MOST_HANGS = 3;
/** More callers than a pool holds. */
const CROWD = 12;
/** Enough calls of a fifth of the timeout to keep a pool of ten busy for two timeouts. */
const POOL_BURST = 100;

const BY_EXPORT: Readonly<Record<string, readonly TrialName[]>> = {
  read: ['silent', 'stall', 'trickle', 'crowd', 'pause', 'reset', 'coldStart', 'down', 'deadLink', 'idle', 'burst'],
  write: ['write'],
  work: ['work'],
  query: ['connections', 'refused', 'session'],
  transact: ['slowTransaction', 'stalledTransaction'],
};

export function trialsOf(form: Form): readonly TrialName[] {
  if (form.trials !== undefined) return form.trials;
  // A module that connects as it loads cannot load while its server is silent.
  const awaitsAtLoad = /^(?:const \w+ = )?await /m.test(form.source);
  return exportsOf(form)
    .flatMap((name) => BY_EXPORT[name] ?? [])
    .filter((trial) => trial !== 'coldStart' || !awaitsAtLoad)
    .filter((trial) => trial !== 'down' || form.server === 'redis')
    .filter((trial) => form.isSpelling === undefined || (trial !== 'crowd' && trial !== 'trickle'));
}

async function watch({ timeoutMs }: Subject, call: Module['read'], patience = PATIENCE.usual, id = newId()): Promise<Outcome> {
  const started = performance.now();
  const ended = call(id).then(
    (value): Outcome => {
      const text = JSON.stringify(value ?? null);
      return text.includes(id) ? { end: 'ok' } : { end: 'wrong', detail: text.slice(0, 80) };
    },
    (error: unknown): Outcome => ({ end: 'error', detail: String(error).slice(0, 160) }),
  );
  const outcome = await Promise.race([ended, sleep<Outcome>(patience * timeoutMs, { end: 'hangs' })]);
  return { ...outcome, took: Math.round((10 * (performance.now() - started)) / timeoutMs) / 10 };
}

/** Reads, one call after another, until one resolves. */
export async function laterCalls(subject: Subject): Promise<Outcome> {
  for (let lost = 0, hangs = 0; ; lost += 1) {
    const outcome = await watch(subject, subject.module.read, PATIENCE.laterCall);
    if (outcome.end === 'hangs') hangs += 1;
    if (outcome.end === 'ok' || outcome.end === 'wrong' || hangs === MOST_HANGS || lost + 1 === LATER_CALLS) return { ...outcome, lost };
    await sleep(subject.timeoutMs / 4);
  }
}

/** The worst outcome of reads that start together. */
async function together(subject: Subject, callers: number, patience?: number): Promise<Outcome> {
  const outcomes = await Promise.all(Array.from({ length: callers }, () => watch(subject, subject.module.read, patience)));
  const rank = ({ end }: Outcome): number => ['ok', 'error', 'hangs', 'wrong'].indexOf(end);
  return outcomes.reduce((worst, next) => (rank(next) >= rank(worst) ? next : worst));
}

/** Reads four times in each of four timeouts, too often for a pool to close an idle connection. It stops at a failure. */
async function steadyCalls(subject: Subject): Promise<Outcome> {
  for (let call = 0; call < STEADY_CALLS; call += 1) {
    await sleep(subject.timeoutMs / 4);
    const outcome = await watch(subject, subject.module.read);
    if (outcome.end !== 'ok') return outcome;
  }
  return { end: 'ok' };
}

/** Makes each read slow, in the server if the module allows it: a client that pipelines waits only once for a delay in the proxy. */
function withSlowReads(subject: Subject, ms: number): Subject {
  const { form, module, proxy } = subject;
  if (exportsOf(form).includes('query'))
    return { ...subject, module: { ...module, read: (id) => module.query(`SELECT '${id}' AS id, price(${ms})`) } };
  proxy.become({ kind: 'slow', mark: ID_PREFIX, ms });
  return subject;
}

function partialReply(subject: Subject, kind: 'stall' | 'trickle'): Promise<Outcome> {
  const mark = newId();
  subject.proxy.become({ kind, mark, ms: subject.timeoutMs / 2 });
  return watch(subject, subject.module.read, PATIENCE.usual, mark);
}

async function outage(subject: Subject): Promise<Outcome> {
  subject.proxy.become({ kind: 'silent' });
  void watch(subject, subject.module.read);
  await sleep(3 * subject.timeoutMs);
  subject.proxy.become({ kind: 'healthy' });
  await sleep(subject.timeoutMs / 2);
  return laterCalls(subject);
}

/** A transaction inserts a row before and after this statement. The next one on the pool must not commit only the first. */
async function failedTransaction(subject: Subject, statement: string): Promise<Outcome> {
  const { module, serverPort, timeoutMs } = subject;
  const id = newId();
  await Promise.all([watch(subject, () => module.transact(id, statement)), sleep(3.5 * timeoutMs)]);
  const next = await laterCalls({ ...subject, module: { ...module, read: (other) => module.transact(other, 'SELECT 1') } });
  return { ...next, isHalfCommitted: (await committedRows(serverPort, id)) === 1 };
}

export const trials: Readonly<Record<TrialName, (subject: Subject) => Promise<Outcome>>> = {
  async silent(subject) {
    const { proxy, module, timeoutMs, isControl } = subject;
    proxy.become({ kind: 'silent' });
    // On a shared connection, other calls can keep an idle timer from firing.
    const traffic = subject.form.server === 'redis' ? setInterval(() => void watch(subject, module.read), timeoutMs / 4) : undefined;
    const outcome = await watch(subject, module.read, isControl ? PATIENCE.usual : PATIENCE.withRetries);
    clearInterval(traffic);
    return outcome;
  },
  stall: (subject) => partialReply(subject, 'stall'),
  trickle: (subject) => partialReply(subject, 'trickle'),
  async crowd(subject) {
    await together(subject, CROWD);
    subject.proxy.become({ kind: 'silent' });
    return together(subject, CROWD);
  },
  async write(subject) {
    const { form, proxy, module, serverPort, timeoutMs } = subject;
    const mark = newId();
    proxy.become({ kind: 'slow', mark, ms: 2.5 * timeoutMs });
    const outcome = await watch(subject, module.write, PATIENCE.usual, mark);
    await sleep(2 * timeoutMs);
    return { ...outcome, writes: form.server === 'mongodb' ? await mongoIncrements(serverPort, mark) : proxy.arrivals() };
  },
  pause: outage,
  coldStart: outage,
  async reset(subject) {
    subject.proxy.become({ kind: 'silent' });
    subject.proxy.reset();
    await sleep(subject.timeoutMs / 5);
    return outage(subject);
  },
  async down(subject) {
    const { proxy, module, timeoutMs } = subject;
    proxy.become({ kind: 'refusing' });
    proxy.reset();
    await sleep(timeoutMs / 5);
    const during = await watch(subject, module.read, 3);
    proxy.become({ kind: 'healthy' });
    if (during.end === 'hangs') return during;
    await sleep(timeoutMs / 2);
    return laterCalls(subject);
  },
  async restart(subject) {
    const { proxy, module, timeoutMs } = subject;
    // A command that is still on its way fails with the connection, whatever the timeout.
    await sleep(timeoutMs / 2);
    proxy.close();
    await sleep(timeoutMs / 5);
    await Promise.all([watch(subject, module.read, 2), sleep(2 * timeoutMs)]);
    proxy.reopen();
    await sleep(timeoutMs / 2);
    return laterCalls(subject);
  },
  deadLink(subject) {
    subject.proxy.killLinks();
    return laterCalls(subject);
  },
  async idle(subject) {
    await sleep(3 * subject.timeoutMs);
    return watch(subject, subject.module.read);
  },
  async burst(subject) {
    const { form, timeoutMs } = subject;
    // By then the other trials only wait, so the process is not busy.
    await sleep(2 * timeoutMs);
    const slowed = withSlowReads(subject, timeoutMs / 5);
    const isPooled = (form.server === 'postgres' || form.server === 'mysql') && form.hasOneConnection === undefined;
    const burst = (): Promise<Outcome> => together(slowed, isPooled ? POOL_BURST : CROWD, PATIENCE.withRetries);
    const first = await burst();
    // A timeout that cuts a burst does so each time, and a busy machine seldom twice.
    return first.end === 'error' ? burst() : first;
  },
  work: (subject) => watch(subject, (id) => subject.module.work(id, subject.timeoutMs), PATIENCE.withRetries),
  async connections(subject) {
    const before = subject.proxy.connections();
    const outcome = await steadyCalls(subject);
    return { ...outcome, connections: subject.proxy.connections() - before };
  },
  refused(subject) {
    subject.proxy.become({ kind: 'refusing' });
    return steadyCalls(subject);
  },
  session(subject) {
    const setAndReadBack = async (id: string): Promise<unknown> => {
      await subject.module.query(`SET lab.mark = '${id}'`);
      await steadyCalls(subject);
      return subject.module.query('SHOW lab.mark');
    };
    return watch(subject, setAndReadBack, PATIENCE.withRetries);
  },
  slowTransaction: (subject) => failedTransaction(subject, `SELECT price(${3 * subject.timeoutMs})`),
  stalledTransaction(subject) {
    const mark = newId();
    subject.proxy.become({ kind: 'slow', mark, ms: 3 * subject.timeoutMs });
    return failedTransaction(subject, `SELECT '${mark}'`);
  },
  limit(subject) {
    subject.proxy.become({ kind: 'silent' });
    return watch(subject, subject.module.read, ((subject.form.limitSeconds ?? 0) * 1000) / subject.timeoutMs);
  },
};
