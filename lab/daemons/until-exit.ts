import { constants } from 'node:os';
import type { DaemonKind, DaemonName } from './daemon.ts';
import { start, type RestartableDaemon } from './start.ts';

/** Starts a server that stops when this process exits, also on an error or a signal. Returns its port. */
export async function startUntilExit(server: DaemonName | DaemonKind): Promise<number> {
  return (await daemonUntilExit(server)).port;
}

/** The same, for a caller that restarts the server. */
export async function daemonUntilExit(server: DaemonName | DaemonKind): Promise<RestartableDaemon> {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(128 + constants.signals[signal]));
  const daemon = await start(server);
  process.once('exit', daemon.stop);
  return daemon;
}
