import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** A temporary directory that is removed when the benchmark exits. */
export const scratch: string = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'fallacies-bench-')));
process.on('exit', () => {
  rmSync(scratch, { recursive: true, force: true });
});
