// V8 flags for the tests and the development tools, which are large programs that run once. See also src/cli/v8-flags.ts.

export const V8_FLAGS = [
  // Syntax trees die young, if there is room to wait for it.
  '--max-semi-space-size=128',
  '--no-flush-bytecode',
];
