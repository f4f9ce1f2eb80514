/** Starts and controls one process of a scenario. */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import type { Command } from './child.ts';
import { INSTALLED } from './examples.ts';
import { startProxy, type BarrierProxy } from './proxy.ts';

export interface Ports {
  readonly postgres: number;
  readonly redis: number;
  readonly mongodb: number;
}

export interface Service extends ExampleProcess {
  /** Between this process and PostgreSQL. */
  readonly database: BarrierProxy;
}

export interface ExampleProcess {
  /** One command at a time. */
  readonly send: (command: Command) => Promise<unknown>;
  /** Calls a function that the example exports. */
  readonly call: (name: string, ...args: readonly unknown[]) => Promise<unknown>;
  /** Like `call`, for a function that may reject or return `false`. Resolves to whether it succeeded. */
  readonly attempt: (name: string, ...args: readonly unknown[]) => Promise<boolean>;
  readonly signal: (signal: NodeJS.Signals) => void;
  readonly close: () => void;
}

const RUNNER = path.resolve(import.meta.dirname, '../../bench/run.mjs');

/** Starts a process that uses Redis, and PostgreSQL behind a proxy. */
export async function startService(file: string, ports: Ports, environment: NodeJS.ProcessEnv): Promise<Service> {
  const database = await startProxy(ports.postgres);
  const env = {
    DATABASE_URL: `postgres://postgres@127.0.0.1:${database.port}/postgres`,
    REDIS_URL: `redis://127.0.0.1:${ports.redis}`,
    ...environment,
  };
  const started = await startCompiled(file, env);
  const close = (): void => {
    started.close();
    database.close();
  };
  return { ...started, database, close };
}

/** Resolves when the process has loaded the file. It inherits no environment, so it has no proxy settings or credentials. */
export function startProcess(file: string, env: NodeJS.ProcessEnv): Promise<ExampleProcess> {
  return control(fork(RUNNER, [path.join(import.meta.dirname, 'child.ts'), file], { env }), file);
}

/** The same for a path within fixtures/hazards. Its error output is shown only if its exit fails the scenario. */
export function startCompiled(file: string, env: NodeJS.ProcessEnv): Promise<ExampleProcess> {
  const args = [path.join(INSTALLED, `${file}.mjs`)];
  return control(fork(path.join(INSTALLED, 'child.mjs'), args, { env, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] }), file);
}

async function control(child: ChildProcess, file: string): Promise<ExampleProcess> {
  let errors = '';
  child.stderr?.on('data', (chunk: Buffer) => (errors += chunk.toString()));
  const close = (): void => {
    process.off('exit', close);
    child.kill('SIGKILL');
  };
  process.prependListener('exit', close);
  const exited = once(child, 'close').then(() => Promise.reject(new Error(`the process of ${file} exited\n${errors}`)));
  const reply = async (): Promise<unknown> => {
    const [{ value }] = (await Promise.race([once(child, 'message'), exited])) as [{ value: unknown }];
    return value;
  };
  const send: ExampleProcess['send'] = (command) => {
    child.send(command);
    return reply();
  };
  await reply();
  return {
    send,
    close,
    call: (name, ...args) => send({ kind: 'call', name, args }),
    attempt: async (name, ...args) => (await send({ kind: 'attempt', name, args })) === true,
    signal: (name) => void child.kill(name),
  };
}
