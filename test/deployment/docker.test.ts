import { describe, expect, it } from 'vitest';
import { CART, blindSpots, read, values } from './read.ts';

const COMPOSE = `x-base: &base
  stop_grace_period: 1m30s
services:
  cart:
    <<: *base
    extends: { file: shared.yaml, service: node }
    build: cart
    env_file: [cart.env, missing.env]
    environment:
      - STOCK_URL=http://\${STOCK:-stock}:80
      - PAY_HOST=\${PAY}
    healthcheck: { test: curl -f http://localhost:80/health || exit 1, timeout: 500ms }
`;
const SHOP = {
  ...CART,
  'compose.yaml': COMPOSE,
  'shared.yaml': 'services: { node: { deploy: { replicas: 3 } } }',
  'cart.env': 'REDIS_HOST="cache" # shared\n',
};

describe('compose', () => {
  it('resolves anchors, extends, env files and defaults', () => {
    const workload = read(SHOP).services[0]?.workloads[0];
    expect(workload).toMatchObject({
      replicas: { value: 3, at: { path: 'shared.yaml' } },
      gracePeriodMs: { value: 90_000, at: { line: 2 } },
      probes: [{ mechanism: 'http', path: { value: '/health' } }],
      unresolvedEnvironment: [{ line: 8 }],
    });
    expect(values(workload?.environment)).toEqual({ REDIS_HOST: 'cache', STOCK_URL: 'http://stock:80', PAY_HOST: null });
  });

  it('reads files with a byte-order mark and CRLF alike', () => {
    const saved = Object.entries(SHOP).map(([name, text]) => [name, `\uFEFF${text.replaceAll('\n', '\r\n')}`] as const);
    expect(read(Object.fromEntries(saved))).toEqual(read(SHOP));
  });

  it('counts quorums and sees a broker without storage', () => {
    const { stores } = read({
      'compose.yaml': `services:
        etcd-1: { image: bitnami/etcd }
        etcd-2: { image: bitnami/etcd }
        ui: { image: mongo-express }
        volatile: { image: nats-streaming }
        durable: { image: nats-streaming, command: --store file }`,
    });
    expect(stores.map(({ name, quorum, inMemory }) => [name, quorum?.value, inMemory?.line])).toEqual([
      ['etcd-1', 2, undefined],
      ['etcd-2', 2, undefined],
      ['volatile', undefined, 5],
      ['durable', undefined, undefined],
    ]);
  });

  it.each([
    ['DB_URL', 'postgres://app:hunter2@db:5432/a?password=hunter2&sslmode=disable', 'postgres://db:5432?sslmode=disable'],
    ['DB_URL', 'mongodb://app:${PASSWORD}@a,b/shop', 'mongodb://a,b'],
    ['DB_URL', 'redis://:x@hunter2@cache', 'redis://cache'],
    ['DB_URL', 'redis://cache?password=x@hunter2', null],
    ['DB_URL', 'app:hunter2@tcp(db)/shop', null],
    ['HOOK_URL', 'https://hooks.example/hunter2', 'https://hooks.example'],
    ['API_KEY', 'hunter2', null],
    ['SECRET_ENV', 'hunter2', null],
    ['SECRET_FOR_SERVER', 'hunter2', null],
    ['STRIPE', 'hunter2', null],
    ['TOKEN_SERVICE_URL', 'http://tokens', 'http://tokens'],
  ])('keeps secrets out of %s=%s', (name, value, expected) => {
    const service = { image: 'a', command: 'run --password hunter2', environment: { [name]: value } };
    const deployment = read({ 'compose.yaml': JSON.stringify({ services: { a: service } }) });
    expect(values(deployment.otherWorkloads[0]?.environment)).toEqual({ [name]: expected });
    expect(JSON.stringify(deployment)).not.toContain('hunter2');
  });

  it.each([
    ['services:\n  a: b: c\n', 2],
    ['services: &a { a: *a }', 1],
    ['services: { a: { extends: a } }', 1],
    ['web: { image: a }', 1],
  ])('reports %j as broken', (text, line) => {
    expect(blindSpots(read({ 'compose.yaml': text }))).toEqual([`broken compose.yaml:${String(line)}`]);
  });
});

describe('a Dockerfile', () => {
  it('gives the settings of its final stage', () => {
    const dockerfile = `FROM node AS base
      ENV DB_HOST=db
      FROM base
      STOPSIGNAL SIGINT
      HEALTHCHECK --interval=5s CMD wget -q localhost:3000/up
      CMD node dist/main.js`;
    expect(read({ ...CART, 'cart/Dockerfile': dockerfile }).services[0]?.image).toMatchObject({
      environment: [{ name: 'DB_HOST', value: 'db', at: { line: 2 } }],
      stopSignal: { value: 'SIGINT' },
      healthcheck: { path: { value: '/up' } },
    });
  });

  it('is a blind spot without FROM', () => {
    expect(blindSpots(read({ Dockerfile: 'CMD ["node' }))).toEqual(['broken Dockerfile:1']);
  });
});
