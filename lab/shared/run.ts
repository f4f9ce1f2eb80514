// `npm run lab -- shared [node…]`: runs the modules that `explain` prints, unchanged, against faulty servers.
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { sharedTimeouts, type SharedTimeout } from '../../src/catalog/index.ts';
import { PINNED } from '../advice/packages.ts';
import { folderOf, installInto } from '../harness/install.ts';
import { listen, type LocalServer } from '../servers/listen.ts';
import { dripping, silent } from '../servers/misbehaving.ts';

interface Trial {
  readonly name: string;
  readonly server: () => Promise<LocalServer>;
  /** The caller's own signal: absent, never aborted, or aborted before the timeout. */
  readonly signal: 'none' | 'idle' | 'cancel';
  readonly expected: string;
}

const VERSIONS: Readonly<Record<string, readonly string[]>> = {
  axios: [PINNED.axios],
  got: [PINNED.got],
  'node-fetch': [PINNED['node-fetch'], '3.3.2'],
};

const TRIALS: readonly Trial[] = [
  { name: 'healthy', server: healthy, signal: 'none', expected: 'answers' },
  { name: 'silent', server: silent, signal: 'none', expected: 'times out' },
  { name: 'dripping', server: dripping, signal: 'none', expected: 'times out' },
  { name: 'silent, with a signal', server: silent, signal: 'idle', expected: 'times out' },
  { name: 'aborted by the caller', server: silent, signal: 'cancel', expected: 'cancelled' },
];

const run = promisify(execFile);

/** `nodes` are Node executables besides the one that runs the lab. */
export async function main(nodes: readonly string[]): Promise<number> {
  let failures = 0;
  for (const shared of sharedTimeouts) {
    for (const version of VERSIONS[shared.name] ?? [undefined]) {
      const module = await install(shared, version);
      const title = version === undefined ? shared.name : `${shared.name}@${version}`;
      const passed = await Promise.all([process.execPath, ...nodes].map((node) => runTrials(title, module, node)));
      failures += passed.filter((one) => !one).length;
    }
  }
  return failures === 0 ? 0 : 1;
}

async function install({ name, code }: SharedTimeout, version: string | undefined): Promise<string> {
  const folder = folderOf(`shared-${name}`, version ?? 'global');
  await installInto(folder, version === undefined ? {} : { [name]: version });
  const file = path.join(folder, 'advised.mjs');
  writeFileSync(file, code);
  return pathToFileURL(file).href;
}

async function runTrials(title: string, module: string, node: string): Promise<boolean> {
  const outcomes = await Promise.all(TRIALS.map((trial) => runTrial(trial, module, node)));
  const passed = TRIALS.every(({ expected }, index) => outcomes[index] === expected);
  const { stdout: version } = await run(node, ['--version']);
  const details = TRIALS.map(({ name }, index) => `${name}: ${outcomes[index] ?? ''}`).join('; ');
  console.log(`${passed ? '✓' : '✗'} ${title} on Node ${version.trim()}  ${details}`);
  return passed;
}

async function runTrial({ server, signal }: Trial, module: string, node: string): Promise<string> {
  const { url, close } = await server();
  try {
    // An empty environment keeps the proxies of this machine out.
    const { stdout } = await run(node, ['--expose-gc', path.join(import.meta.dirname, 'child.mjs'), module, url, signal], { env: {} });
    return stdout.trim();
  } finally {
    close();
  }
}

function healthy(): Promise<LocalServer> {
  return listen((socket) => socket.once('data', () => socket.end('HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\nanswers')));
}
