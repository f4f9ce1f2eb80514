import { describe, expect, it } from 'vitest';
import { get, itemOf, reviewOf, route, server, service, workload, type Files } from './support.ts';

const api = (code: string): Files => ({ ...server('api', code), ...workload('api') });
const program = (code: string, dependencies?: Files): Files => ({ ...service('api', code, dependencies), ...workload('api') });
const onStop = (body: string): Files =>
  api(`import pg from 'pg';\nimport { once } from 'node:events';\nconst db = new pg.Pool();
  const sleep = (ms) => new Promise((done) => setTimeout(done, ms));\nprocess.on('SIGTERM', async () => { ${body} });`);
const nest = (signals: string): Files =>
  program(`import { NestFactory } from '@nestjs/core';
  import { ShutdownSignal } from '@nestjs/common';
  const app = await NestFactory.create(class {}); app.enableShutdownHooks(${signals}); await app.listen(3000);`);
const terminus = (options: string, code = ''): Files =>
  api(`import { createTerminus } from '@godaddy/terminus';\ncreateTerminus(server, { ${options} });\n${code}`);
const before = (ms: string): string => `beforeShutdown: () => new Promise((done) => setTimeout(done, ${ms}))`;
const apollo = (options: string, version = '3.13.0'): Files =>
  program(
    `import { ApolloServer } from 'apollo-server';
  const server = new ApolloServer({ ${options} }); await server.listen(3000);`,
    { 'apollo-server': version },
  );
const graphile = (options: string): Files =>
  program(`import { run as start } from 'graphile-worker';\nawait start({ taskList: { greet: async () => {} }, ${options} });`);
const handles = (signal: string): Files => server('api', `process.on('${signal}', () => server.close());`);
const image = (lines: string): Files => ({ ...handles('SIGTERM'), 'api/Dockerfile': `FROM node:22\nCOPY . .\n${lines}\n` });
const compose = (setting: string): Files => ({ 'compose.yaml': `services:\n  api:\n    build: ./api\n    ${setting}\n` });
const script = (text: string, lines = 'ENTRYPOINT ["./start.sh"]'): Files => ({ ...image(lines), 'api/start.sh': `#!/bin/sh\n${text}\n` });
const grpc = (code: string): Files =>
  program(`import grpc from '@grpc/grpc-js';\nconst rpc = new grpc.Server(); rpc.bindAsync('0.0.0.0:1', credentials, () => {});\n${code}`);

describe('graceful shutdown', () => {
  it.each<[string, string, Files]>([
    ['fail', 'close is awaited, but is no promise', onStop('await server.close(); process.exit(0);')],
    ['fail', 'only the database is waited for', onStop('try { server.close(); await db.end(); process.exit(0); } catch {}')],
    ['partial', 'a sleep stands in for the drain', onStop('server.close(); await sleep(500); process.exit(0);')],
    ['pass', 'the callback is awaited', onStop('await new Promise((done) => server.close(done)); process.exit(0);')],
    ['pass', 'the event is awaited', onStop("server.close(); await once(server, 'close'); process.exit(0);")],
    ['pass', 'it exits only on an error', onStop('try { await server.close(); } catch { process.exit(1); }')],
    [
      'pass',
      'Fastify returns a promise',
      program(`import fastify from 'fastify';\nconst server = fastify(); server.listen({ port: 1 });
      process.on('SIGTERM', async () => { await server.close(); process.exit(0); });`),
    ],
    ['fail', 'the deadline follows the delay', onStop('await sleep(15000); server.close(); setTimeout(() => process.exit(1), 20000);')],
    ['pass', 'the deadline covers the delay', onStop('setTimeout(() => process.exit(1), 20000); await sleep(15000); server.close();')],
    ['pass', 'Nest hooks all signals', nest('')],
    ['pass', 'Nest hooks a member of its enum', nest('[ShutdownSignal.SIGTERM]')],
    ['fail', 'Nest hooks another signal', nest("['SIGINT']")],
    ['partial', 'Nest hooks an unresolved signal', nest('[process.env.STOP]')],
    ['pass', 'Terminus adds a signal', terminus("signals: ['SIGINT']")],
    ['fail', 'Terminus replaces its signal', terminus("signal: 'SIGINT'")],
    ['pass', 'Terminus fits the grace period', terminus(`timeout: 20000, ${before('5000')}`)],
    ['fail', 'Terminus exceeds it', terminus(`timeout: 20000, ${before('15000')}`)],
    ['partial', 'Terminus has an unresolved delay', terminus(before('process.env.WAIT'))],
    ['partial', 'Terminus gives a slow request one second', terminus('', route('/a', get('https://a.acme.dev', 5000)))],
    ['pass', 'Apollo 3 drains', apollo('')],
    ['partial', 'Apollo 2 is not catalogued', apollo('', '2.9.0')],
    ['fail', 'Apollo ignores signals', apollo('stopOnTerminationSignals: false')],
    ['pass', 'Graphile Worker drains', graphile('')],
    ['fail', 'Graphile Worker ignores signals', graphile('noHandleSignals: true')],
    [
      'n/a',
      'it is a Worker',
      {
        'wrangler.toml': 'name = "edge"\nmain = "main.js"\n',
        'main.js': "export default { fetch: () => new Response('') };",
      },
    ],
    [
      'n/a',
      'it is a Vercel function',
      {
        'package.json': '{ "name": "site" }',
        'vercel.json': '{}',
        'api/hello.js': 'export default (req, res) => res.end();',
      },
    ],
    ['partial', 'a shell starts it', image('CMD echo starting && node main.js')],
    ['pass', 'the shell uses exec', image('CMD echo starting && exec node main.js')],
    ['pass', 'compose replaces the shell', { ...image('CMD node main.js'), ...compose('command: node main.js') }],
    ['partial', 'compose keeps the shell', { ...image('ENTRYPOINT node main.js'), ...compose('command: --verbose') }],
    ['partial', 'a pod adds a shell', { ...handles('SIGTERM'), ...workload('api', { container: { args: ['sh', '-c', 'node main.js'] } }) }],
    ['partial', 'a script starts it', script('exec 2>&1\nnode main.js # no exec here')],
    ['partial', 'a script pipes its output', script('exec node main.js 2>&1 | tee log')],
    ['partial', 'a renamed script starts it', script('pnpm exec tsx main.js', 'COPY start.sh /bin/launch\nCMD ["launch"]')],
    ['partial', 'a second script starts it', { ...script('exec ./run.sh'), 'api/run.sh': 'node main.js' }],
    ['partial', 'compose runs a script', { ...script('node main.js', 'CMD ["node", "main.js"]'), ...compose('command: sh start.sh') }],
    [
      'partial',
      'a pod runs a script',
      { ...script('node main.js', 'CMD ["node", "main.js"]'), ...workload('api', { container: { command: ['/app/start.sh'] } }) },
    ],
    ['pass', 'a script uses exec', script('npx prisma migrate deploy && exec node main.js')],
    ['pass', 'a script executes its arguments', script('exec "$@"', 'ENTRYPOINT ["./start.sh"]\nCMD ["node", "main.js"]')],
    ['pass', 'a script only prepares', script('npx prisma migrate deploy', 'CMD ./start.sh && exec node main.js')],
    ['pass', 'a script forwards the signal', script("trap 'kill $!; wait $!' TERM\nnode main.js &\nwait")],
    ['partial', 'a script forwards it and exits', script("trap 'kill $!' TERM\nnode main.js &\nwait")],
    ['fail', 'a gRPC server has no handler', grpc('')],
    ['fail', 'a gRPC server cancels its calls', grpc("process.on('SIGTERM', () => rpc.forceShutdown());")],
    ['pass', 'a gRPC server drains', grpc("process.on('SIGTERM', () => rpc.tryShutdown(() => process.exit(0)));")],
    ['pass', 'the signal is a number', image('STOPSIGNAL 15\nCMD ["node", "main.js"]')],
    ['pass', 'compose sends the handled signal', { ...handles('SIGINT'), ...compose('stop_signal: SIGINT') }],
    ['fail', 'compose sends another', { ...handles('SIGTERM'), ...compose('stop_signal: SIGINT') }],
    ['partial', 'compose sends an unresolved one', { ...handles('SIGTERM'), ...compose('stop_signal: $STOP') }],
  ])('is %s when %s', async (verdict, _, files) => {
    expect(itemOf(await reviewOf(files), '9.3').verdict).toBe(verdict);
  });
});
