import { describe, expect, it } from 'vitest';
import { listed } from '../../support/inventory.ts';

const rows = (top: string, body = '') =>
  listed(
    'process-state',
    `import express from 'express';
${top}
const app = express();
async function run(id, data) { ${body} }
app.post('/run', async (req, res) => { res.json(await run(req.body.id, req.body)); });`,
  );
const kept = (name: string, does: string) => `\`${name}\` is kept in each process's memory, and ${does}.`;
const counters = (name: string) => `\`${name}\` keeps its rate-limit counters in each process's memory, as no shared store is set.`;
const limiter = "import rateLimit from 'express-rate-limit';";
const throttler = "import { ThrottlerModule } from '@nestjs/throttler';";
const fs = "import fs from 'node:fs/promises'; import os from 'node:os'; import path from 'node:path';";

describe('process-state', () => {
  it.each([
    ['const hits = new Map();', 'hits.set(id, (hits.get(id) ?? 0) + 1);', kept('hits', '`run` counts in it')],
    ['const seen = new Set();', 'if (seen.has(id)) return; seen.add(id);', kept('seen', '`run` adds to it')],
    ['const seen = new Set(), locks = new Set();', 'seen.add(id); locks.add(id);', kept('seen', '`run` adds to it')],
    ['const rateLimitCache = {};', 'rateLimitCache[id] = Date.now();', kept('rateLimitCache', '`run` adds to it')],
    ['const mails = []; setInterval(() => console.log(mails.shift()), 9);', 'mails.push(data);', kept('mails', '`run` adds to it')],
    [
      'let running = false;',
      'if (running) return; running = true; await data; running = false;',
      kept('running', '`run` sets it while it runs'),
    ],
    [
      'class Auth { sessions = new Map(); open(id) { this.sessions.set(id, 1); } } const auth = new Auth();',
      'auth.open(id);',
      kept('Auth.sessions', '`Auth.open` adds to it'),
    ],
    [`${limiter} export const a = rateLimit({ limit: 5 }), b = rateLimit();`, '', counters('express-rate-limit')],
    [`${throttler} ThrottlerModule.forRoot([{ limit: 5 }]);`, '', counters('@nestjs/throttler')],
    [`${throttler} ThrottlerModule.forRootAsync({ useFactory: () => ({ throttlers: [] }) });`, '', counters('@nestjs/throttler')],
    [
      "import limit from '@fastify/rate-limit'; export const setUp = (server) => server.register(limit, { max: 5 });",
      '',
      counters('@fastify/rate-limit'),
    ],
    [
      "const session = require('express-session'); session({ resave: false });",
      '',
      "`express-session` keeps its sessions in each process's memory, as no shared store is set.",
    ],
    [
      "import multer from 'multer'; multer({ dest: 'uploads' });",
      '',
      '`multer` saves uploaded files on the disk of the replica that receives them.',
    ],
    [fs, "await fs.writeFile(path.join('uploads', id), data);", '`run` writes a file on the replica that runs it, with `writeFile`.'],
  ])('lists %s %s', async (top, body, text) => {
    expect(await rows(top, body)).toEqual([text]);
  });

  it.each([
    ['const rates = new Map();', 'if (!rates.has(id)) rates.set(id, await data); return rates.get(id);'],
    ['const listeners = [];', 'listeners.push(data);'],
    ['const pending = [];', 'pending.push(() => id);'],
    ['let initialised = false;', 'initialised = true;'],
    ['', 'const seen = new Set(); data.forEach((one) => seen.add(one));'],
    ['class Walk { seen = new Set(); visit(id) { this.seen.add(id); } }', 'new Walk().visit(id);'],
    [`${limiter} import { RedisStore } from 'rate-limit-redis'; rateLimit({ store: new RedisStore() });`, ''],
    [`${limiter} export const limit = (options) => rateLimit({ limit: 5, ...options });`, ''],
    [`${throttler} const useFactory = (storage) => ({ storage }); ThrottlerModule.forRootAsync({ useFactory });`, ''],
    [`${throttler} ThrottlerModule.forRootAsync({ useClass: class {} });`, ''],
    ["import multer from 'multer'; multer({ dest: '/tmp/uploads' }); multer();", ''],
    [fs, 'await fs.writeFile(path.join(os.tmpdir(), id), data);'],
    [fs, 'await fs.writeFile(id, data); await fs.unlink(id);'],
  ])('does not list %s %s', async (top, body) => {
    expect(await rows(top, body)).toEqual([]);
  });
});
