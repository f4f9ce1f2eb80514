const INTERVAL_MS = 15_000;

/** A vitest reporter that prints a line every 15 seconds from its creation until `stop`, even while no file ends. */
export function startProgress(print) {
  const started = Date.now();
  let total;
  let done = 0;
  const timer = setInterval(() => {
    const state = total === undefined ? 'preparing the tests' : `${done} of ${total} test files`;
    print(`${state} (${Math.round((Date.now() - started) / 1000)} s)`);
  }, INTERVAL_MS);
  return {
    onTestRunStart(files) {
      total = files.length;
    },
    onTestModuleEnd() {
      done += 1;
    },
    stop() {
      globalThis.clearInterval(timer);
    },
  };
}
