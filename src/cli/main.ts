import nodeModule from 'node:module';
import { processIo } from './process-io.ts';
import { run } from './run.ts';
import { tuneV8 } from './v8-flags.ts';

tuneV8();

const mayCache = process.env.FALLACIES_CACHE !== '0' && !process.argv.includes('--no-cache');
// Deno has no compile cache.
if (mayCache) (nodeModule as Partial<typeof nodeModule>).enableCompileCache?.();

void run(process.argv.slice(2), processIo()).then((code) => {
  // Everything is written. An end by itself would first take the whole program apart, for a tenth of a second.
  process.exit(code);
});
