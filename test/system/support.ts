/** Builds small repositories of services and manifests, and reviews them through the command line. */
import { expect } from 'vitest';
import { stringify } from 'yaml';
import { analyse } from '../../src/engine/analyse.ts';
import type { ItemReview, Review } from '../../checklist/index.ts';
import type { Analysis } from '../../src/engine/result.ts';
import { runCli } from '../support/run-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { analysisOf, madeFrom } from '../support/system-model.ts';

export type Files = Readonly<Record<string, string>>;

/** Every review is also checked against its schema and its own tables. */
export async function reviewOf(files: Files, ...flags: readonly string[]): Promise<Review> {
  let analysis: Analysis | undefined;
  const { code, stdout, stderr } = await runCli(['review', '--format', 'json', ...flags], {
    cwd: scratch({ '.git/': '', ...files }),
    analyse: async (...request) => (analysis = await analyse(...request)),
  });
  expect(code, stderr).toBe(0);
  const review = madeFrom(analysis, JSON.parse(stdout) as Review);
  expect(violations('review', review)).toEqual([]);
  expect(contradictions(review)).toEqual([]);
  return review;
}

export function without(files: Files, ...paths: readonly string[]): Files {
  return Object.fromEntries(Object.entries(files).filter(([path]) => !paths.includes(path)));
}

/** Items whose verdict the tables of the same report refute. */
function contradictions(review: Review): readonly string[] {
  const { serviceDependencies: rows, services, systemRisks } = review;
  const locks = analysisOf(review).sites.flatMap((file) => file.locks);
  const retries = rows.flatMap((row) => row.retries).filter(({ attempts }) => attempts !== 1);
  const repeated = retries.filter(({ attempts }) => attempts !== 2);
  const showsFault = {
    '1.1': rows.some(({ timeouts }) => timeouts.some(({ state }) => state === 'none')),
    '2.1': rows.some(({ peerKind, breaker }) => peerKind === 'service' && breaker === 'none'),
    '3.1': retries.some(({ attempts }) => attempts === 'endless'),
    '3.2': repeated.some(({ backoff }) => backoff === 'none' || backoff === 'constant'),
    '3.3': repeated.some(({ jitter }) => jitter === 'no'),
    '3.4': rows.some(({ idempotency }) => idempotency === 'writes without a key'),
    '7.1': locks.some(({ ttl }) => ttl.kind === 'none'),
    '9.5': services.some(({ analysed, replicas }) => analysed && replicas === 1),
  };
  const applicable = [
    ...(retries.length > 0 ? ['3.1', '3.2', '3.3', '3.4', '3.5', '3.6', '3.7'] : []),
    ...(rows.some(({ consumes }) => consumes.length > 0) ? ['3.8'] : []),
  ];
  const verdictOf = (id: string): string => itemOf(review, id).verdict;
  return [
    ...Object.entries(showsFault)
      .filter(([id, shown]) => shown && ['pass', 'n/a'].includes(verdictOf(id)))
      .map(([id]) => id),
    ...applicable.filter((id) => verdictOf(id) === 'n/a'),
    ...systemRisks.flatMap(({ items }) => items).filter((id) => verdictOf(id) !== 'fail'),
  ];
}

export function itemOf({ guidelines }: Review, id: string): ItemReview {
  const found = guidelines.flatMap(({ items }) => items).find((item) => item.id === id);
  if (found === undefined) throw new Error(`no item ${id}`);
  return found;
}

/** The notes of what fails an item. */
export function failures(review: Review, id: string): readonly string[] {
  return itemOf(review, id)
    .evidence.filter(({ verdict }) => verdict === 'breaks')
    .map(({ note }) => note);
}

/** A service with a Dockerfile. */
export function service(name: string, code: string, dependencies: Files = {}): Files {
  return {
    [`${name}/package.json`]: JSON.stringify({ name, dependencies }),
    [`${name}/Dockerfile`]: 'FROM node:22\nCOPY . .\nCMD ["node", "main.js"]\n',
    [`${name}/main.js`]: code,
  };
}

/** An Express service; its code can use `app` and `server`. */
export function server(name: string, code = '', dependencies: Files = {}): Files {
  const start =
    "import express from 'express';\nconst app = express();\nconst server = app.listen(3000);\napp.get('/about', (req, res) => res.end());\n";
  return service(name, start + code, dependencies);
}

/** A request with a timeout. */
export function get(url: string, ms = 1000): string {
  return `fetch(\`${url}\`, { signal: AbortSignal.timeout(${ms}) })`;
}

/** A route that waits for an expression. */
export function route(path: string, awaited: string, method = 'get'): string {
  return `app.${method}('${path}', async (req, res) => { res.json(await ${awaited}); });\n`;
}

/** Declares `load`, which makes three attempts. */
export function retrying(call: string): string {
  return `import pRetry from 'p-retry';\nconst load = () => pRetry(() => ${call}, { retries: 2, randomize: true });\n`;
}

export function resource(apiVersion: string, kind: string, name: string, spec: object, metadata: object = {}): Files {
  return {
    [`k8s/${name}-${kind.toLowerCase()}.yaml`]: stringify(
      { apiVersion, kind, metadata: { name, ...metadata }, spec },
      { aliasDuplicateObjects: false },
    ),
  };
}

interface WorkloadOptions {
  readonly replicas?: number;
  readonly env?: Files;
  readonly container?: object;
  readonly pod?: object;
}

/** A Deployment and its Service. */
export function workload(name: string, { replicas = 2, env = {}, container, pod }: WorkloadOptions = {}): Files {
  const labels = { app: name };
  const containers = [
    { name, image: `shop/${name}`, env: Object.entries(env).map(([key, value]) => ({ name: key, value })), ...container },
  ];
  return {
    ...resource('apps/v1', 'Deployment', name, {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers, ...pod } },
    }),
    ...resource('v1', 'Service', name, { selector: labels, ports: [{ port: 80 }] }),
  };
}

export function istio(kind: string, name: string, spec: object): Files {
  return resource(`${kind === 'PeerAuthentication' ? 'security' : 'networking'}.istio.io/v1`, kind, name, spec);
}

export function ingress(name: string, path: string, seconds: number): Files {
  const paths = [{ path, pathType: 'Prefix', backend: { service: { name, port: { number: 80 } } } }];
  const annotations = { 'nginx.ingress.kubernetes.io/proxy-read-timeout': String(seconds) };
  return resource(
    'networking.k8s.io/v1',
    'Ingress',
    `${name}-${seconds}`,
    { ingressClassName: 'nginx', rules: [{ http: { paths } }] },
    { annotations },
  );
}

/** A Lambda handler whose one request can take five seconds. */
export const lambda: Files = {
  'package.json': '{ "name": "mailer" }',
  'src/send.js': `export async function run(event) { await ${get('https://mail.acme.dev/status', 5000)}; }`,
};

/** That handler behind an SQS queue, in a SAM template that also has a second queue. */
export function sam(queue: object, timeout = 10): Files {
  const events = { Jobs: { Type: 'SQS', Properties: { Queue: { 'Fn::GetAtt': ['Jobs', 'Arn'] } } } };
  const resources = {
    Send: {
      Type: 'AWS::Serverless::Function',
      Properties: { Runtime: 'nodejs22.x', CodeUri: '.', Handler: 'src/send.run', Timeout: timeout, Events: events },
    },
    Jobs: { Type: 'AWS::SQS::Queue', Properties: { QueueName: 'jobs', VisibilityTimeout: 60, ...queue } },
    DeadLetters: { Type: 'AWS::SQS::Queue' },
  };
  return { ...lambda, 'template.yaml': stringify({ Transform: 'AWS::Serverless-2016-10-31', Resources: resources }) };
}

/** `a -> b` for a request, `a ~> b` for a message, with `?` if it is inferred. */
export function edges({ serviceDependencies }: Review): readonly string[] {
  return serviceDependencies
    .filter(({ peerKind }) => peerKind === 'service')
    .map((row) => `${row.service} ${row.kind === 'sync' ? '->' : '~>'} ${row.peer}${row.inferred ? '?' : ''}`)
    .sort();
}
