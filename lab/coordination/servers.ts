/** The coordination servers, and how an example finds each. */
import { consul } from '../daemons/consul.ts';
import type { DaemonKind } from '../daemons/daemon.ts';
import { etcd } from '../daemons/etcd.ts';
import { zookeeperWith } from '../daemons/zookeeper.ts';

export type ServerName = 'etcd' | 'zookeeper' | 'consul';

interface Server {
  readonly daemon: DaemonKind;
  readonly environment: (port: number) => NodeJS.ProcessEnv;
}

export const SERVERS: Readonly<Record<ServerName, Server>> = {
  etcd: { daemon: etcd, environment: (port) => ({ ETCD_HOSTS: `http://127.0.0.1:${port}` }) },
  zookeeper: {
    // Less than the examples ask for, so they must use the granted timeout.
    daemon: zookeeperWith(['maxSessionTimeout=15000']),
    environment: (port) => ({ ZOOKEEPER_HOSTS: `127.0.0.1:${port}` }),
  },
  consul: { daemon: consul, environment: (port) => ({ CONSUL_HOST: '127.0.0.1', CONSUL_PORT: String(port) }) },
};
