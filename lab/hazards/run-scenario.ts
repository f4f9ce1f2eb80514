/** Runs one variant of a scenario on empty stores. */
import path from 'node:path';
import type { Variant } from './examples.ts';
import { startProxy } from './proxy.ts';
import { digestOf, type Run, type Step } from './results.ts';
import type { Context, Scenario } from './scenario.ts';
import { startService, type Ports } from './service.ts';
import { connect } from './stores.ts';

const LIMIT_MS = 120_000;

/** Returns the timeline. Throws if a process fails or a barrier is never reached. */
export async function runScenario(name: string, scenario: Scenario, variant: Variant, ports: Ports): Promise<Run> {
  const { pool, redis, select, close } = await connect(ports);
  const timeline: Step[] = [];
  const cleanups: (() => void)[] = [];
  const closeLater = <Resource extends { readonly close: () => void }>(resource: Resource): Resource => {
    cleanups.push(resource.close);
    return resource;
  };
  const context: Context = {
    start: async ({ file = `${variant}.ts`, environment = {} } = {}) =>
      closeLater(await startService(path.join(name, file), ports, environment)),
    serve: async (service) => closeLater(await startProxy(Number(await service.send({ kind: 'listen' })))),
    select,
    hasRedisKey: async (key) => (await redis.exists(key)) === 1,
    record: async (event) => {
      timeline.push({ event, value: String(await context.select(scenario.observed.sql)) });
    },
  };
  const timedOut = new Promise<never>((_resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${name} (${variant}) is stuck after step ${timeline.length}`)), LIMIT_MS);
    cleanups.push(() => clearTimeout(timer));
  });
  try {
    await pool.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${scenario.schema}`);
    await redis.flushdb();
    await Promise.race([scenario.run(context), timedOut]);
    return { sha256: digestOf(name, variant), timeline };
  } finally {
    for (const cleanup of cleanups) cleanup();
    await close();
  }
}
