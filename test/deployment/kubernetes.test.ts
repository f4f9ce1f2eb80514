import { describe, expect, it } from 'vitest';
import { CART, blindSpots, cartManifest, object, read, values } from './read.ts';

describe('Kubernetes manifests', () => {
  it('names a job by its generateName, without the trailing dash', () => {
    const job = object('Job', 'sweep-', 'template: { spec: { containers: [{ image: acme/cart }] } }').replace('name:', 'generateName:');
    const { services } = read({ ...CART, 'k8s/sweep.yaml': job });
    expect(services.flatMap(({ workloads }) => workloads.map(({ name }) => name))).toContain('sweep');
  });

  it('joins a workload with the objects that refer to it', () => {
    const workload = read({
      ...CART,
      'k8s/cart.yaml': cartManifest(`readinessProbe: { httpGet: { path: "/ready?full" }, periodSeconds: 2 }
lifecycle: { preStop: { exec: { command: [sh, -c, sleep 5] } } }
envFrom: [{ configMapRef: { name: shop } }, { secretRef: { name: shop } }]
env:
  - { name: STOCK_URL, value: "http://$(STOCK_HOST)" }
  - { name: PEER_HOST, valueFrom: { configMapKeyRef: { name: shop, key: STOCK_HOST } } }
  - { name: DB_URL, valueFrom: { secretKeyRef: { name: shop, key: STOCK_HOST } } }`),
      'k8s/config.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop }\ndata: { STOCK_HOST: stock }',
      'k8s/scale.yaml':
        object('HorizontalPodAutoscaler', 'a', 'scaleTargetRef: { name: other }, minReplicas: 9') +
        object('HorizontalPodAutoscaler', 'b', 'scaleTargetRef: { name: cart }, minReplicas: 2') +
        object('PodDisruptionBudget', 'c', 'selector: { matchLabels: { app: cart } }'),
    }).services[0]?.workloads[0];
    expect(workload).toMatchObject({
      replicas: { value: 1, platformDefault: true },
      autoscaler: { minReplicas: { value: 2, at: { path: 'k8s/scale.yaml', line: 9 } } },
      disruptionBudget: { line: 11 },
      probes: [{ kind: 'readiness', path: { value: '/ready' }, at: { line: 12 } }],
      preStop: { sleepMs: 5000 },
      unresolvedEnvironment: [{ line: 14 }],
    });
    expect(workload?.hosts).toContain('cart-srv.default.svc.cluster.local');
    expect(values(workload?.environment)).toEqual({ STOCK_HOST: 'stock', STOCK_URL: 'http://stock', PEER_HOST: 'stock', DB_URL: null });
  });

  it('reads gateways and Istio policies', () => {
    const route = 'route: [{ destination: { host: cart-srv } }]';
    const { routes, mesh } = read({
      ...CART,
      'all.yaml':
        cartManifest() +
        object('Ingress', 'a', 'ingressClassName: nginx, defaultBackend: { service: { name: cart-srv } }') +
        object('HTTPRoute', 'b', 'rules: [{ backendRefs: [{ name: cart-srv }], timeouts: { request: 8s } }]') +
        object('VirtualService', 'c', `gateways: [edge], hosts: ["*"], http: [{ ${route}, timeout: 0s }]`) +
        object('VirtualService', 'd', `hosts: [cart-srv], http: [{ ${route}, timeout: 1.5s, retries: { attempts: 3 } }]`) +
        object('DestinationRule', 'e', 'host: cart-srv.shop.svc.cluster.local, trafficPolicy: { outlierDetection: {} }') +
        object('PeerAuthentication', 'f', 'mtls: { mode: STRICT }') +
        object('PeerAuthentication', 'g', 'selector: { matchLabels: { app: cart } }, mtls: { mode: DISABLE }'),
    });
    expect(routes.map(({ kind, service, timeoutMs }) => [kind, service, timeoutMs?.value])).toEqual([
      ['ingress', 'cart', 60_000],
      ['gateway-api', 'cart', 8000],
      ['istio', 'cart', undefined],
    ]);
    expect(mesh.routes).toMatchObject([{ service: 'cart', timeoutMs: { value: 1500 }, retries: { value: 3 } }]);
    expect(mesh.destinations).toMatchObject([{ service: 'cart', outlierDetection: { path: 'all.yaml' } }]);
    expect(mesh.authentication.map(({ mode, hosts }) => [mode.value, hosts[0]])).toEqual([
      ['STRICT', undefined],
      ['DISABLE', 'cart-srv'],
    ]);
  });

  it('keeps the sound documents of a broken file', () => {
    const deployment = read({ ...CART, 'all.yaml': `a: b: c\n---\n${cartManifest()}`, 'unrelated.yaml': 'a: b: c' });
    expect(blindSpots(deployment)).toEqual(['broken all.yaml:1']);
    expect(deployment.services[0]?.workloads).toHaveLength(1);
  });
});

describe('kustomize', () => {
  it('gives one workload for each overlay and none for the base', () => {
    const deployment = read({
      ...CART,
      'base/cart.yaml': cartManifest('livenessProbe: { tcpSocket: { port: 80 } }'),
      'base/kustomization.yaml': 'resources: [cart.yaml]',
      'extra/kustomization.yaml': 'kind: Component\nconfigMapGenerator: [name: b]\npatches: [path: ../prod/env.yaml]',
      'dev/kustomization.yaml': 'resources: [../base]',
      'prod/env.yaml': object(
        'Deployment',
        'cart',
        'template: { spec: { containers: [{ name: main, envFrom: [configMapRef: { name: a }] }] } }',
      ),
      'prod/kustomization.yaml': `resources: [../base]
namePrefix: eu-
namespace: shop
replicas: [{ name: cart, count: 4 }]
configMapGenerator: [{ name: a, literals: [DB_HOST=db] }]
patches:
  - path: env.yaml
  - target: { kind: Deployment, name: ca.* }
    patch: |
      - { op: remove, path: /spec/template/spec/containers/1/livenessProbe }
      - { op: add, path: /spec/template/spec/terminationGracePeriodSeconds, value: 45 }`,
    });
    const [dev, prod, base] = deployment.services[0]?.workloads.toSorted((a, b) => a.name.localeCompare(b.name)) ?? [];
    expect(dev).toMatchObject({ development: true, replicas: { value: 1 }, probes: [{ mechanism: 'tcp' }] });
    expect(prod).toMatchObject({
      replicas: { value: 4 },
      probes: [],
      environment: [{ value: 'db' }],
      gracePeriodMs: { value: 45_000, at: { path: 'prod/kustomization.yaml', line: 11 } },
    });
    expect(prod?.hosts).toContain('eu-cart-srv.shop');
    expect([base, deployment.blindSpots]).toEqual([undefined, []]);
  });

  it.each([
    ['resources: [https://git.example/base]', 'external'],
    ['resources: [.]', 'broken'],
    ['resources: a: b', 'broken'],
    ['helmCharts: [name: a]', 'unsupported'],
  ])('names %j as a blind spot', (text, kind) => {
    expect(blindSpots(read({ 'kustomization.yaml': text }))).toEqual([`${kind} kustomization.yaml:1`]);
  });
});
