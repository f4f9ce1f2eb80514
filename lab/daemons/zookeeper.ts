import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import type { DaemonKind } from './daemon.ts';

const JARS = [
  'zookeeper',
  'zookeeper-jute',
  'log4j-1.2',
  'slf4j-api',
  'slf4j-nop',
  'netty-all',
  'netty-handler',
  'netty-common',
  'netty-transport',
  'commons-cli',
  'commons-io',
  'snappy-java',
  'metrics-core',
];

/** With a tick of 200 ms, the server grants sessions of at most 4 s unless `settings` say otherwise. */
export const zookeeperWith = (settings: readonly string[]): DaemonKind => ({
  program: 'java',
  debian: 'zookeeper, default-jre-headless',
  requires: '/usr/share/java/zookeeper.jar',
  command: ({ program, port, folder }) => {
    const config = path.join(folder, 'zoo.cfg');
    const lines = [
      'tickTime=200',
      `dataDir=${folder}`,
      `clientPort=${port}`,
      'clientPortAddress=127.0.0.1',
      'admin.enableServer=false',
      'minSessionTimeout=400',
      ...settings,
    ];
    writeFileSync(config, `${lines.join('\n')}\n`);
    const classPath = JARS.map((jar) => `/usr/share/java/${jar}.jar`).join(':');
    return { program, args: ['-cp', classPath, 'org.apache.zookeeper.server.ZooKeeperServerMain', config] };
  },
  ready: isServing,
});

export const zookeeper = zookeeperWith([]);

/** The port opens before the server accepts sessions. */
function isServing(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    let status = '';
    const socket = connect(port, '127.0.0.1', () => socket.write('srvr'));
    socket.setTimeout(2000, () => socket.destroy());
    socket.on('data', (chunk: Buffer) => (status += chunk.toString()));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => resolve(status.includes('Mode: standalone')));
  });
}
