import { expect, it } from 'vitest';
import { judgedBy } from '../../support/outcome.ts';

it.each([
  ['follow()', 'high'],
  ['if (!stopping) follow()', 'high'],
  ['if (!stopping) setTimeout(follow, 1000)', 'low'],
])('a reconnect by `%s` is %s', async (reconnect, severity) => {
  const code = `import WebSocket from 'ws';
    let stopping = false;
    process.on('SIGTERM', () => { stopping = true; });
    function follow() { new WebSocket(process.env.FEED).on('close', () => { ${reconnect}; }); }
    follow();`;
  expect((await judgedBy('require-backoff', code)).findings).toMatchObject([{ severity }]);
});
