import { setFlagsFromString } from 'node:v8';

/** Measured with V8 11 (Node 20) alone. Flags are the whole process's: what the user has chosen is not overruled. */
const applies = process.versions.v8.startsWith('11.') && !process.execArgv.some((flag) => /turbo.inlining/.test(flag));

/**
 * Does the work, and has V8 optimise the functions that get hot meanwhile each by itself. The analysis is a thousand small
 * functions that call each other: inlining them took more time on other cores than the analysis on its own, and made it no faster.
 * V8 reads the flag when it picks a function, so the host's code is compiled as it would be without this plugin, but for what
 * another thread picks meanwhile.
 */
export function withoutInlining<T>(work: () => T): T {
  if (!applies) return work();
  setFlagsFromString('--no-turbo-inlining');
  try {
    return work();
  } finally {
    setFlagsFromString('--turbo-inlining');
  }
}
