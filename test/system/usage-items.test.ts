import { describe, expect, it } from 'vitest';
import { get, itemOf, reviewOf, route, server, workload } from './support.ts';

const breaker = (options: string): string => `import CircuitBreaker from 'opossum';
const load = async () => { if (!(await ${get('http://stock/items', 5000)}).ok) throw new Error('down'); };
const breaker = new CircuitBreaker(load, ${options});
${route('/orders', 'breaker.fire()')}`;
const unusedBreaker = `import { circuitBreaker, handleAll } from 'cockatiel';
export const policy = circuitBreaker(handleAll, { halfOpenAfter: 1000 });`;
const consul = "import Consul from 'consul';\nconst consul = new Consul();\n";
const registered = (onStop: string): string => `${consul}
await consul.agent.service.register({ name: 'api', check: { ttl: '10s' } });
process.on('SIGTERM', async () => { ${onStop} server.close(); });`;
const pinned = `import { lookup } from 'node:dns/promises';\nimport pg from 'pg';
export const db = new pg.Pool({ host: (await lookup('db')).address });`;
const discovered = (passing: boolean): string => `${consul}
const locate = async () => (await consul.health.service({ service: 'stock', passing: ${String(passing)} }))[0].Service.Address;
${route('/stock', "fetch('http://' + (await locate()))")}`;
const container = { lifecycle: { preStop: { exec: { command: ['sleep', '10'] } } } };

describe('items on breakers and discovery', () => {
  it.each([
    ['2.1', 'pass', 'a working breaker', breaker('{ errorFilter: (error) => error.status === 404 }')],
    ['2.1', 'partial', 'a breaker that counts a 404', breaker('{}')],
    ['2.1', 'fail', 'a breaker that counts nothing', breaker('{ errorFilter: () => true }')],
    ['2.1', 'partial', 'a breaker with unresolved options', breaker('JSON.parse(process.env.BREAKER)')],
    ['2.1', 'n/a', 'a working breaker that guards no service', unusedBreaker],
    ['5.2', 'fail', 'a lookup that lists failing instances', discovered(false)],
    ['5.2', 'review', 'a healthy lookup, since open connections are not checked', discovered(true)],
    ['5.4', 'pass', 'a server that deregisters and drains', registered("await consul.agent.service.deregister('api');")],
    ['5.4', 'fail', 'a server that drains but stays registered', registered('')],
    ['5.5', 'fail', 'a pinned address', pinned],
    ['5.5', 'review', 'no lookup, since pools are not checked', ''],
    ['5.6', 'review', 'a sound watch, since caches are not checked', `${consul}consul.watch({ method: consul.kv.get });`],
  ])('%s is %s for %s', async (id, verdict, _, code) => {
    const files = { ...server('api', code, { opossum: '9.0.0', consul: '2.0.1' }), ...workload('api', { container }) };
    expect(itemOf(await reviewOf(files), id).verdict).toBe(verdict);
  });
});
