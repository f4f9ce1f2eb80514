// The TypeScript compiler that ts-morph carries, without the 4 MB of wrappers and library declarations around it.
// This file is JavaScript because TypeScript cannot give a required value the types of a namespace: compiler.d.mts does.
import { createRequire } from 'node:module';

// Unlike `import`, `require` does not first scan the file for its format and exports.
const load = createRequire(import.meta.url);

function loadCompiler() {
  try {
    // Under pnpm, only ts-morph can resolve its own dependencies.
    return createRequire(load.resolve('ts-morph'))('@ts-morph/common/dist/typescript.js');
  } catch {
    // That path is not part of ts-morph's interface, so an update may move it.
    return load('ts-morph').ts;
  }
}

export const ts = loadCompiler();
