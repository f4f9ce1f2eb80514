import { setFlagsFromString } from 'node:v8';

/** Measured with V8 11 (Node 20) alone. Flags are the whole process's: what the user has chosen is not overruled. */
const applies = process.versions.v8.startsWith('11.') && !process.execArgv.some((flag) => /turbo.inlining|interrupt.budget/.test(flag));

/** Bytes of bytecode that a function runs before it is compiled for speed: that of V8 11, and ours. */
const budget = { usual: 67_584, late: 600_000 };

/**
 * Does the work, and has V8 optimise the functions that get hot meanwhile late, and each by itself. The analysis is a thousand small
 * functions that call each other: inlining them took more time on other cores than the analysis on its own, and made it no faster.
 * V8 reads the flags when it picks a function, so the host's code is compiled as it would be without this plugin, but for what
 * another thread picks meanwhile.
 */
export function compilingLess<T>(work: () => T): T {
  if (!applies) return work();
  setFlagsFromString(`--no-turbo-inlining --interrupt-budget=${String(budget.late)}`);
  try {
    return work();
  } finally {
    setFlagsFromString(`--turbo-inlining --interrupt-budget=${String(budget.usual)}`);
  }
}
