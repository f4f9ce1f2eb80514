/** Runs every variant of a cure under every fault. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Ports } from '../service.ts';
import { connect } from '../stores.ts';
import { startProvider } from './provider.ts';
import { createReplica } from './replica.ts';
import { digestOfCure, formatTable, problemOf, readCureResults, writeCureResult, type Outcomes } from './results.ts';
import { locate, type Context, type CureScenario, type Trial } from './scenario.ts';
import { CREATE, RESET } from './schema.ts';

const LIMIT_MS = 120_000;

/** Prints the outcomes, and returns the problem if there is one. */
export async function checkCure(id: string, scenario: CureScenario, ports: Ports, shouldUpdate: boolean): Promise<string | undefined> {
  const variants = await runVariants(id, scenario, ports);
  console.log(`${id} (${scenario.rule})\n${formatTable(scenario, variants)}\n`);
  const problem = problemOf(scenario, variants);
  if (problem !== undefined) return problem;
  const result = { sha256: digestOfCure(id, scenario), variants };
  if (shouldUpdate) writeCureResult(id, result);
  return isDeepStrictEqual(result, readCureResults()[id]) ? undefined : 'the run differs from the stored one; --update accepts it';
}

async function runVariants(id: string, scenario: CureScenario, ports: Ports): Promise<Record<string, Outcomes>> {
  const [stores, provider] = await Promise.all([connect(ports), startProvider()]);
  const [a, b] = await Promise.all([createReplica(ports, provider.port), createReplica(ports, provider.port)]);
  try {
    await stores.pool.query(CREATE);
    const variants: Record<string, Outcomes> = {};
    for (const variant of [...scenario.flawed, ...scenario.advised]) {
      for (const replica of [a, b]) await replica.use(locate(id, variant));
      const outcomes: Record<string, readonly string[]> = {};
      for (const [fault, trial] of Object.entries(scenario.trials)) {
        const stuck = sleep(LIMIT_MS, undefined, { ref: false }).then(() =>
          Promise.reject(new Error(`${variant} is stuck under: ${fault}`)),
        );
        outcomes[fault] = await Promise.race([runTrial(scenario, trial, { ...stores, a, b, provider }), stuck]);
      }
      variants[variant] = outcomes;
    }
    return variants;
  } finally {
    provider.close();
    await Promise.all([a.close(), b.close(), stores.close()]);
  }
}

async function runTrial(
  { prepare, observed }: CureScenario,
  trial: Trial,
  parts: Omit<Context, 'reset' | 'record'>,
): Promise<readonly string[]> {
  const outcomes = new Set<string>();
  const context: Context = {
    ...parts,
    reset: async () => {
      parts.provider.accepted.clear();
      parts.provider.declinedKeys.clear();
      await Promise.all([parts.pool.query(RESET), parts.redis.flushdb()]);
      await prepare?.(context);
    },
    record: async (outcome) => {
      outcomes.add(outcome ?? String(await observed.read(context)));
    },
  };
  await context.reset();
  await trial.run(context);
  return [...outcomes].sort();
}
