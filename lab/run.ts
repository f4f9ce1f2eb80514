// `npm run lab -- proofs [library…]`: installs what the proofs need, runs them against servers on this machine, and writes lab/results.
// With `--long`, the defaults alone, and those that the catalog has for none where no library is named.
import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { catalog } from '../src/catalog/index.ts';
import { install } from './harness/install.ts';
import { keptLonger, merged } from './harness/merge.ts';
import type { FromChild } from './harness/message.ts';
import { skippedForNode } from './harness/node-version.ts';
import { loadProof, proofIds, type AnyProof } from './harness/proofs.ts';
import type { LabResult, Measurement } from './harness/result.ts';
import { readResult, writeResult } from './harness/results.ts';
import { changes } from './harness/changes.ts';
import { spawnProof } from './harness/spawn-proof.ts';

/** @param patienceMs The wait of `--long`; undefined in an ordinary run. */
export async function main(asked: readonly string[], patienceMs: number | undefined): Promise<number> {
  const long = patienceMs !== undefined;
  // A proof mostly waits; two at a time leave the clock alone on a small machine. Long waits do nothing else: memory is what they take.
  const lanes = long ? 30 : Math.max(1, Math.min(4, availableParallelism()));
  const queue = [...(asked.length > 0 ? asked : proofIds().filter((id) => !long || isUnbounded(id)))];
  let failed = 0;
  await Promise.all(
    Array.from({ length: lanes }, async (_, lane) => {
      // Handshakes have limits of their own, which a machine that starts everything at once would miss.
      if (long) await sleep(lane * 1000);
      for (let id = queue.shift(); id !== undefined; id = queue.shift()) {
        if (!(await runProof(id, patienceMs))) failed += 1;
      }
    }),
  );
  return failed === 0 ? 0 : 1;
}

function isUnbounded(id: string): boolean {
  return Object.values(catalog.find((entry) => entry.id === id)?.deadlines ?? {}).some(({ byDefault }) => byDefault.kind === 'none');
}

/** Returns whether every fact was proven. */
async function runProof(id: string, patienceMs: number | undefined): Promise<boolean> {
  const proof = await loadProof(id);
  const unsupported = skippedForNode(proof);
  if (unsupported !== undefined) {
    console.log(`${id}: ${unsupported}`);
    return false;
  }
  const measured = await measureVersions(id, proof, patienceMs);
  const before = readResult(id);
  const result = before ? (patienceMs === undefined ? keptLonger : merged)(before, measured) : measured;
  writeResult(result);
  const unproven = Object.entries(measured.unproven ?? {}).map(([fact, why]) => `  not proven: ${fact}: ${why}`);
  const lines = [...(before ? changes(before, result) : ['new']).map((line) => `  ${line}`), ...unproven];
  console.log([`${id}: ${Object.keys(measured.facts).length} facts`, ...lines].join('\n'));
  return unproven.length === 0;
}

async function measureVersions(id: string, proof: AnyProof, patienceMs: number | undefined): Promise<LabResult> {
  const facts: Record<string, Measurement[]> = {};
  const unproven: Record<string, string> = {};
  const runs = await (patienceMs === undefined
    ? oneByOne(id, proof)
    : Promise.all(proof.versions.map((version) => runVersion(id, proof, version, patienceMs))));
  for (const [index, { messages, failure }] of runs.entries()) {
    const at = `${proof.install}@${proof.versions[index] ?? ''}`;
    for (const message of messages) note(message, at);
    if (failure !== undefined) unproven[at] = failure;
  }
  return {
    library: id,
    date: new Date().toISOString().slice(0, 10),
    node: process.version,
    facts,
    ...(Object.keys(unproven).length > 0 && { unproven }),
  };

  function note(message: FromChild, at: string): void {
    if ('unproven' in message) unproven[`${message.fact} (${at})`] = message.unproven;
    else (facts[message.fact] ??= []).push({ package: at, ...message.finding });
  }
}

async function oneByOne(id: string, proof: AnyProof): Promise<Awaited<ReturnType<typeof runVersion>>[]> {
  const runs = [];
  for (const version of proof.versions) runs.push(await runVersion(id, proof, version));
  return runs;
}

async function runVersion(
  id: string,
  proof: AnyProof,
  version: string,
  patienceMs?: number,
): Promise<{ messages: readonly FromChild[]; failure?: string }> {
  try {
    await install(id, proof, version);
    return await spawnProof(id, version, proof, patienceMs);
  } catch (error) {
    // Results are committed, and npm's further lines name paths of this machine.
    return { messages: [], failure: String(error).split('\n')[0] ?? '' };
  }
}
