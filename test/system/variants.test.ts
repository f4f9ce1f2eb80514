import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { blindSpots, cartManifest, object, read, values } from '../deployment/read.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { reviewOf, server, type Files } from './support.ts';

const manifest = (replicas: number | string): string => cartManifest().replace('spec:\n', `spec:\n  replicas: ${replicas}\n`);
const overlay = (name: string, count: number): Files => ({
  [`${name}/kustomization.yaml`]: `resources: [../base]\nreplicas: [{ name: cart, count: ${count} }]`,
});
const setting = (text: string): Files => ({ 'fallacies.config.yaml': `deployment:\n  ${text}` });
const cart = (fields: string): string => `services: { cart: { ${fields} } }`;

const BASE = { 'base/kustomization.yaml': 'resources: [cart.yaml]', 'base/cart.yaml': manifest(2) };
const CHART = { 'c/Chart.yaml': 'name: shop', 'c/values.yaml': 'count: 1', 'c/templates/cart.yaml': manifest('{{ .Values.count }}') };
const COMPOSE = { 'compose.yaml': cart('build: cart, scale: 2') };
const MERGED = 'compose.yaml + compose.prod.yaml';

describe('the judged variant', () => {
  it.each<[string, number, string[], Files]>([
    ['prod', 3, ['pre-prod', 'staging'], { ...BASE, ...overlay('prod', 3), ...overlay('staging', 1), ...overlay('pre-prod', 1) }],
    ['prod-eu, prod-us', 3, [], { ...BASE, ...overlay('prod-eu', 4), ...overlay('prod-us', 3) }],
    ['base', 2, ['dev'], { ...BASE, ...overlay('dev', 1) }],
    ['k8s/cart.prod.yaml', 3, ['k8s'], { 'k8s/cart.yaml': manifest(1), 'k8s/cart.prod.yaml': manifest(3) }],
    ['.github/k8s', 3, [], { '.github/k8s/cart.yaml': manifest(3), '.github/actions/cart.yaml': manifest(1) }],
    ['c + c/env/prod.yaml', 3, ['c + c/env/qa.yaml'], { ...CHART, 'c/env/prod.yaml': 'count: 3', 'c/env/qa.yaml': 'count: 2' }],
    ['c + deploy/prod/shop.yaml', 3, [], { ...CHART, 'deploy/prod/shop.yaml': 'count: 3' }],
    ['c + c/values-prod.yaml', 1, [], { ...CHART, 'c/values-prod.yaml': '' }],
    ['c + b.yaml + a.yaml', 5, [], { ...CHART, 'a.yaml': 'count: 5', 'b.yaml': 'count: 4', ...setting('valuesFiles: [b.yaml, a.yaml]') }],
    [MERGED, 3, ['compose.yaml'], { ...COMPOSE, 'compose.prod.yaml': cart('scale: 3') }],
    [MERGED, 2, ['compose.yaml'], { ...COMPOSE, 'compose.prod.yaml': cart('image: cart, environment: [NODE_ENV=production]') }],
    ['compose.prod.yaml', 1, ['compose.yaml'], { ...COMPOSE, 'compose.prod.yaml': cart('image: cart, ports: [80]') }],
    [
      'compose.prod.yaml',
      1,
      ['compose.yaml'],
      {
        'compose.yaml': cart('build: cart, scale: 2, environment: { A: 1 }'),
        'compose.prod.yaml': cart('image: cart, environment: [A=2]'),
      },
    ],
    [
      'compose.prod.yaml',
      1,
      ['compose.yaml'],
      { ...COMPOSE, 'compose.prod.yaml': cart('image: cart'), 'README.md': 'docker compose -f compose.prod.yaml up' },
    ],
    [
      MERGED,
      2,
      ['compose.yaml'],
      {
        ...COMPOSE,
        'compose.prod.yaml': cart('image: cart, ports: [80]'),
        Makefile: 'up:\n\tdocker compose -f compose.yaml -f compose.prod.yaml up',
      },
    ],
    ['compose.yaml', 2, ['compose.yaml + compose.small.yaml'], { ...COMPOSE, 'compose.small.yaml': cart('scale: 1') }],
    [
      'compose.yaml + dev/a.yml',
      6,
      ['base'],
      {
        ...BASE,
        ...COMPOSE,
        'dev/a.yml': cart('scale: 6'),
        ...setting('composeFiles: [compose.yaml, dev/a.yml]'),
      },
    ],
  ])('is %s, with %i replicas', async (judged, replicas, others, files) => {
    const review = await reviewOf({ ...server('cart'), ...files });
    expect(review.services).toMatchObject([{ replicas, variant: { judged, others } }]);
    expect(review.blindSpots).toEqual([]);
  });

  it.each(['c/values-eu.yaml', 'helm/grafana/values-prod.yaml'])('does not guess that %s applies', (file) => {
    const deployment = read({ ...CHART, [file]: 'count: 3' });
    expect(deployment.otherWorkloads).toMatchObject([{ replicas: { value: 1 } }]);
    expect(blindSpots(deployment)).toEqual([`unsupported ${file}:1`]);
  });

  it.each<[string, Files]>([
    ['broken c/env/prod.yaml:1', { 'c/env/prod.yaml': 'count: [3' }],
    ['external c/charts/pay-1.0.0.tgz:1', { 'c/charts/pay-1.0.0.tgz': '' }],
    ['broken c/values.yaml:1', setting('composeFiles: [c/values.yaml]')],
    ['unmatched other.yaml:1', { 'other.yaml': 'a: 1', ...setting('valuesFiles: [other.yaml]') }],
    ['unsupported cart/fallacies.config.yaml:1', { 'cart/fallacies.config.yaml': 'deployment: { stage: live }' }],
  ])('names what it cannot use: %s', (spot, files) => {
    expect(blindSpots(read({ ...CHART, ...files }))).toContain(spot);
  });

  it('takes no policy or blind spot from staging', () => {
    const deployment = read({
      ...BASE,
      ...overlay('prod', 3),
      'staging/kustomization.yaml': 'resources: [../base, mesh.yaml, missing.yaml]',
      'staging/mesh.yaml': object('DestinationRule', 'cart', 'host: cart-srv'),
    });
    expect(deployment).toMatchObject({ mesh: { destinations: [] }, blindSpots: [] });
  });

  it.each(['valuesFiles', 'composeFiles'])('needs the files in %s', async (key) => {
    const { code, stderr } = await runCli(['review'], { cwd: scratch({ ...server('cart'), ...setting(`${key}: [no.yaml]`) }), analyse });
    expect([code, stderr]).toEqual([2, expect.stringContaining(`fallacies.config.yaml:2: deployment.${key} names 'no.yaml'`)]);
  });

  it.each([
    ['a.yaml', 'git ignores'],
    ['../a.yaml', 'is not a file in the repository'],
  ])('says why %s is not read', async (file, why) => {
    const cwd = scratch({ ...server('cart'), '.gitignore': '/a.yaml', 'a.yaml': '', ...setting(`valuesFiles: [${file}]`) });
    expect((await runCli(['review'], { cwd, analyse })).stderr).toContain(`'${file}', which ${why}`);
  });

  it('merges compose files as Compose does', () => {
    const { services } = read({
      ...server('cart'),
      ...setting('composeFiles: [compose.yaml, sub/b.yaml]'),
      'a.env': 'A=1',
      'b.env': 'B=2',
      'compose.yaml': cart('build: cart, env_file: a.env, volumes: ["data:/data"], environment: [C=3]'),
      'sub/b.yaml': cart('build: { args: [X=1] }, env_file: b.env, volumes: ["./e:/e:ro"], environment: !override [D=4]'),
    });
    expect(services).toMatchObject([{ directory: 'cart' }]);
    expect(values(services[0]?.workloads[0]?.environment)).toEqual({ A: '1', B: '2', D: '4' });
  });

  it.each([
    ['tier=web', 3],
    ['tier in (web,api),!canary', 3],
    ['tier notin (web)', 2],
    ['tier!=web', 2],
  ])('patches by %s', (selector, count) => {
    const patch = `{ target: { labelSelector: "${selector}" }, patch: "[{ op: add, path: /spec/replicas, value: 3 }]" }`;
    const { otherWorkloads } = read({
      ...BASE,
      'base/kustomization.yaml': 'resources: [cart.yaml]\nlabels: [{ pairs: { tier: web } }]',
      'prod/kustomization.yaml': `resources: [../base]\npatches: [${patch}]`,
    });
    expect(otherWorkloads).toMatchObject([{ replicas: { value: count } }]);
  });

  it.each(['pgbouncer', 'redis', 'helper'])('is judged by its own container, not by %s before it', (helper) => {
    expect(read({ 'cart.yaml': manifest(2).replaceAll('sql-proxy', helper) }).otherWorkloads).toMatchObject([{ image: 'cart' }]);
  });
});
