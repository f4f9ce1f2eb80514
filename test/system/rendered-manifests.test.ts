import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyse, buildReview, InputError, type Review } from '../../src/index.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { get, itemOf, reviewOf, route, server } from './support.ts';

const fixture = (name: string): string => readFileSync(path.join(import.meta.dirname, '../../fixtures/rendered', name), 'utf8');
const SOURCES = ['chart/Chart.yaml', 'chart/values.yaml', 'chart/templates/cart.yaml', 'k8s/kustomization.yaml', 'k8s/cart.yaml'];
const CODE = { '.git/': '', ...server('cart', route('/stock', get('${process.env.STOCK_URL}/items'))) };
const SHOP = { ...CODE, ...Object.fromEntries(SOURCES.map((name) => [name, fixture(`source/${name}`)])), 'helmfile.yaml': '' };
const HELM = fixture('output/helm.yaml');
const KUSTOMIZE = fixture('output/kustomize.yaml');
const COMPOSE = fixture('output/compose.yaml');

describe('review --manifests', () => {
  it('is what the blind spots of Helm and kustomize point to', async () => {
    const { blindSpots } = await reviewOf(SHOP);
    expect(blindSpots.filter(({ reason }) => reason.includes('--manifests')).map((spot) => spot.path)).toEqual([
      'chart/templates/cart.yaml',
      'k8s/kustomization.yaml',
    ]);
  });

  it.each([
    ['helm.yaml', 3],
    ['kustomize.yaml', 4],
    ['compose.yaml', 5],
    ['compose.json', 5],
  ])('judges %s alone', async (name, replicas) => {
    const review = await reviewOf({ ...SHOP, [name]: fixture(`output/${name}`) }, '--manifests', name);
    expect(review.services).toMatchObject([{ replicas, variant: { judged: name, others: ['chart', 'k8s'] } }]);
    expect(itemOf(review, '1.6').evidence).toMatchObject([{ verdict: 'holds' }]);
    expect(review.blindSpots).toEqual([]);
    expect(itemOf(review, '9.5').verdict).toBe('pass');
    expect(JSON.stringify(review)).not.toMatch(/hunter2|aHVudGVyMg|\/srv\//);
  });

  it('is not needed for a kustomize replacement of an image tag', async () => {
    const target = "{ fieldPaths: [spec.template.spec.containers.0.image], options: { delimiter: ':', index: 1 } }";
    const kustomization = `resources: [cart.yaml]\nreplacements: [{ targets: [${target}] }]`;
    expect((await reviewOf({ ...CODE, 'k8s/cart.yaml': KUSTOMIZE, 'k8s/kustomization.yaml': kustomization })).blindSpots).toEqual([]);
  });

  it('calls nothing fixed because another variant was judged', async () => {
    const files = { ...CODE, 'dev.yaml': HELM.replace('replicas: 3', 'replicas: 1'), 'prod.yaml': HELM };
    const earlier = JSON.stringify(await reviewOf(files, '--manifests', 'dev.yaml'));
    const { changes } = await reviewOf({ ...files, 'old.json': earlier }, '--manifests', 'prod.yaml', '--since', 'old.json');
    expect(changes).toMatchObject({ fixed: [], verdicts: [], notCompared: [{ in: 'earlier', count: 1 }] });
  });

  it('shows no excerpt of the input', async () => {
    const cwd = scratch({ ...CODE, 'out.yaml': HELM.replace('replicas: 3', 'replicas: 1') });
    const { stdout } = await runCli(['review', '--manifests', 'out.yaml', '--format', 'html'], { cwd, analyse });
    expect(stdout).toContain('out.yaml');
    expect(stdout).not.toMatch(/hunter2|kind: Deployment/);
  });

  it('reads what PowerShell saved outside the repository on another machine', async () => {
    const file = path.join(scratch({}), 'out.yaml');
    writeFileSync(file, `\uFEFF${COMPOSE.replace('/srv/shop/cart', 'C:\\src\\shop\\cart').replaceAll('\n', '\r\n')}`, 'utf16le');
    expect((await reviewOf(CODE, '--manifests', file)).services).toMatchObject([{ replicas: 5, variant: { judged: '(out.yaml)' } }]);
  });

  it('joins standard input with a file, and names the services that neither deploys', async () => {
    const cwd = scratch({ ...CODE, ...server('pay'), ...server('mail'), 'pay.yaml': KUSTOMIZE.replaceAll('cart', 'pay') });
    const stdin = `Pulled: registry.example/shop:1\nDigest: sha256:0\n${HELM}`;
    const argv = ['review', '--format=json', '--manifests', '-', '--manifests=pay.yaml'];
    const { stdout, stderr } = await runCli(argv, { cwd, analyse, stdin });
    expect((JSON.parse(stdout) as Review).services.map(({ variant }) => variant?.judged)).toEqual(['(stdin)', undefined, 'pay.yaml']);
    expect(stderr).toContain('No workload in the rendered manifests matches mail.');
  });

  it.each([
    ['(stdin) is empty', '---\n# Source: a\n'],
    ['(stdin):1: not valid YAML', 'password: "hunter2'],
    ['(stdin):1: neither a Kubernetes object nor a compose project', 'Error: hunter2 was refused'],
    ['no workload was found', 'apiVersion: v1\nkind: Secret\nstringData: { a: hunter2 }'],
    ['a template expression', HELM.replace('replicas: 3', 'replicas: {{ .Values.replicas }}')],
    ['a top-level key is repeated', KUSTOMIZE + KUSTOMIZE],
    ['(stdin):2: this compose file needs other files', 'services:\n  cart: { scale: 2 }'],
    ['is not text', 'k\0i\0n\0d\0'],
    ['nested more than', '['.repeat(300)],
  ])('stops before the analysis with: %s', async (message, stdin) => {
    const result = await runCli(['review', '--manifests', '-'], { cwd: scratch(CODE), stdin });
    expect(result).toMatchObject({ code: 2, stdout: '', asked: undefined });
    expect(result.stderr).toContain(message);
    expect(result.stderr).not.toContain('hunter2');
  });

  it.each([
    ['none.yaml', 'there is no such file'],
    ['cart', 'it is a directory'],
  ])('rejects the path %s', async (file, message) => {
    const { code, stderr } = await runCli(['review', '--manifests', file], { cwd: scratch(CODE) });
    expect([code, stderr]).toEqual([2, expect.stringContaining(`${file}: ${message}`)]);
  });

  it('is an option of buildReview', async () => {
    const analysis = await analyse({ root: scratch(SHOP), preset: 'all' });
    expect(buildReview(analysis, { manifests: [{ name: 'eu', text: HELM }] }).services).toMatchObject([{ replicas: 3 }]);
    expect(() => buildReview(analysis, { manifests: [{ name: 'eu', text: '' }] })).toThrow(InputError);
    expect(() => buildReview(analysis, { manifests: ['out.yaml'] as never })).toThrow(InputError);
  });
});
