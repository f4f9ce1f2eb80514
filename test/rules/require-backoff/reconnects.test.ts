import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

describe('a listener that reconnects', () => {
  it.each([
    ['new net.Socket()', `on('close', () => link.connect(4001))`, 'finding'],
    ['new net.Socket()', `once('close', () => link.connect(4001))`, 'nothing'],
    ['new net.Socket()', `on('end', () => link.connect(4001))`, 'nothing'],
    ['new net.Socket()', `on('close', () => other.connect(4001))`, 'nothing'],
    ['new net.Socket()', `on('close', async () => { await sleep(100 * 2 ** attempt++); link.connect(4001); })`, 'nothing'],
    ['new net.Socket()', `on('close', () => setTimeout(() => link.connect(4001), 100 * 2 ** attempt++))`, 'nothing'],
    ['new Redis()', `on('close', () => link.connect())`, 'nothing'],
  ])('%s.%s', async (client, listener, expected) => {
    const source = `import net from 'node:net'; import Redis from 'ioredis'; import { setTimeout as sleep } from 'node:timers/promises';
      let attempt = 0; const other = new net.Socket(); const link = ${client}; link.${listener};`;
    expect(await reported('require-backoff', source)).toBe(expected);
  });
});
