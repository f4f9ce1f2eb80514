// `npm run lab -- hazards [--update] [scenario…]`: runs flagged and advised code against real Redis, PostgreSQL and MongoDB.
import { isDeepStrictEqual } from 'node:util';
import { mongodReplica } from '../daemons/mongod.ts';
import { missing } from '../daemons/start.ts';
import { startUntilExit } from '../daemons/until-exit.ts';
import { checkCure } from './cures/check.ts';
import { cureScenarios } from './cures/index.ts';
import type { CureScenario } from './cures/scenario.ts';
import { installExamples, VARIANTS } from './examples.ts';
import { readHazardResult, showsHazard, writeHazardResult } from './results.ts';
import { runScenario } from './run-scenario.ts';
import type { Scenario } from './scenario.ts';
import { scenarios } from './scenarios/index.ts';
import type { Ports } from './service.ts';
import { initiateReplicaSet } from './stores.ts';
import { formatTimeline } from './timeline.ts';

const INSTALL = `Install the servers with:
  apt-get install redis-server postgresql
  micromamba create -p DIR -c conda-forge mongodb   (then add DIR/bin to PATH)
conda-forge also has redis-server and postgresql.`;

export async function main(names: readonly string[], shouldUpdate: boolean): Promise<number> {
  const all: Readonly<Record<string, Scenario | CureScenario>> = { ...scenarios, ...cureScenarios };
  const unknown = names.filter((name) => !Object.hasOwn(all, name));
  if (unknown.length > 0) {
    console.error(`No such scenario: ${unknown.join(', ')}. Choose from: ${Object.keys(all).join(', ')}.`);
    return 2;
  }
  const absent = [missing('redis'), missing('postgres'), missing(mongodReplica)].filter((reason) => reason !== undefined);
  if (absent.length > 0) {
    console.error([...absent, INSTALL].join('\n'));
    return 2;
  }
  await installExamples();
  const ports = {
    redis: await startUntilExit('redis'),
    postgres: await startUntilExit('postgres'),
    mongodb: await startUntilExit(mongodReplica),
  };
  await initiateReplicaSet(ports.mongodb);
  const chosen = Object.entries(all).filter(([name]) => names.length === 0 || names.includes(name));
  let failures = 0;
  for (const [name, scenario] of chosen) {
    const checking = 'trials' in scenario ? checkCure(name, scenario, ports, shouldUpdate) : check(name, scenario, ports, shouldUpdate);
    const problem = await checking.catch(String);
    if (problem === undefined) continue;
    console.error(`FAILED ${name}: ${problem}\n`);
    failures += 1;
  }
  console.log(`${chosen.length - failures} of ${chosen.length} scenarios show the failure and its fix.`);
  return failures === 0 ? 0 : 1;
}

/** Runs both variants, and returns the problem if there is one. */
async function check(name: string, scenario: Scenario, ports: Ports, shouldUpdate: boolean): Promise<string | undefined> {
  const result = {
    flagged: await runScenario(name, scenario, 'flagged', ports),
    advised: await runScenario(name, scenario, 'advised', ports),
  };
  for (const variant of VARIANTS) {
    console.log(`fixtures/hazards/${name}/${variant}.ts (${scenario.rule})\n${formatTimeline(scenario, result[variant])}\n`);
  }
  if (!showsHazard(result, scenario.correct)) return 'the flagged file must damage the data, and the advised file must not';
  if (shouldUpdate) writeHazardResult(name, result);
  return isDeepStrictEqual(result, readHazardResult(name)) ? undefined : 'the run differs from the stored one; --update accepts it';
}
