const INTERVAL_MS = 15_000;

/** A vitest reporter that prints each failure at once, and a line every 15 seconds until `stop`, even while no file ends. */
export function startProgress(print) {
  const started = Date.now();
  let total;
  let done = 0;
  const timer = setInterval(() => {
    const state = total === undefined ? 'preparing the tests' : `${done} of ${total} test files`;
    print(`${state} (${Math.round((Date.now() - started) / 1000)} s)`);
  }, INTERVAL_MS);
  const printErrors = (name, errors = []) => {
    for (const { message } of errors) print(`✗ ${name}\n${String(message).replace(/^/gm, '  ')}`);
  };
  return {
    onTestRunStart(files) {
      total = files.length;
    },
    onTestCaseResult(test) {
      const { state, errors } = test.result();
      if (state === 'failed') printErrors(`${test.module.relativeModuleId} > ${test.fullName}`, errors);
    },
    onTestSuiteResult(suite) {
      printErrors(`${suite.module.relativeModuleId} > ${suite.fullName}`, suite.errors());
    },
    onTestModuleEnd(module) {
      printErrors(module.relativeModuleId, module.errors());
      done += 1;
    },
    stop() {
      globalThis.clearInterval(timer);
    },
  };
}
