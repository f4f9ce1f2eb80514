// V8 flags for the tests and the development tools, which are large programs that run once. See also src/cli/v8-flags.ts.

// With its defaults, V8 11 (Node 20) spends much of such a run optimising. Later versions have an intermediate tier.
const OPTIMISE_LESS = ['--interrupt-budget=400000', '--max-inlined-bytecode-size-cumulative=150'];

export const V8_FLAGS = [
  // Syntax trees die young, if there is room to wait for it.
  '--max-semi-space-size=128',
  '--no-flush-bytecode',
  ...(process.versions.v8.startsWith('11.') ? OPTIMISE_LESS : []),
];
