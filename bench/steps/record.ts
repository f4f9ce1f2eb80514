/** The recorded count of query steps, and how a new count compares with it. */
import { readFileSync, writeFileSync } from 'node:fs';

export interface StepCount {
  readonly total: number;
  /** By list of sites (`src/recognisers/sites.ts`), and for `hotspots` and `stakes`. It only explains a change of the total. */
  readonly bySearch: Readonly<Record<string, number>>;
}

const RECORD = new URL('recorded.json', import.meta.url);
const TOLERANCE = 0.1;
const SEARCHES_SHOWN = 5;

export function readRecord(): StepCount {
  return JSON.parse(readFileSync(RECORD, 'utf8')) as StepCount;
}

export function writeRecord(count: StepCount): void {
  writeFileSync(RECORD, `${JSON.stringify(count, undefined, 2)}\n`);
}

/** A fall must be recorded too, because a record that is too high would hide later growth. */
export function isWithinTolerance(recorded: StepCount, counted: StepCount): boolean {
  return Math.abs(counted.total - recorded.total) / recorded.total < TOLERANCE;
}

/** The change of the total, and the searches that changed most. */
export function describeChange(recorded: StepCount, counted: StepCount): string {
  const percent = (100 * (counted.total - recorded.total)) / recorded.total;
  const searches = Object.keys({ ...recorded.bySearch, ...counted.bySearch })
    .map((name) => ({ name, before: recorded.bySearch[name] ?? 0, after: counted.bySearch[name] ?? 0 }))
    .filter(({ before, after }) => before !== after)
    .sort((a, b) => Math.abs(b.after - b.before) - Math.abs(a.after - a.before));
  return [
    `Query steps: ${recorded.total} recorded, ${counted.total} counted (${percent < 0 ? '' : '+'}${percent.toFixed(1)}%).`,
    ...searches.slice(0, SEARCHES_SHOWN).map(({ name, before, after }) => `  ${name}: ${before} -> ${after}`),
  ].join('\n');
}

export function describeFailure(recorded: StepCount, counted: StepCount): string {
  const advice = 'If this change is intended, run `npm run bench -- steps --update` and commit bench/steps/recorded.json.';
  return `${describeChange(recorded, counted)}\n${advice}`;
}
