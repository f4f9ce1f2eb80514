import type { Contestant, ContestantId } from './contestants.ts';
import { measure, type Measurement } from './measure.ts';
import { ratioSpread, spread, type Spread } from './spread.ts';

export interface Lap {
  id: ContestantId;
  title: string;
  seconds: Spread;
  cpuSeconds: Spread;
  megabytes: Spread;
  files: number | undefined;
}

export interface Ratio {
  of: ContestantId;
  to: ContestantId;
  seconds: Spread;
  cpuSeconds: Spread;
  /** The greatest that is accepted, where the project has set one. */
  limit: number | undefined;
}

export interface Race {
  directory: string;
  runs: number;
  laps: Lap[];
  ratios: Ratio[];
}

const COMPARED: readonly Omit<Ratio, 'seconds' | 'cpuSeconds'>[] = [
  { of: 'check', to: 'parse', limit: undefined },
  { of: 'check', to: 'check-base', limit: 1 },
  { of: 'check-warm', to: 'check', limit: 0.2 },
  { of: 'eslint-rules', to: 'eslint', limit: 1.4 },
  { of: 'eslint-project', to: 'eslint', limit: 1.4 },
];

/** One warm-up of each contestant, then `runs` rounds in each of which all run once, so that a slow spell hits all. */
export async function race(directory: string, entrants: Contestant[], runs: number, scratch: string): Promise<Race> {
  const measured = new Map<ContestantId, Measurement[]>(entrants.map(({ id }) => [id, []]));
  for (let round = 0; round <= runs; round += 1) {
    for (const entrant of entrants) {
      const measurement = await measure(entrant, directory, scratch);
      if (round > 0) measured.get(entrant.id)?.push(measurement);
    }
  }
  const secondsOf = (id: ContestantId): number[] => (measured.get(id) ?? []).map(({ seconds }) => seconds);
  const cpuOf = (id: ContestantId): number[] => (measured.get(id) ?? []).map(({ cpuSeconds }) => cpuSeconds);
  const edits = entrants.flatMap(({ id, shareOfCold }) => (shareOfCold ? [{ of: id, to: 'check' as const, ...shareOfCold }] : []));
  return {
    directory,
    runs,
    laps: entrants.map(({ id, title }) => toLap(id, title, measured.get(id) ?? [])),
    ratios: [...COMPARED, ...edits].filter(({ of, to }) => measured.has(of) && measured.has(to)).map((pair) => ({
      ...pair,
      seconds: ratioSpread(secondsOf(pair.of), secondsOf(pair.to)),
      cpuSeconds: ratioSpread(cpuOf(pair.of), cpuOf(pair.to)),
    })),
  };
}

function toLap(id: ContestantId, title: string, measurements: Measurement[]): Lap {
  return {
    id,
    title,
    seconds: spread(measurements.map(({ seconds }) => seconds)),
    cpuSeconds: spread(measurements.map(({ cpuSeconds }) => cpuSeconds)),
    megabytes: spread(measurements.map(({ megabytes }) => megabytes)),
    files: measurements[0]?.files,
  };
}
