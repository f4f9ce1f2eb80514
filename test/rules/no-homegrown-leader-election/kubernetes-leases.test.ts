import { describe, expect, it } from 'vitest';
import { itemOf, reviewOf, server } from '../../system/support.ts';

const head = `import * as k8s from '@kubernetes/client-node';
const api = new k8s.KubeConfig().makeApiClient(k8s.CoordinationV1Api);
const where = { name: 'digest', namespace: 'jobs' };
const me = process.env.HOSTNAME;
let isLeader = false;\n`;
const spec = '{ holderIdentity: me, leaseDurationSeconds: 15, renewTime: new k8s.V1MicroTime() }';
const fresh = `{ metadata: { name: 'digest' }, spec: ${spec} }`;
const create = `let lease = await api.createNamespacedLease({ ...where, body: ${fresh} }); isLeader = true;\n`;
const replace = 'lease = await api.replaceNamespacedLease({ ...where, body: lease });';
const renew = `lease.spec.renewTime = new k8s.V1MicroTime(); ${replace}`;
const every = (work: string, handler = 'isLeader = false;', ms = 3000): string =>
  `setInterval(async () => { try { ${work} } catch (error) { ${handler} } }, ${ms});\n`;
const patch = (body: string): string => `await api.patchNamespacedLease({ ...where, body: ${body} }); isLeader = true;`;
const takeHolder = "{ op: 'replace', path: '/spec/holderIdentity', value: me }";
const takeOver = `async function tryBecomeLeader() {
  const { body: lease } = await api.readNamespacedLease('digest', 'jobs');
  if (lease.spec.holderIdentity && lease.spec.holderIdentity !== me) return;
  Object.assign(lease.spec, ${spec});
  await api.replaceNamespacedLease('digest', 'jobs', lease);
  isLeader = true;
}
await tryBecomeLeader();\n`;
const withDeadline = (ms: number, renewal = renew): string => `${create}let until = 0;
${every(`const sentAt = performance.now(); ${renewal} until = sentAt + ${ms};`, 'console.error(error);')}
setInterval(async () => { if (performance.now() < until) await fetch(process.env.DIGEST_URL, { method: 'POST' }); }, 1000);`;

describe('an election through a Kubernetes Lease', () => {
  it.each([
    ['created once', 'breaks', 'nothing renews', create],
    ['created once, in 0.x', 'breaks', 'nothing renews', `await api.createNamespacedLease('jobs', ${fresh});`],
    ['taken over once', 'breaks', 'nothing renews', takeOver],
    [
      'only released',
      'breaks',
      'nothing renews',
      `${create}process.on('SIGTERM', async () => { lease.spec.holderIdentity = ''; ${replace} });`,
    ],
    ['whose failures are only logged', 'breaks', 'Nothing stops', create + every(renew, 'console.error(error);')],
    ['taken by a merge patch', 'breaks', 'resourceVersion', every(patch(`{ spec: ${spec} }`))],
    ['taken by a JSON patch', 'breaks', 'resourceVersion', every(patch(`[${takeHolder}]`))],
    ['replaced without a version', 'breaks', '422', create + every(`await api.replaceNamespacedLease('digest', 'jobs', ${fresh});`)],
    [
      'patched with a version',
      'unknown',
      'deadline',
      create + every(patch(`{ metadata: { resourceVersion: lease.metadata.resourceVersion }, spec: ${spec} }`)),
    ],
    ['patched with the metadata that was read', 'unknown', 'patch', create + every(patch(`{ ...lease, spec: ${spec} }`))],
    [
      'patched after a test',
      'unknown',
      'renewTime',
      every(patch(`[{ op: 'test', path: '/spec/holderIdentity', value: '' }, ${takeHolder}]`)),
    ],
    ['taken over in a timer', 'unknown', 'deadline', `${takeOver}setInterval(tryBecomeLeader, 3000);`],
    [
      'taken over by a scheduler',
      'unknown',
      'cannot tell',
      `import { schedule } from '@acme/jobs';\n${takeOver}schedule(tryBecomeLeader.bind(null));`,
    ],
    ['that steps down on failure', 'unknown', 'deadline', create + every(renew)],
    ['renewed too slowly', 'unknown', 'less often', create + every(renew, undefined, 20_000)],
    ['with a deadline', 'holds', 'deadline', withDeadline(10_000)],
    ['with a deadline beyond its duration', 'unknown', 'shorter', withDeadline(20_000)],
    ['with a deadline but the old renewTime', 'unknown', 'renewTime', withDeadline(10_000, replace)],
    [
      'with a deadline, renewing for any holder',
      'unknown',
      'holder',
      withDeadline(10_000, `lease = await api.readNamespacedLease(where); ${renew}`),
    ],
  ])('%s: %s', async (_, verdict, note, code) => {
    const review = await reviewOf(server('api', head + code));
    const { evidence } = itemOf(review, '7.6');
    expect(evidence).toMatchObject([{ verdict }]);
    expect(evidence[0]?.note).toContain(note);
    expect(JSON.stringify(review.pageTables)).toContain('(election)');
    expect(itemOf(review, '8.1').sites).toMatchObject({ holds: 1, breaks: 0 });
    expect(review.findings.map(({ rule }) => rule)).not.toContain('no-homegrown-leader-election');
  });

  it('is not assumed for a heartbeat', async () => {
    const review = await reviewOf(server('api', (head + create).replaceAll('isLeader', 'isAlive')));
    expect(itemOf(review, '7.6').evidence).toEqual([]);
  });
});
