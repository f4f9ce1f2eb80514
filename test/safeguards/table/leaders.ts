import type { BrokenTwin, Safeguard } from '../safeguard.ts';

const breaks = (fault: BrokenTwin['fault'], replace: BrokenTwin['replace']): BrokenTwin => ({ fault, replace, verdict: 'breaks' });
const unknown = (fault: BrokenTwin['fault'], replace: BrokenTwin['replace']): BrokenTwin => ({ fault, replace, verdict: 'unknown' });

const DEADLINE = { rule: 'require-lease-renewal', reason: 'the leader checks a monotonic deadline that ends before its lease' };
const POSTGRES = `
  import { Pool } from 'pg';
  const pool = new Pool();`;
const WRITE = "await pool.query('INSERT INTO digests DEFAULT VALUES');";

export const leaders: readonly Safeguard[] = [
  {
    ...DEADLINE,
    code: `${POSTGRES}
      import { Etcd3 } from 'etcd3';
      const etcd = new Etcd3();
      const presence = etcd.lease(60);
      const now = () => performance.now();
      let deadline = 0;
      export async function lead(id: string) {
        const lease = etcd.lease(15, { autoKeepAlive: false }); // site
        const { succeeded } = await etcd.if('leader', 'Create', '==', 0).then(lease.put('leader').value(id)).commit();
        if (!succeeded) return;
        setInterval(async () => {
          const sentAt = now();
          try { await lease.keepaliveOnce(); } catch { return; }
          deadline = sentAt + 10_000;
        }, 3000);
      }
      export async function send(users) {
        if (now() >= deadline) return;
        ${WRITE}
      }`,
    twins: [
      unknown('ineffective value', { 'performance.now': 'Date.now' }),
      unknown('too late', { 'sentAt + ': 'now() + ' }),
      unknown('too late', { '10_000': '15_000' }),
      unknown('too late', { '>= deadline': '>= deadline + 5000' }),
      unknown('too late', { '3000': '30_000' }),
      unknown('unresolved', { '10_000': 'Number(process.env.TERM_MS)' }),
      unknown('ineffective value', { 'let deadline = 0': 'let deadline = Infinity' }),
      breaks('another key', { 'lease.keepaliveOnce': 'presence.keepaliveOnce' }),
      unknown('another key', { 'await lease.keepaliveOnce': 'lease.keepaliveOnce(); await presence.keepaliveOnce' }),
      unknown('only on some paths', { 'catch { return; }': 'catch {}' }),
      unknown('only on some paths', { 'catch { return; }': 'catch { deadline += 3000; return; }' }),
      unknown('only on some paths', { 'keepaliveOnce()': 'keepaliveOnce().catch(console.error)' }),
      breaks('never read', { 'if (now() >= deadline) return;': '' }),
      unknown('never read', { 'deadline) return;': "deadline) console.warn('late');" }),
      unknown('inverted', { '>= deadline': '< deadline' }),
      unknown('only on some paths', { '>= deadline': '>= deadline && users.length > 1' }),
      unknown('too late', { [WRITE]: `await pool.query('SELECT 1'); ${WRITE}` }),
      unknown('too late', { [WRITE]: `for (const user of users) ${WRITE}` }),
      unknown('too late', { [WRITE]: `setInterval(async () => { ${WRITE} }, 1000);` }),
      unknown('too late', { [WRITE]: `${WRITE} await etcd.put('cursor').value(1);` }),
    ],
  },
  {
    ...DEADLINE,
    code: `${POSTGRES}
      import Consul from 'consul';
      export class Scheduler {
        consul = new Consul();
        renewedAt = -Infinity;
        async start() {
          this.session = (await this.consul.session.create({ ttl: '15s' })).ID; // site
          this.elected = await this.consul.kv.set({ key: 'leader', value: '', acquire: this.session });
          setInterval(() => this.renew(), 3000);
        }
        renew() {
          const sentAt = performance.now();
          this.consul.session.renew(this.session).then(() => this.record(sentAt), console.error);
        }
        record(time) { this.renewedAt = Math.max(this.renewedAt, time); }
        isLeader() { return this.elected && performance.now() - this.renewedAt < 10_000; }
        async tick() { while (this.isLeader()) await this.send(); }
        async send() { ${WRITE} }
      }`,
    twins: [
      unknown('another key', { 'renew(this.session)': 'renew(this.presence)' }),
      unknown('too late', { 'record(sentAt)': 'record(performance.now())' }),
      unknown('too late', { '15s': '10s' }),
      unknown('only on some paths', { '.then(': '.finally(' }),
      unknown('only on some paths', { '&&': '||' }),
      unknown('never read', { 'this.isLeader()': 'this.elected' }),
      unknown('never read', { 'isLeader() {': 'async isLeader() {' }),
    ],
  },
  {
    ...DEADLINE,
    code: `${POSTGRES}
      import zookeeper from 'node-zookeeper-client';
      import { assertLeader, extend } from './term';
      const client = zookeeper.createClient('zk:2181', { sessionTimeout: 30_000 });
      const other = zookeeper.createClient('zk:2181');
      client.create('/leader', zookeeper.CreateMode.EPHEMERAL, (taken) => { // site
        if (taken) return;
        setInterval(() => {
          const sentAt = performance.now();
          client.exists('/leader', (error) => {
            if (!error) extend(sentAt, client.getSessionTimeout());
          });
        }, 1000);
      });
      export async function send() {
        assertLeader();
        ${WRITE}
      }`,
    files: {
      'src/term.ts': `
        let deadline = 0;
        export function extend(sentAt, ttl) { deadline = sentAt + (ttl * 2) / 3; }
        export function assertLeader() { if (deadline <= performance.now()) throw new Error('not the leader'); }`,
    },
    twins: [
      unknown('another key', { 'client.exists': 'other.exists' }),
      unknown('only on some paths', { 'if (!error) ': '' }),
      unknown('unresolved', { 'client.getSessionTimeout()': '30_000' }),
      unknown('too late', { 'client.getSessionTimeout()': 'client.getSessionTimeout() * 1.5' }),
      unknown('never read', { 'assertLeader();': '' }),
    ],
  },
];
