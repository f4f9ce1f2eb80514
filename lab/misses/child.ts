// Runs the trials of one generated module and writes their shapes beside it. Exiting closes the driver's connections.
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { MissShape } from '../../src/catalog/index.ts';
import { shapeOf } from './results.ts';

/** Any other error is a fault of the trial, and must not be recorded as the driver's answer. */
const REPORTS_MISS = /no data returned|no result|no rows|not ?found|no (?:matching )?document/i;

// The members come as an argument, since the catalog is slow to load.
const [file = '', probed = ''] = process.argv.slice(-2);
const { trials } = (await import(pathToFileURL(file).href)) as { trials: Record<string, (id: number) => Promise<unknown>> };
const gives: Record<string, MissShape> = {};
for (const [name, trial] of Object.entries(trials)) {
  try {
    gives[name] = shapeOf(await trial(1), probed.split(','));
  } catch (error) {
    if (!REPORTS_MISS.test(String(error))) throw error;
    gives[name] = 'rejects';
  }
}
writeFileSync(`${file}.json`, JSON.stringify(gives));
process.exit(0);
