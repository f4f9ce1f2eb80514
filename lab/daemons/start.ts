import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { until } from '../harness/until.ts';
import { freePort } from '../servers/listen.ts';
import { consul } from './consul.ts';
import { findProgram, launch, takesConnections, type DaemonKind, type DaemonName } from './daemon.ts';
import { etcd } from './etcd.ts';
import { mariadb } from './mariadb.ts';
import { memcached, mosquitto, nats } from './plain.ts';
import { mongodb } from './mongodb.ts';
import { postgres } from './postgres.ts';
import { rabbitmq } from './rabbitmq.ts';
import { redis } from './redis.ts';
import { zookeeper } from './zookeeper.ts';

const KINDS: Readonly<Record<DaemonName, DaemonKind>> = {
  redis,
  postgres,
  etcd,
  consul,
  zookeeper,
  mysql: mariadb,
  memcached,
  nats,
  mosquitto,
  mongodb,
  rabbitmq,
};

const kindOf = (server: DaemonName | DaemonKind): DaemonKind => (typeof server === 'string' ? KINDS[server] : server);

export interface Daemon {
  readonly port: number;
  readonly stop: () => void;
}

export interface RestartableDaemon extends Daemon {
  /** Ends the server, and keeps its data. */
  readonly halt: (signal: NodeJS.Signals) => Promise<void>;
  /** Starts it again on the same port. */
  readonly resume: () => Promise<void>;
}

/** Why the server cannot be had on this machine; undefined when it can. */
export function missing(server: DaemonName | DaemonKind): string | undefined {
  const { program, debian, conda = program, requires } = kindOf(server);
  const source = debian === undefined ? `conda-forge: ${conda}` : `Debian: ${debian}`;
  if (findProgram(program) === undefined) return `${program} is not installed (${source})`;
  return requires === undefined || existsSync(requires) ? undefined : `${requires} is not installed (${source})`;
}

/** Starts a real server on a free port of 127.0.0.1, with a folder of its own that goes with it. */
export async function start(server: DaemonName | DaemonKind): Promise<RestartableDaemon> {
  const kind = kindOf(server);
  const program = findProgram(kind.program);
  if (program === undefined) throw new Error(missing(kind));
  const folder = mkdtempSync(path.join(tmpdir(), `lab-${kind.program}-`));
  const port = await freePort();
  const command = await kind.command({ program, port, folder });
  let child = await launch(command, port, kind);
  return {
    port,
    halt: async (signal) => {
      child.kill(signal);
      await until(`${kind.program} has ended`, () => child.exitCode !== null || child.signalCode !== null);
      await until(`${kind.program} has freed its port`, async () => !(await takesConnections(port)));
    },
    resume: async () => {
      child = await launch(command, port, kind);
    },
    stop: () => {
      child.kill(kind.stopSignal ?? 'SIGKILL');
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
