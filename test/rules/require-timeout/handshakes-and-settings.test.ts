import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../../support/scratch.ts';

async function findingsOf(files: Record<string, string>) {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies: { ws: '^8.18.0', express: '^4.21.0' } }), ...files });
  return (await analyse({ root })).findings.filter(({ rule }) => rule === 'require-timeout');
}

describe('the handshake of a socket', () => {
  const OPEN = 'const socket = new WebSocket(url);';
  const TIMER = 'setTimeout(() => socket.terminate(), 5000);';
  const OPENED = `new Promise((resolve) => { ${OPEN} socket.on('open', () => resolve(socket)); })`;
  const LATE = 'new Promise((_, reject) => setTimeout(reject, 5000))';
  const check = (body: string) =>
    findingsOf({
      'src/index.ts': `import WebSocket from 'ws'; import { once } from 'node:events';
        export class Feed { async dial(url, other) { ${body} } arm() { setTimeout(() => this.socket.terminate(), 5000); } }`,
    });

  it.each([
    'new WebSocket(url, { handshakeTimeout: 0 });',
    `${OPEN} await once(socket, 'open'); ${TIMER}`,
    `${OPEN} socket.onclose = () => { ${TIMER} };`,
    `await new Promise((resolve) => setTimeout(resolve, 500)); ${OPEN}`,
    `if (other) { setTimeout(other, 500); return; } ${OPEN}`,
    `await ${OPENED};`,
    "this.socket = new WebSocket(url); this.socket.on('open', () => this.arm());",
  ])('is reported without an edit: %s', async (body) => {
    const findings = await check(body);
    expect(findings.map(({ message }) => message)).toEqual([expect.stringMatching(/opening handshake.*`error` event.*reject/)]);
    expect(findings[0]?.suggestion ?? findings[0]?.unsafeSuggestion).toBeUndefined();
  });

  it.each([
    "new WebSocket(url, ['chat'], { timeout: 5000, handshakeTimeout: 5000 });",
    'new WebSocket(url, other);',
    "new WebSocket('ws://localhost:9222');",
    'const options = {}; Object.assign(options, { handshakeTimeout: 5000 }); new WebSocket(url, options);',
    `${OPEN} ${TIMER} await once(socket, 'open');`,
    `${OPEN} await once(socket, 'open', { signal: AbortSignal.timeout(5000) });`,
    `await Promise.race([${OPENED}, ${LATE}]);`,
    `} open(url) { return ${OPENED}; } async run(url) { await Promise.race([this.open(url), ${LATE}]);`,
    `${OPEN} return socket;`,
    `${OPEN} other({ socket });`,
    'this.socket = new WebSocket(url); other(this.socket);',
    'this.socket = new WebSocket(url); this.arm();',
  ])('is not reported: %s', async (body) => {
    expect(await check(body)).toEqual([]);
  });
});

describe('the default of a setting', () => {
  it.each([
    ['live.bank.url = body.url', [2, 4]],
    ['live[body.group][body.key] = body.value', [2, 3, 4, 6]],
    ['Object.assign(live, body)', [2, 3, 4, 6]],
    ['merge(live, body)', [2, 3, 4, 6]],
    ['overlay(live, body)', [2, 3, 4, 6]],
    ['Object.assign({}, live, body)', []],
    ['const settings = { bank: {} }; settings.bank.url = body.url', []],
  ])('after %s is not final in the lines %j', async (change, lines) => {
    const findings = await findingsOf({
      'src/settings.ts': `export const settings = { bank: { url: 'http://localhost:7100', host: 'localhost', port: 7100 }, depot: '' };
        export const bankUrl = () => settings.bank.url;
        export const hasDepot = () => !!settings.depot;`,
      'src/peers.ts': [
        "import { settings, bankUrl, hasDepot } from './settings'; export async function ask() {",
        "await fetch(settings.bank.url + '/a');",
        'const { host } = settings.bank; await fetch(`http://${host}/b`);',
        'await fetch(`${bankUrl()}/c`);',
        'await fetch(`http://localhost:${settings.bank.port}/d`); }',
        'export async function stock() { if (hasDepot()) await fetch(`${settings.depot}/e`); }',
      ].join('\n'),
      'src/index.ts': `import express from 'express'; import merge from 'lodash/merge';
        import { settings as live } from './settings'; import { ask, stock } from './peers';
        function overlay(target, source) { for (const key in source) target[key] = source[key]; }
        express().put('/', async ({ body }) => { ${change}; await ask(); await stock(); }).listen(3000);`,
    });
    const remote = findings.filter(({ severity }) => severity !== 'low');
    expect(remote.map(({ location }) => location.start.line).sort()).toEqual(lines);
  });
});
