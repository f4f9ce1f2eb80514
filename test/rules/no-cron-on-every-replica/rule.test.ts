import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { checkBoth, write } from '../../cache/cached-check.ts';
import { scratch } from '../../support/scratch.ts';

const deployment = (name: string, replicas: number): string => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  template: { spec: { containers: [{ name: ${name}, image: shop, command: [node, src/${name}.js] }] } }
---`;

const AUTOSCALER = `
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: worker }
spec: { scaleTargetRef: { kind: Deployment, name: worker }, maxReplicas: 4 }`;

const SERVICE = {
  'package.json': '{ "name": "shop" }',
  Dockerfile: 'FROM node:22\nCOPY . .\nCMD ["node", "src/web.js"]',
  'src/web.js': "import express from 'express'; express().listen(3000);",
  'src/worker.js': `import cron from 'node-cron'; import { Pool } from 'pg';
    const pool = new Pool();
    cron.schedule('0 7 * * *', () => pool.query('UPDATE accounts SET credits = credits + 10'));`,
};

describe('no-cron-on-every-replica', () => {
  it.each([
    ['several replicas', deployment('worker', 2), 'finding'],
    ['an autoscaler', deployment('worker', 1) + AUTOSCALER, 'finding'],
    ['replicas of another service only', deployment('worker', 1) + deployment('web', 3), 'unguarded-schedule'],
    ['no workload', '', 'unguarded-schedule'],
  ])('with %s', async (_name, manifest, expected) => {
    const root = scratch({ ...SERVICE, 'k8s/shop.yaml': manifest });
    const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: ['no-cron-on-every-replica'], hotspots: true });
    expect([...findings.map(() => 'finding'), ...hotspots.map(({ source }) => source)]).toEqual([expected]);
  });

  it('follows added and edited manifests through the cache', async () => {
    const [root, cache] = [scratch({ ...SERVICE, '.git/': '' }), scratch()];
    const exitCode = async (): Promise<number> => (await checkBoth(root, cache, '--rule', 'no-cron-on-every-replica')).output.code;
    expect(await exitCode()).toBe(0);
    write(root, 'platform/shop.yaml', deployment('worker', 2));
    expect(await exitCode()).toBe(1);
    write(root, 'platform/shop.yaml', deployment('worker', 1));
    expect(await exitCode()).toBe(0);
  });
});
