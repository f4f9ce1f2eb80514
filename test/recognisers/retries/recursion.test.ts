import { describe, expect, it } from 'vitest';
import { retriesIn, retryIn } from './support.ts';

const imports = `import { client, log } from './elsewhere';`;

describe('a function that calls itself when it has failed', () => {
  it('is a bounded retry from a catch block with a counter', () => {
    const text = `${imports}
      export async function load(id: string, left = 3): Promise<unknown> {
        try { return await client.load(id); } catch (e) { if (left <= 0) throw e; return load(id, left - 1); }
      }`;
    expect(retryIn(text)).toMatchObject({
      form: 'recursion',
      attempts: { kind: 'finite', by: 'count', count: 4 },
      delay: { kind: 'none' },
      location: { start: { line: 3 } },
    });
  });

  it('is a retry from a .catch() callback', () => {
    const text = `${imports}
      export const load = (id: string, left: number): Promise<unknown> =>
        client.load(id).catch((e: Error) => (left > 0 ? load(id, left - 1) : Promise.reject(e)));`;
    expect(retryIn(text)).toMatchObject({ form: 'recursion', attempts: { kind: 'finite', by: 'count' } });
  });

  it('takes its delay from a wait chained before the call', () => {
    const text = `${imports}
      const pause = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));
      export const load = (id: string, n = 0): Promise<unknown> => client.load(id).catch(() => pause(100 * 2 ** n).then(() => load(id, n + 1)));`;
    expect(retryIn(text)).toMatchObject({ delay: { kind: 'growing', shape: 'exponential' }, attempts: { kind: 'endless' } });
  });

  it('is bounded by a counter in an object parameter', () => {
    const text = `${imports}
      export async function load({ id, n = 0 }: { id: string; n?: number }): Promise<unknown> {
        try { return await client.load(id); } catch (e) { if (n > 4) throw e; return load({ id, n: n + 1 }); }
      }`;
    expect(retryIn(text).attempts).toMatchObject({ kind: 'finite', by: 'count' });
  });

  it('makes two attempts if a flag guards the call', () => {
    const text = `${imports}
      export async function load(id: string, renewed = false): Promise<unknown> {
        const response = await fetch(id);
        if (response.status === 401 && !renewed) { await client.renew(); return load(id, true); }
        return response;
      }`;
    expect(retryIn(text)).toMatchObject({ attempts: { kind: 'finite', by: 'count', count: 2 }, retries: 'nothing-done' });
  });

  const decided = `${imports}
    const pause = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));
    async function later(e: unknown, n: number, most: number, ask: () => Promise<unknown>) { if (n >= most) throw e; await pause(100 * 2 ** n); return ask(); }`;

  it('takes its limit and backoff from the helper that runs the call', () => {
    const text = `${decided}
      export async function load(id: string, n = 0): Promise<unknown> { try { return await client.load(id); } catch (e) { return later(e, n, 4, () => load(id, n + 1)); } }`;
    expect(retryIn(text)).toMatchObject({
      attempts: { kind: 'finite', by: 'count' },
      delay: { kind: 'growing', shape: 'exponential' },
      jitter: { kind: 'no' },
    });
  });

  it('is endless with a constant delay if the counter passed to the helper never changes', () => {
    const text = `${decided}
      export async function load(id: string, n = 0): Promise<unknown> { try { return await client.load(id); } catch (e) { return later(e, n, 4, () => load(id, n)); } }`;
    expect(retryIn(text)).toMatchObject({ attempts: { kind: 'endless' }, delay: { kind: 'constant' } });
  });

  it.each([
    [
      'a tree',
      `export async function walk(node: { below: never[] }) { for (const one of node.below) { try { await client.load(one); await walk(one); } catch { log.warn('?'); } } }`,
    ],
    [
      'the next page',
      `export async function all(cursor?: string): Promise<void> { const { next } = await client.list(cursor); if (next) await all(next); }`,
    ],
    [
      'another host',
      `export async function load(hosts: string[]): Promise<unknown> { try { return await client.load(hosts[0]); } catch { return load(hosts.slice(1)); } }`,
    ],
    [
      'a smaller request',
      `export async function put({ id, body }: { id: string; body: object }): Promise<unknown> { const r = await fetch(id, { body: JSON.stringify(body) }); if (r.status === 413) return put({ id, body: { error: 'too large' } }); return r; }`,
    ],
    [
      'a call through an unresolved retry helper',
      `export class Feed { async connect() { try { await client.connect(); } catch { void this.reconnect(); } } async reconnect() { await client.retryWithBackoff(() => this.connect()); } }`,
    ],
    [
      'a call left to an error hook',
      `export class Queue { constructor(private readonly onError: (e: Error, again: () => void) => void) {} add(task: () => Promise<void>) { client.run(task).catch((e: Error) => { this.onError(e, () => { this.add(task); }); }); } }`,
    ],
    [
      'a walk along error.cause',
      `export const reason = (error: { cause?: unknown }): unknown => { if (!error.cause) return error; return reason(error.cause as never); };`,
    ],
  ])('is not a retry for %s', (_name, body) => {
    expect(retriesIn(`${imports}\n${body}`)).toEqual([]);
  });
});

describe('a timer that runs a function again when it has failed', () => {
  it('is a retry from a .catch() callback', () => {
    const text = `${imports}
      export class Feed {
        open() { client.connect().catch(() => setTimeout(() => this.open(), 1000)); }
      }`;
    expect(retryIn(text)).toMatchObject({
      form: 'timer',
      purpose: 'connection',
      lifetime: 'process',
      delay: { kind: 'constant', ms: 1000 },
    });
  });

  it('has exponential backoff when a close handler counts failures in a field', () => {
    const text = `
      import { dial } from './elsewhere';
      export class Feed {
        private failures = 0;
        connect() {
          const socket = dial('feed');
          socket.on('message', () => (this.failures = 0));
          socket.on('close', this.onClose);
        }
        private onClose = () => { this.failures++; this.schedule(); };
        private schedule() {
          const delay = Math.min(1000 * 2 ** this.failures, 30_000);
          setTimeout(() => this.connect(), delay);
        }
      }`;
    expect(retryIn(text)).toMatchObject({
      form: 'timer',
      purpose: 'connection',
      delay: { kind: 'growing', shape: 'exponential', capMs: 30_000 },
      jitter: { kind: 'no' },
    });
  });

  it('is a retry from an onclose handler', () => {
    const text = `export function open(url: string) { const socket = new WebSocket(url); socket.onclose = () => setTimeout(() => open(url), 5000); }`;
    expect(retryIn(text)).toMatchObject({ form: 'timer', delay: { kind: 'constant', ms: 5000 } });
  });

  it.each([
    ['a tick', `export async function tick() { try { await client.load('x'); } catch { log.warn('?'); } setTimeout(tick, 1000); }`],
    ['a poll', `export async function check() { if ((await client.count()) > 0) setTimeout(check, 1000); }`],
    [
      'a deadline',
      `export const load = () => new Promise((done, fail) => { setTimeout(() => fail(new Error('late')), 1000); client.load('x').then(done, fail); });`,
    ],
  ])('is not a retry for %s', (_name, body) => {
    expect(retriesIn(`${imports}\n${body}`)).toEqual([]);
  });
});

describe('two mutually recursive reconnect methods', () => {
  const keeper = (more: string) => `
    import amqp from 'amqplib';
    const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
    export class Broker {
      private async connect(): Promise<void> { try { this.connection = await amqp.connect('amqp://mq.app'); this.listen(); } catch { await this.again(); } }
      private listen() { this.connection.on('close', () => { this.again().catch(() => undefined); }); }
      private async again(): Promise<void> { await sleep(500); ${more} }
    }`;

  it('count as one retry', () => {
    expect(retryIn(keeper('await this.connect();'))).toMatchObject({ delay: { kind: 'constant', ms: 500 }, purpose: 'connection' });
  });
});

describe('a connect method that a close handler calls again', () => {
  const opening = (body: string) => `
    import amqp from 'amqplib';
    const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
    export class Broker {
      async init(): Promise<void> {
        ${body}
        this.connection.on('close', () => { sleep(1000).then(() => { this.init().catch(() => undefined); }); });
      }
    }`;

  it('gives only a loop retry if it has a retry loop', () => {
    const found = retriesIn(
      opening("while (!this.connection) { try { this.connection = await amqp.connect('amqp://mq.app'); } catch { await sleep(1000); } }"),
    );
    expect(found.map(({ form }) => form)).toEqual(['loop']);
  });

  it('gives a recursive retry if it has no loop', () => {
    expect(retriesIn(opening("this.connection = await amqp.connect('amqp://mq.app');")).map(({ form }) => form)).toEqual(['recursion']);
  });
});

describe('a timer of another package', () => {
  it('is recognised by the name setTimeout', () => {
    const text =
      "const { setTimeout } = require('unlimited-timeout');\nexport function beat() { fetch('https://a.dev').catch(() => { setTimeout(beat, 60000); }); }";
    expect(retryIn(text)).toMatchObject({ form: 'timer', delay: { kind: 'constant', ms: 60_000 } });
  });
});

describe('indirect recursion after a failure', () => {
  const undoing = (given: string) => `${imports}
    export class Records {
      async undo(record: { id: string }) { await this.update('all', ${given}); }
      async update(id: string, record: { id: string } | undefined) {
        try { await client.save(id); } catch (e) { if (record !== undefined) await this.undo(record); }
      }
    }`;

  it('is not a retry if the argument of the undo call prevents further recursion', () => {
    expect(retriesIn(undoing('undefined'))).toEqual([]);
    expect(retriesIn(undoing('record'))).toHaveLength(1);
  });

  it('has a growing delay if a disconnect handler starts a timer with backoff', () => {
    const text = `export class Feed {
      async open(socket: any) {
        await socket.dial();
        socket.on('disconnect', () => {
          const again = (attempt: number) => {
            const delay = Math.min(1000 * Math.pow(2, attempt - 1), 30000);
            socket.timer = setTimeout(async () => { try { await this.open(socket); } catch (e) { if (!socket.closed) again(attempt + 1); } }, delay);
          };
          again(1);
        });
      }
    }`;
    expect(retriesIn(text).map(({ delay }) => delay.kind)).toEqual(['growing']);
  });
});
