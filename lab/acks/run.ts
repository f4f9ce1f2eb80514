// `npm run lab -- acks [package…]`: measures what acknowledges a message and what a failure does, and writes lab/acks/results.
import { devNull } from 'node:os';
import { folderOf, installInto } from '../harness/install.ts';
import { failureProofs } from './failures/index.ts';
import { proveFailures } from './failures/run.ts';
import type { Acknowledged, AckProof } from './proof.ts';
import { ackProofs } from './proofs/index.ts';
import { writeAckResult } from './results.ts';

export async function main(names: readonly string[]): Promise<number> {
  const packages = Object.keys({ ...ackProofs, ...failureProofs });
  const unknown = names.filter((name) => !packages.includes(name));
  if (unknown.length > 0) {
    console.error(`No such package: ${unknown.join(', ')}. Choose from: ${packages.join(', ')}.`);
    return 2;
  }
  // The AWS SDK must not look for this machine's settings or credentials.
  Object.assign(process.env, { AWS_EC2_METADATA_DISABLED: 'true', AWS_CONFIG_FILE: devNull, AWS_SHARED_CREDENTIALS_FILE: devNull });

  let exitCode = 0;
  for (const name of names.length === 0 ? packages : names) {
    await prove(name).catch((error: unknown) => {
      console.error(`${name} is not proved: ${String(error)}`);
      exitCode = 1;
    });
  }
  return exitCode;
}

async function prove(name: string): Promise<void> {
  const [acks, failures] = [ackProofs[name], failureProofs[name]];
  if (acks !== undefined) await proveAcks(name, acks);
  if (failures !== undefined) await proveFailures(name, failures);
}

async function proveAcks(name: string, proof: AckProof): Promise<void> {
  const acknowledged: Record<string, Acknowledged> = {};
  for (const version of proof.versions) {
    const folder = folderOf(`acks-${name}`, version);
    await installInto(folder, { [name]: version, ...proof.with });
    const trials = await proof.run(folder);
    acknowledged[version] = trials;
    console.log(`${name}@${version}`);
    for (const [trial, isDone] of Object.entries(trials)) console.log(`  ${trial}: ${isDone ? 'acknowledged' : 'not acknowledged'}`);
  }
  writeAckResult(name, { server: proof.server, acknowledged });
}
