// Builds dist: ES modules with shared chunks, and the declarations of the public entry points.
// `--no-types` leaves the declarations out, for quick local runs. `--if-changed` keeps a full build of the same inputs.
import { hash } from 'node:crypto';
import { chmodSync, copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { digestInputs, isInput } from './build-inputs.mjs';
import { inlinePlugin } from './inline-asset.mjs';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
// What a user's node_modules holds. Everything else is bundled.
const provided = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });

const entries = { index: 'src/index.ts', eslint: 'src/eslint/index.ts', cli: 'src/cli/main.ts', 'event-base': 'src/cli/action/main.ts' };
// Built beside dist and swapped in at the end, so that a process that reads dist never finds it half written.
const staging = path.join(root, `dist.next-${process.pid}`);
const dist = path.join(root, 'dist');
const STAMP = 'inputs.sha256';

function isProvided(id) {
  return isBuiltin(id) || provided.some((name) => id === name || id.startsWith(`${name}/`));
}

async function bundle() {
  const built = await rolldown({
    cwd: root,
    input: entries,
    platform: 'node',
    external: isProvided,
    plugins: [inlinePlugin],
    // It only says that a few small chunks stay apart. test/e2e/start-up.test.ts checks what a command loads.
    checks: { ineffectiveChunkOptimization: false },
    onLog(level, log, print) {
      // An import that is neither provided nor found would fail only at the user's.
      if (log.code === 'UNRESOLVED_IMPORT') throw new Error(log.message);
      print(level, log);
    },
  });
  // One character beyond Latin-1 makes V8 store a whole chunk with two bytes for each, and decode it more slowly.
  const { output } = await built.write({ dir: staging, format: 'esm', charset: 'ascii', comments: false, topLevelVar: true, chunkFileNames: 'chunks/[name]-[hash].js' });
  await built.close();
  const chunks = output.filter(({ type }) => type === 'chunk');
  const untracked = chunks.flatMap(({ moduleIds }) => moduleIds).find((id) => path.isAbsolute(id) && !isInput(root, id));
  if (untracked !== undefined) throw new Error(`${untracked} is bundled, so list it in scripts/build-inputs.mjs`);
  stampBundle(chunks);
}

/** Writes a digest of all code into src/cache/build-id.ts, so that no build uses the cached results of another. */
function stampBundle(chunks) {
  const placeholder = '__BUNDLE_DIGEST__';
  const digest = hash('sha256', chunks.map(({ code }) => code).sort().join('\0'));
  for (const { fileName, code } of chunks) {
    if (code.includes(placeholder)) writeFileSync(path.join(staging, fileName), code.replaceAll(placeholder, digest));
  }
}

/** Packages whose code is part of the bundle. */
function addLicences() {
  for (const [name, file] of [['@typescript-eslint/utils', 'LICENSE'], ['env-paths', 'license'], ['is-safe-filename', 'license'], ['js-tokens', 'LICENSE']]) {
    copyFileSync(path.join(root, 'node_modules', name, file), path.join(staging, `${path.basename(name)}.LICENSE.txt`));
  }
}

/** The script and grammar that src/deployment/terraform/parse-hcl.ts expects beside its chunk. */
function addHclParser() {
  const grammar = path.join(root, 'node_modules/@tree-sitter-grammars/tree-sitter-hcl');
  copyFileSync(path.join(root, 'src/deployment/terraform/hcl-process.mjs'), path.join(staging, 'chunks/hcl-process.mjs'));
  copyFileSync(path.join(grammar, 'tree-sitter-hcl.wasm'), path.join(staging, 'chunks/tree-sitter-hcl.wasm'));
  copyFileSync(path.join(grammar, 'LICENSE'), path.join(staging, 'tree-sitter-hcl.LICENSE.txt'));
}

function makeCommandExecutable() {
  const file = path.join(staging, 'cli.js');
  const code = readFileSync(file, 'utf8');
  if (!code.startsWith('#!')) writeFileSync(file, `#!/usr/bin/env node\n${code}`);
  chmodSync(file, 0o755);
}

async function emitDeclarations() {
  const { writeDeclarations } = await import('./declarations.mjs');
  const entryFiles = [entries.index, entries.eslint].map((file) => path.join(root, file));
  writeDeclarations(path.join(root, 'tsconfig.build.json'), entryFiles, path.join(staging, 'types'), isProvided);
}

function swapIn() {
  const previous = `${staging}.previous`;
  try {
    renameSync(dist, previous);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
  }
  renameSync(staging, dist);
  rmSync(previous, { recursive: true, force: true });
}

function isBuiltFrom(inputs) {
  const stamp = path.join(dist, STAMP);
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === inputs;
}

// Taken first, so that an edit during the build counts as a change.
const inputs = process.argv.includes('--no-types') ? undefined : digestInputs(root);
if (process.argv.includes('--if-changed') && isBuiltFrom(inputs)) process.exit();

try {
  await bundle();
  addHclParser();
  addLicences();
  makeCommandExecutable();
  if (inputs !== undefined) {
    await emitDeclarations();
    writeFileSync(path.join(staging, STAMP), inputs);
  }
  swapIn();
} finally {
  rmSync(staging, { recursive: true, force: true });
}
