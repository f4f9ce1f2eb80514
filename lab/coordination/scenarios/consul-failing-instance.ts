import { createServer } from 'node:http';
import { portOf } from '../../servers/listen.ts';
import { eventually } from '../eventually.ts';
import { request } from '../request.ts';
import type { Context, Instance, Scenario } from '../scenario.ts';

const REQUESTS = 10;

export const consulFailingInstance: Scenario = {
  server: 'consul',
  rule: 'require-healthy-discovery',
  observed: { label: `Failed requests out of ${REQUESTS}` },
  correct: '0',
  run: async (context) => {
    const { port, start, record } = context;
    const [client, first] = await Promise.all([start(), startTariffs(context, 'a'), startTariffs(context, 'b')]);
    await waitForPassing(port, 2);
    record('Two instances pass their health checks', await countFailures(client));

    first.status = 503;
    await waitForPassing(port, 1);
    record('One answers 503, and Consul marks it as critical', await countFailures(client));
  },
};

/** Starts and registers an instance. It answers requests and health checks with `status`. */
async function startTariffs({ port, closeLater }: Context, id: string): Promise<{ status: number }> {
  const instance = { status: 200 };
  const ownPort = await portOf(closeLater(createServer((_request, response) => response.writeHead(instance.status).end('{}'))));
  await request(port, 'PUT', '/v1/agent/service/register', {
    ID: id,
    Name: 'tariffs',
    Address: '127.0.0.1',
    Port: ownPort,
    Check: { HTTP: `http://127.0.0.1:${ownPort}/health`, Interval: '1s', Timeout: '10s' },
  });
  return instance;
}

async function waitForPassing(port: number, count: number): Promise<void> {
  const isReached = await eventually(60_000, async () => {
    const passing = (await request(port, 'GET', '/v1/health/service/tariffs?passing')) as unknown[];
    return passing.length === count;
  });
  if (!isReached) throw new Error(`Consul never listed ${count} passing instances`);
}

async function countFailures(client: Instance): Promise<number> {
  let failures = 0;
  for (let sent = 0; sent < REQUESTS; sent += 1) if (!(await client.attempt('rates'))) failures += 1;
  return failures;
}
