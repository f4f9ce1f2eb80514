import os from 'node:os';
import type { Race } from './race.ts';
import type { Spread } from './spread.ts';

/** The race as a table for the terminal. */
export function reportRace({ directory, runs, laps, ratios }: Race): string[] {
  const machine = `node ${process.version}, ${os.availableParallelism()} cores`;
  const counts = new Set(laps.flatMap(({ files }) => files ?? []));
  const width = Math.max(38, ...laps.map(({ title }) => title.length + 2));
  const row = (title: string, ...cells: string[]): string => title.padEnd(width) + cells.map((cell) => cell.padEnd(30)).join('').trimEnd();
  return [
    `${directory}: medians of ${runs} interleaved runs after a warm-up (least to greatest); ${machine}`,
    '',
    row('whole process', 'wall time', 'CPU time', 'peak memory', 'files'),
    ...laps.map(({ title, seconds, cpuSeconds, megabytes, files }) =>
      row(title, range(seconds, 2, ' s'), range(cpuSeconds, 2, ' s'), range(megabytes, 0, ' MB'), String(files ?? ''))),
    '',
    ...ratios.map(({ of, to, seconds, cpuSeconds, limit }) =>
      row(`${of} / ${to}`, range(seconds, 2, ''), range(cpuSeconds, 2, ''), limit === undefined ? '' : `at most ${limit}`)),
    ...(counts.size > 1 ? [`warning: not the same files were read: ${[...counts].join(', ')}`] : []),
  ];
}

function range({ median, min, max }: Spread, digits: number, unit: string): string {
  return `${median.toFixed(digits)}${unit} (${min.toFixed(digits)} to ${max.toFixed(digits)})`;
}
