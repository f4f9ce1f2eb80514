// Runs forms that share their packages. Each trial has its own copy of the module, and its own proxy.
import { AsyncLocalStorage } from 'node:async_hooks';
import { readFileSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Advice } from './advise.ts';
import { addressOf, UPGRADED, type Form, type TrialName } from './form.ts';
import { forms } from './forms/index.ts';
import type { Observed, Side } from './judge.ts';
import { startOrigin } from './origin.ts';
import { startProxy } from './proxy.ts';
import { laterCalls, trials, trialsOf, type Module, type Outcome, type Subject } from './trials.ts';

export interface Job {
  readonly name: string;
  readonly advice: Advice;
  readonly storePort: number | undefined;
}

type Common = Pick<Subject, 'form' | 'timeoutMs' | 'isControl'> & Pick<Job, 'storePort'>;

/** Longer advice is scaled to this. Below it, the AWS SDK takes another path. */
const LONGEST_MS = 6000;
/** Shorter advice is scaled to this, which a busy machine does not reach by accident. */
const SHORTEST_MS = 5000;
const CALM = { ms: 400, utilization: 0.5 };
const LOOPBACK = '127.0.0.1';

const [folder = ''] = process.argv.slice(2);
const crashLog = new AsyncLocalStorage<(error: unknown) => void>();
const unowned: string[] = [];
for (const event of ['uncaughtException', 'unhandledRejection']) {
  process.on(event, (error: unknown) => {
    const log = crashLog.getStore();
    if (log === undefined) unowned.push(String(error));
    else log(error);
  });
}
process.on('disconnect', () => process.exit(1));
stayOnLoopback();

try {
  const jobs = JSON.parse(readFileSync(path.join(folder, 'jobs.json'), 'utf8')) as readonly Job[];
  // Loading is the heavy part, so it ends before any trial starts.
  const loaded = await Promise.all(jobs.map(load));
  const running: Promise<Observed>[] = [];
  for (const run of loaded) {
    running.push(run());
    await untilCalm();
  }
  process.send?.('started');
  const observed = await Promise.all(running);
  if (unowned.length > 0) throw new Error(`thrown outside any trial: ${unowned.join('; ')}`);
  writeFileSync(path.join(folder, 'observed.json'), JSON.stringify(observed));
} catch (error) {
  console.error(error);
  process.exitCode = 1;
}
process.exit();

/** Waits until this process is mostly idle, so that a slower machine starts fewer forms at a time. */
async function untilCalm(): Promise<void> {
  for (;;) {
    const before = performance.eventLoopUtilization();
    await sleep(CALM.ms);
    if (performance.eventLoopUtilization(before).utilization < CALM.utilization) return;
  }
}

/** A form that forgets its endpoint must not leave the machine. */
function stayOnLoopback(): void {
  const connect = Reflect.get(Socket.prototype, 'connect') as (...args: unknown[]) => Socket;
  Socket.prototype.connect = function (this: Socket, ...args: unknown[]): Socket {
    const [first, second] = args.flat();
    const host = typeof first === 'object' && first !== null && 'host' in first ? first.host : second;
    if (host !== LOOPBACK) throw new Error(`not loopback: ${String(host)}`);
    return connect.apply(this, args);
  };
}

async function load({ name, advice, storePort }: Job): Promise<() => Promise<Observed>> {
  const form = forms[name];
  if (form === undefined) throw new Error(`no form ${name}`);
  if (form.collectsGarbage) setInterval(() => globalThis.gc?.(), advice.ms * 0.8);
  const timeoutMs = form.keepsDuration ? advice.ms : Math.min(Math.max(advice.ms, SHORTEST_MS), LONGEST_MS);
  const scaled = advice.source.replaceAll(/\b\d{4,}\b/g, (ms) => String(Math.round((Number(ms) * timeoutMs) / advice.ms)));
  const common = { form, timeoutMs, storePort };
  const runControl = await loadSide({ ...common, isControl: true }, form.source);
  const runAdvised = await loadSide({ ...common, isControl: false }, scaled);
  return () => Promise.all([runControl(), runAdvised()]).then(([control, advised]) => ({ control, advised }));
}

async function loadSide(common: Common, source: string): Promise<() => Promise<Side>> {
  const loaded = await Promise.all(
    trialsOf(common.form).map(async (trial) => {
      let crash: string | undefined;
      const log = (error: unknown): void => void (crash ??= String(error));
      const run = await crashLog.run(log, () => loadTrial(common, source, trial));
      return async () => [trial, { ...(await crashLog.run(log, run)), crash }] as const;
    }),
  );
  return async () => Object.fromEntries(await Promise.all(loaded.map((run) => run())));
}

async function loadTrial(common: Common, source: string, trial: TrialName): Promise<() => Promise<Outcome>> {
  // Node accepts one connection in each turn of its loop, so trials would queue at a shared origin.
  const serverPort = common.storePort ?? (await startOrigin(common.form, common.timeoutMs));
  const proxy = await startProxy(serverPort);
  if (trial === 'coldStart') proxy.become({ kind: 'silent' });
  const isUpgraded = !common.isControl && common.form.upgradesTo !== undefined;
  const file = path.join(folder, isUpgraded ? UPGRADED : '', `on-${proxy.port}.mjs`);
  writeFileSync(file, addressOf(common.form.server, LOOPBACK, proxy.port) + source);
  try {
    const subject = { ...common, serverPort, proxy, module: (await import(pathToFileURL(file).href)) as Module };
    return async () => {
      const warm = needsWarmUp(common.form, subject.module, trial) ? await laterCalls(subject) : undefined;
      return warm === undefined || warm.end === 'ok' ? trials[trial](subject) : { ...warm, end: 'unready' };
    };
  } catch (error) {
    return () => Promise.resolve({ end: 'unready', detail: String(error) });
  }
}

function needsWarmUp({ server }: Form, module: Partial<Module>, trial: TrialName): boolean {
  return module.read !== undefined && server !== 'mute' && trial !== 'coldStart';
}
