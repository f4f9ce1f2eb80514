/** Takes one change through both gates of a build's command line. */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Finding } from '../../rules/shared/core/finding.ts';
import type { Clone } from './clone.ts';
import type { Change } from './history.ts';

export const GATES = ['new-since', 'baseline'] as const;
export type Gate = (typeof GATES)[number];

/** A finding that fails at least one gate. */
export interface Failure {
  readonly finding: Finding;
  readonly gates: readonly Gate[];
  readonly isOnChangedLine: boolean;
}

export interface Tool {
  readonly cli: string;
  /** Holds the cache. */
  readonly scratch: string;
}

const BASELINE_FILE = 'fallacies-baseline.json';
const CAP_MS = 900_000;

export function isBlocking({ severity, suppression }: Finding): boolean {
  return severity !== 'low' && suppression === undefined;
}

/** The baseline is written at the parent. Leaves the change checked out, and each gate's report in `REPORTS.GATE.json`. */
export function failuresOf(clone: Clone, { commit, parent }: Change, { cli, scratch }: Tool, reports: string): readonly Failure[] {
  const run = (...args: readonly string[]): string => {
    const env = { ...process.env, XDG_CACHE_HOME: scratch };
    const { status, stdout, stderr } = spawnSync(process.execPath, [cli, ...args], {
      cwd: clone.root,
      env,
      encoding: 'utf8',
      maxBuffer: 1 << 28,
      timeout: CAP_MS,
    });
    if (status !== 0 && status !== 1) throw new Error(`${args.join(' ')} ended with ${status}: ${stderr}`);
    return stdout;
  };
  const check = (gate: Gate, ...flags: readonly string[]): readonly Finding[] => {
    // Real history has commits with a syntax error, on which a gate exits with 2. Their other findings still count.
    const report = run('check', '--format', 'json', '--fail-on', 'never', ...flags);
    writeFileSync(`${reports}.${gate}.json`, report);
    return (JSON.parse(report) as { findings: readonly Finding[] }).findings.filter(isBlocking);
  };
  const file = path.join(clone.root, BASELINE_FILE);
  clone.checkOut(parent);
  rmSync(file, { force: true });
  run('baseline');
  const baseline = readFileSync(file);
  clone.checkOut(commit);
  writeFileSync(file, baseline);
  const failing = { 'new-since': check('new-since', '--no-baseline', '--new-since', parent), baseline: check('baseline') };
  rmSync(file);

  const findings = new Map(GATES.flatMap((gate) => failing[gate]).map((finding) => [finding.fingerprint, finding]));
  return [...findings].map(([fingerprint, finding]) => ({
    finding,
    gates: GATES.filter((gate) => failing[gate].some((other) => other.fingerprint === fingerprint)),
    isOnChangedLine: clone.hasChanged(parent, finding.location.path, finding.location.start.line, finding.location.end.line),
  }));
}
