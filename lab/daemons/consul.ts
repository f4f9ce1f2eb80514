import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '../servers/listen.ts';
import type { DaemonKind } from './daemon.ts';

export const consul: DaemonKind = {
  program: 'consul',
  command: async ({ program, port, folder }) => {
    const file = path.join(folder, 'consul.json');
    const config = {
      node_name: 'lab',
      bind_addr: '127.0.0.1',
      client_addr: '127.0.0.1',
      disable_update_check: true,
      connect: { enabled: false },
      ports: { http: port, server: await freePort(), serf_lan: await freePort(), serf_wan: -1, dns: -1, grpc: -1 },
    };
    writeFileSync(file, JSON.stringify(config));
    return { program, args: ['agent', '-dev', '-config-file', file], environment: { CHECKPOINT_DISABLE: '1' } };
  },
  // A session needs the node's own health check, which is registered after the port opens.
  ready: (port) =>
    fetch(`http://127.0.0.1:${port}/v1/health/node/lab`, { signal: AbortSignal.timeout(5000) })
      .then(async (response) => (await response.text()).includes('passing'))
      .catch(() => false),
};
