import { describe, expect, it } from 'vitest';
import { reported } from '../../support/rules/followed-advice.ts';

describe('a reconnect', () => {
  const both = "socket.on('error', () => later()); socket.on('close', () => later());";
  const plain = 'setTimeout(dial, 10000);';

  it.each([
    [both, plain, true],
    ['socket.onerror = later; socket.onclose = later;', plain, true],
    [both, 'if (stopped) return; timer = setTimeout(dial, 10000);', true],
    ["socket.on('error', console.error); socket.on('close', later);", plain, false],
    [both, 'clearTimeout(timer); timer = setTimeout(dial, 10000);', false],
    [both, 'stop(); timer = setTimeout(dial, 10000);', false],
    [both, 'if (timer) return; timer = setTimeout(dial, 10000);', false],
    [both, 'if (pending) return; pending = true; setTimeout(dial, 10000);', false],
  ])('with %s and %s is told to keep one timer: %s', async (listeners, schedule, isTold) => {
    const code = `import WebSocket from 'ws'; let timer, pending = false, stopped = false;
      export function stop() { clearTimeout(timer); }
      export function close() { stopped = true; stop(); }
      function later() { ${schedule} }
      function dial() { pending = false; const socket = new WebSocket(process.env.PRICES); socket.on('open', () => { timer = undefined; }); ${listeners} }
      dial();`;
    const { messages } = await reported(code, 'require-jitter');
    expect(messages.map((message) => message.includes('one pending timer'))).toEqual([isTold]);
  });
});
