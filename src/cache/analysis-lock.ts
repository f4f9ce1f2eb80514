/** Lets one process compute a result while others wait for it. The lock only saves work, so any failure of it means "go ahead". */
import { randomUUID } from 'node:crypto';
import { lstatSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { orUndefined } from './store.ts';

const POLL_MS = 100;
const HEARTBEAT_MS = 1000;
const STALE_MS = 10_000;

/** The analysis blocks the event loop for minutes, so a thread renews the lock. It stops when the process is killed or suspended. */
const HEARTBEAT = `
const { workerData: file } = require('node:worker_threads');
setInterval(() => require('node:fs').utimesSync(file, new Date(), new Date()), ${HEARTBEAT_MS});
`;

export class AnalysisLock {
  readonly #file: string;
  readonly #owner = [process.pid, hostname(), randomUUID()].join('\n');
  #heartbeat: { terminate(): Promise<unknown> } | undefined;

  constructor(file: string) {
    this.#file = file;
  }

  /** False if a live process holds the lock. */
  async acquire(): Promise<boolean> {
    if (this.#holder() !== undefined) return false;
    try {
      writeFileSync(this.#file, this.#owner, { flag: 'wx', mode: 0o600 });
      const { Worker } = await import('node:worker_threads');
      const heartbeat = new Worker(HEARTBEAT, { eval: true, workerData: this.#file, execArgv: [], env: {} });
      // It fails if the cache is cleared during the run.
      heartbeat.on('error', () => undefined).unref();
      this.#heartbeat = heartbeat;
      return true;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code !== 'EEXIST' || this.#holder() === undefined;
    }
  }

  /** Resolves when no live process holds the lock. Until then, `onPoll` gets the holder's process id. */
  async waitUntilFree(onPoll: (pid: number) => void): Promise<void> {
    for (let pid = this.#holder(); pid !== undefined; pid = this.#holder()) {
      onPoll(pid);
      await sleep(POLL_MS);
    }
  }

  release(): void {
    void this.#heartbeat?.terminate();
    this.#removeIfOwnedBy(this.#owner);
  }

  /** The id of the live process that holds the lock. An abandoned lock is removed. */
  #holder(): number | undefined {
    const owner = this.#read();
    const renewedAt = orUndefined(() => lstatSync(this.#file).mtimeMs);
    if (owner === undefined || renewedAt === undefined) return undefined;
    const [pid, host] = owner.split('\n');
    const isDead = host === hostname() && !isRunning(Number(pid));
    if (!isDead && Math.abs(Date.now() - renewedAt) < STALE_MS) return Number(pid);
    this.#removeIfOwnedBy(owner);
    return undefined;
  }

  /** A lock that is taken between the read and the removal is lost. `rmSync` would widen that gap, as it loads a module first. */
  #removeIfOwnedBy(owner: string): void {
    if (this.#read() === owner) orUndefined(() => unlinkSync(this.#file));
  }

  #read(): string | undefined {
    return orUndefined(() => readFileSync(this.#file, 'utf8'));
  }
}

/** True also for a process that was killed but not yet reaped, and for a reused id. Their locks go stale. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
