import { eventually } from '../eventually.ts';
import { request } from '../request.ts';
import type { Scenario } from '../scenario.ts';

/** The flagged file never catches up, so its run always waits this long. */
const RECOVERY_MS = 12_000;
const DELIVERY_MS = 60_000;

export const etcdCompactedWatch: Scenario = {
  server: 'etcd',
  rule: 'no-one-shot-watch',
  observed: { label: 'Version in the service' },
  correct: '5',
  run: async ({ port, start, record }) => {
    const service = await start();
    const sees = (version: string, ms: number): Promise<boolean> =>
      eventually(ms, async () => (await service.call('currentVersion')) === version);
    const observe = async (event: string): Promise<void> => {
      record(event, String(await service.call('currentVersion')));
    };
    const reconnect = (): void => {
      service.link.disconnect();
      service.link.restore();
    };

    await publish(port, '0');
    await service.call('follow');
    await publish(port, '1');
    await sees('1', DELIVERY_MS);
    await observe('Version 1 is published');

    service.link.silence();
    await publish(port, '2');
    reconnect();
    await sees('2', DELIVERY_MS);
    await observe('Version 2 is published during an outage, and the service reconnects');

    service.link.silence();
    await publish(port, '3');
    await request(port, 'POST', '/v3/kv/compaction', { revision: await publish(port, '4'), physical: true });
    reconnect();
    const hasRecovered = await sees('4', RECOVERY_MS);
    await observe('Versions 3 and 4 are published during an outage, etcd compacts its history, and the service reconnects');

    await publish(port, '5');
    await sees('5', hasRecovered ? DELIVERY_MS : 1000);
    await observe('Version 5 is published');
  },
};

/** Resolves to the revision of the write. */
async function publish(port: number, version: string): Promise<string> {
  const reply = await request(port, 'POST', '/v3/kv/put', { key: btoa('config/version'), value: btoa(version) });
  return (reply as { header: { revision: string } }).header.revision;
}
