/** Runs one variant of a scenario on a new server. */
import path from 'node:path';
import { start } from '../daemons/start.ts';
import type { Variant } from '../hazards/examples.ts';
import { digestOf, type Run, type Step } from '../hazards/results.ts';
import { startProcess } from '../hazards/service.ts';
import { INSTALLED } from './examples.ts';
import { startLink } from './link.ts';
import type { Context, Scenario } from './scenario.ts';
import { SERVERS } from './servers.ts';

const LIMIT_MS = 240_000;

/** Returns the timeline. Throws if a process fails or the scenario does not end. */
export async function runScenario(name: string, scenario: Scenario, variant: Variant): Promise<Run> {
  const server = SERVERS[scenario.server];
  const { port, stop } = await start(server.daemon);
  const timeline: Step[] = [];
  const cleanups = [stop];
  const cleanUp = (): void => {
    process.off('exit', cleanUp);
    for (const cleanup of cleanups.reverse()) cleanup();
  };
  process.on('exit', cleanUp);
  const context: Context = {
    port,
    start: async ({ file = `${variant}.ts`, environment = {} } = {}) => {
      const link = context.closeLater(await startLink(port));
      const started = await startProcess(path.join(INSTALLED, name, file), { ...server.environment(link.port), ...environment });
      return context.closeLater({ ...started, link });
    },
    closeLater: (resource) => {
      cleanups.push(() => resource.close());
      return resource;
    },
    record: (event, value) => void timeline.push({ event, value: String(value) }),
    note: (text) => console.log(`${name} (${variant}): ${text}`),
  };
  const timedOut = new Promise<never>((_resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${name} (${variant}) is stuck after step ${timeline.length}`)), LIMIT_MS);
    cleanups.push(() => clearTimeout(timer));
  });
  try {
    await Promise.race([scenario.run(context), timedOut]);
    return { sha256: digestOf(name, variant, 'coordination'), timeline };
  } finally {
    cleanUp();
  }
}
