import { describe, expect, it } from 'vitest';
import { attempt, loading, retriesIn, retryIn } from './support.ts';

describe('backoff under a condition on the attempt number', () => {
  it('is growing if only the last attempt skips it', () => {
    const text = loading(`
      for (let n = 0; n <= 3; n++) {
        try { ${attempt} } catch (e) {
          if (n < 3) { await sleep(100 * 2 ** n); continue; }
          log.error(e);
        }
      }`);
    expect(retryIn(text)).toMatchObject({ delay: { kind: 'growing' }, attempts: { count: 4 } });
  });

  it('is not growing if earlier attempts skip it too', () => {
    const text = loading(
      `for (let n = 0; n < 9; n++) { try { ${attempt} } catch (e) { if (n < 3) { await sleep(100 * 2 ** n); continue; } log.error(e); } }`,
    );
    expect(retryIn(text).delay.kind).not.toBe('growing');
  });
});

describe('a recursive call after a repair step', () => {
  const db = "import { MongoClient } from 'mongodb'; const users = new MongoClient('mongodb://db.app').db().collection('users');";

  it('is not a retry if it handles one error code', () => {
    const text = `${db} export async function ensure(spec: object) { try { await users.createIndex(spec); } catch (e) { if (e.code === 85) { await users.deleteMany({}); return ensure(spec); } throw e; } }`;
    expect(retriesIn(text)).toEqual([]);
  });

  it('is a retry if it handles every error', () => {
    const text = `${db} export async function ensure(spec: object) { try { await users.createIndex(spec); } catch (e) { await users.deleteMany({}); return ensure(spec); } }`;
    expect(retriesIn(text)).toHaveLength(1);
  });
});

describe('a recursive call with the next port number', () => {
  const starting = (parameter: string) => `
    import { createServer } from 'node:http';
    import { open } from './elsewhere';
    export function start(${parameter}: number) {
      const server = open(${parameter});
      server.on('error', () => { start(${parameter} + 1); });
    }`;

  it('is not a retry', () => {
    expect(retriesIn(starting('port'))).toEqual([]);
  });
});

describe('a retry of a local conflict', () => {
  it.each(['CasConflictError', 'VersionConflict', 'UniqueConstraintError'])('is recognised by the error class %s', (name) => {
    const text = loading(
      `for (let n = 0; n < 3; n++) { try { ${attempt} } catch (e) { if (!(e instanceof ${name})) throw e; await sleep(20); } }`,
    );
    expect(retryIn(text).purpose).toBe('local-conflict');
  });
});

describe('a loop that continues after a unique violation', () => {
  const creating = (next: string) =>
    loading(
      `let name = id; for (;;) { try { return await client.create({ name }); } catch (e) { if (e.code !== '23505') throw e; } ${next} }`,
    );

  it('is a retry only if it keeps the same name', () => {
    expect(retriesIn(creating('name = `${id}-${options.draw()}`;'))).toEqual([]);
    expect(retriesIn(creating('await sleep(1000);'))).toHaveLength(1);
  });
});

describe('a loop that wraps each request in a new promise', () => {
  const asking = (url: string) => `const urls = ['https://a.dev', 'https://b.dev'];
    export async function load() { for (let i = 0; i < 2; i++) { try { return await new Promise((resolve, reject) => { const url = ${url}; fetch(url).then(resolve, reject); }); } catch (e) { if (i === 1) throw e; } } }`;

  it('is a retry only if the URL stays the same', () => {
    expect(retriesIn(asking('urls[i]'))).toEqual([]);
    expect(retriesIn(asking('urls[0]'))).toHaveLength(1);
  });
});

describe('a transaction that is tried again', () => {
  const within = (name: string) => `
    import { PrismaClient } from '@prisma/client';
    import { suffixed } from './names';
    const db = new PrismaClient();
    export async function create(name: string) {
      for (let n = 1; n < 100; n++) {
        const candidate = ${name};
        try { return await db.$transaction(async (tx) => tx.file.create({ data: { name: candidate } })); } catch (e) { if (e.code !== 'P2034') throw e; }
      }
    }`;

  it('is not a retry if its data depends on the loop counter', () => {
    expect(retriesIn(within('suffixed(name, n)'))).toEqual([]);
  });

  it('is a retry if its data stays the same', () => {
    expect(retriesIn(within('suffixed(name)'))).toHaveLength(1);
  });
});

describe('a retry path that skips the wait', () => {
  const round = (wait: string): string =>
    loading(
      `let pause = options.backoff ?? 0; for (let n = 0; n < 5; n++) { try { ${attempt} } catch (e) { ${wait} pause = pause * 2; } }`,
    );

  it('leaves the delay growing if it skips only a zero wait', () => {
    expect(retryIn(round('if (pause > 0) { const time = Math.round(pause * 1.1); if (time !== 0) await sleep(time); }')).delay.kind).toBe(
      'growing',
    );
    expect(retryIn(round('if (pause) await sleep(pause);')).delay.kind).toBe('growing');
  });

  it('counts as no delay if it depends on the error code', () => {
    expect(retryIn(round("if (e.code !== 'ECONNRESET') await sleep(pause);")).delay.kind).toBe('none');
  });
});

describe('a retry that clears the variable it depends on', () => {
  it('makes two attempts', () => {
    const text = loading(
      `let cursor = id; while (true) { try { ${attempt} } catch (e) { if (cursor && e.code === 'resync') { cursor = null; continue; } throw e; } }`,
    );
    expect(retryIn(text).attempts).toMatchObject({ kind: 'finite', count: 2 });
  });
});

describe('a loop that repeats a local operation', () => {
  it.each(['fs-extra', 'sharp', 'bcrypt'])('is no retry: %s', (name) => {
    expect(
      retriesIn(
        `import work from '${name}'; export async function move(a: string) { for (let n = 0; n < 5; n++) { try { return await work.move(a); } catch (e) { if (n === 4) throw e; } } }`,
      ),
    ).toEqual([]);
    expect(
      retriesIn(
        `import work from 'other'; export async function move(a: string) { for (let n = 0; n < 5; n++) { try { return await work.move(a); } catch (e) { if (n === 4) throw e; } } }`,
      ),
    ).toHaveLength(1);
  });

  it('is not a retry if it handles only SQLITE_IOERR or EEXIST', () => {
    const text = (code: string): string =>
      loading(`for (let n = 0; n < 5; n++) { try { ${attempt} } catch (e) { if (e.code !== '${code}') throw e; } }`);
    expect(retriesIn(text('SQLITE_IOERR'))).toEqual([]);
    expect(retriesIn(text('EEXIST'))).toEqual([]);
    expect(retryIn(text('ECONNRESET')).purpose).toBe('remote');
  });
});

describe('a polling loop that tolerates errors', () => {
  it('is a retry only if its wait is in the catch block', () => {
    const asking = (head: string, tail: string): string =>
      loading(
        `let errors = 0; let current: unknown = 'me'; do { ${head} if (options.stopped) break; try { current = await client.load(id); errors = 0; } catch (e) { if (++errors >= 9) { log.error(e); break; } ${tail} } } while (current === 'me'); return current;`,
      );
    expect(retriesIn(asking('await sleep(1000);', ''))).toEqual([]);
    expect(retriesIn(asking('', 'await sleep(1000);'))).toHaveLength(1);
  });
});

describe('an optional attempts parameter with a fallback', () => {
  it('bounds the recursion when it is decremented', () => {
    const text = loading('')
      .replace('load(id: string)', 'load(id: string, left?: number)')
      .replace(
        '{\n    ',
        '{ left ??= options.attempts; try { return await client.load(id); } catch (e) { if (--left < 0) throw e; await sleep(100); return load(id, left); }',
      );
    expect(retryIn(text).attempts.kind).toBe('finite');
  });
});

describe('an optional attempt limit', () => {
  it('makes the loop finite, unlike an optional error filter', () => {
    const text = (most: string): string =>
      loading(
        `let n = 0; while (true) { n++; try { ${attempt} } catch (e) { const more = ${most}; if (!more) throw e; await sleep(100 * 2 ** n); } }`,
      );
    expect(retryIn(text('maxAttempts ? n < maxAttempts : true')).attempts.kind).toBe('finite');
    expect(retryIn(text('options.again ? e.code !== 7 : true')).attempts.kind).toBe('endless');
  });
});

describe('repeated local work', () => {
  const commands = `
    import pRetry from 'p-retry';
    import { $, execa } from 'execa';
    import { rename, rm } from 'node:fs/promises';
    const size = async (path: string) => (await $\`du --bytes \${path}\`).stdout;
    const told = (e: Error) => { if (e.message.includes('busy')) throw new Error('taken'); throw e; };
    const compose = async (name: string) => { await $({ stdio: 'inherit' })\`docker compose -p \${name} up\`; };`;

  it.each([
    '() => $`umount ${name}`',
    '() => size(name)',
    '() => compose(name)',
    "async () => { await rm(name); await execa('sync'); }",
    "() => rename(name, 'old').catch(told)",
  ])('is not a retry: %s', (work) => {
    expect(retriesIn(`${commands}\nexport const clean = (name: string) => pRetry(${work}, { retries: 4 });`)).toEqual([]);
  });

  it('is a retry if it also makes a remote call', () => {
    expect(
      retriesIn(
        `${commands}\nexport const clean = (name: string) => pRetry(async () => { await rm(name); await fetch('https://a.dev'); }, { retries: 4 });`,
      ),
    ).toHaveLength(1);
  });

  it('is not a retry if each iteration opens the next port', () => {
    const trying = (port: string) =>
      loading(
        `const first = options.port; for (let n = 0; n < 20; n++) { try { return await client.open(${port}); } catch (e) { log.warn(e); } }`,
      );
    expect(retriesIn(trying('first + n'))).toEqual([]);
    expect(retriesIn(trying('first, n + 1'))).toHaveLength(1);
  });

  it('is not a retry if it continues on EADDRINUSE or EACCES', () => {
    const text = loading(
      `for (let n = 0; n < 20; n++) { try { return await client.open(4000 + n); } catch (e) { if (e.code === 'EADDRINUSE' || e.code === 'EACCES') continue; throw e; } }`,
    );
    expect(retriesIn(text)).toEqual([]);
  });
});

describe('a repeated password prompt', () => {
  it.each([
    [
      'a callback',
      "import promptly from 'promptly';",
      "const again = () => { promptly.password('Password: ', (error, password) => { client.login(password).then(done, () => again()); }); }; again();",
    ],
    [
      'a loop',
      "import { createInterface } from 'node:readline/promises'; const terminal = createInterface(process.stdin);",
      "for (;;) { const password = await terminal.question('Password: '); try { return await client.login(password); } catch (e) { log.warn(e); } }",
    ],
    [
      'a prompt in a helper function',
      "import prompts from 'prompts'; const ask = async () => (await prompts({ type: 'password', name: 'it' })).it;",
      'for (;;) { try { return await client.login(await ask()); } catch (e) { log.warn(e); } }',
    ],
  ])('is no retry: %s', (_, head, body) => {
    expect(retriesIn(`${head}\n${loading(body)}`)).toEqual([]);
  });
});

describe('a loop that waits for a resource to exist', () => {
  const asking = (test: string, call: string) =>
    loading(
      `for (let n = 0; n < 20; n++) { try { return await ${call}; } catch (e) { if (${test}) { await sleep(1000); continue; } throw e; } }`,
    );

  it('is not a retry if it repeats a read only on 404 or 409', () => {
    expect(retriesIn(asking('e.status === 404', 'client.getReport(id)'))).toEqual([]);
    expect(
      retriesIn(asking('e.response?.status === 409 && options.patient', 'client.folder(id).getReport(id.toLowerCase().trim())')),
    ).toEqual([]);
  });

  it.each([
    ['e.status === 404 || e.status === 503', 'client.getReport(id)'],
    ['e.status === 409', 'client.book(id)'],
    ['e.status !== 404', 'client.getReport(id)'],
  ])('is a retry with the condition %s on %s', (test, call) => {
    expect(retriesIn(asking(test, call))).toHaveLength(1);
  });
});

describe('an iterator over jobs', () => {
  const jobs = (name: string) => `import { client, log, queue } from './elsewhere';
    export class Jobs { done = false; async ${name}() { while (!this.done) { try { const job = await client.claim(); if (!job) { await queue.subscribe('added'); continue; } await client.run(job); return job; } catch (e) { log.error(e); await new Promise((r) => setTimeout(r, 1000)); } } } }`;

  it('is not a retry although next() loops after an error', () => {
    expect(retriesIn(jobs('next'))).toEqual([]);
  });
});
