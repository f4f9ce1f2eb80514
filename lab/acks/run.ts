// `npm run lab -- acks [package…]`: measures what acknowledges a message, and writes lab/acks/results.
import { devNull } from 'node:os';
import { folderOf, installInto } from '../harness/install.ts';
import type { Acknowledged, AckProof } from './proof.ts';
import { ackProofs } from './proofs/index.ts';
import { writeAckResult } from './results.ts';

export async function main(names: readonly string[]): Promise<number> {
  const unknown = names.filter((name) => !Object.hasOwn(ackProofs, name));
  if (unknown.length > 0) {
    console.error(`No such package: ${unknown.join(', ')}. Choose from: ${Object.keys(ackProofs).join(', ')}.`);
    return 2;
  }
  // The AWS SDK must not look for this machine's settings or credentials.
  Object.assign(process.env, { AWS_EC2_METADATA_DISABLED: 'true', AWS_CONFIG_FILE: devNull, AWS_SHARED_CREDENTIALS_FILE: devNull });

  const chosen = Object.entries(ackProofs).filter(([name]) => names.length === 0 || names.includes(name));
  let exitCode = 0;
  for (const [name, proof] of chosen) {
    await prove(name, proof).catch((error: unknown) => {
      console.error(`${name} is not proved: ${String(error)}`);
      exitCode = 1;
    });
  }
  return exitCode;
}

async function prove(name: string, proof: AckProof): Promise<void> {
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
