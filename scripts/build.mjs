// Builds dist: one bundle with shared chunks, the doors that load it, and the declarations that they need.
// `--no-types` leaves the declarations out, for quick local runs.
import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { writeCompiler } from './cut-compiler.mjs';
import { lowerIdioms } from './lower-idioms.mjs';
import { pruneDeclarations } from './prune-declarations.mjs';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
// What a user's node_modules holds. Everything else is bundled: ES modules too, whose default CommonJS gets another way.
const provided = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });

const entries = { index: 'src/index.ts', eslint: 'src/eslint/index.ts', 'eslint-thread': 'src/eslint/thread/main.ts', cli: 'src/cli/main.ts' };
/** What is run first. It loads the bundle, and is no part of it. */
const starters = { load: 'src/start/index.ts', cli: 'src/start/cli.ts' };
// Built beside dist and swapped in at the end, so that a process that reads dist never finds it half written.
const staging = path.join(root, `dist.next-${process.pid}`);
const dist = path.join(root, 'dist');

function isProvided(id) {
  return isBuiltin(id) || provided.some((name) => id === name || id.startsWith(`${name}/`));
}

const compiler = 'compiler.cjs';

/** Whoever asks for ts-morph asks for its compiler, and gets the front of it: from the loader, though it was to be asked for later. */
const requireCompiler = {
  name: 'require-compiler',
  renderChunk(code, { fileName }) {
    const from = JSON.stringify(path.posix.relative(path.posix.dirname(`./${fileName}`), `./${compiler}`).replace(/^(?!\.)/, './'));
    const required = code.replace(/[\w$]+\("ts-morph"\)/g, () => `require(${from})`);
    return required === code ? null : { code: required };
  },
};

/** Written as CommonJS: `src/start/load.ts` says why. */
async function bundle() {
  const { output } = await build(entries, { format: 'cjs', exports: 'named', comments: false, topLevelVar: true, entryFileNames: 'chunks/[name].cjs', chunkFileNames: 'chunks/[name]-[hash].cjs' }, [lowerIdioms, requireCompiler]);
  for (const { fileName } of output) escapeOthers(path.join(staging, fileName));
  await build(starters, { format: 'esm', entryFileNames: '[name].js' });
  for (const { name, isEntry, fileName, exports } of output) if (isEntry && name !== 'cli') writeDoor(name, fileName, exports);
}

/** Texts in ASCII are read at several times the speed. Without comments others stand in literals alone, where an escape means the same. */
function escapeOthers(file) {
  const code = readFileSync(file, 'utf8');
  writeFileSync(file, code.replace(/[^\0-\x7F]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`));
}

async function build(input, format, plugins = []) {
  const built = await rolldown({
    cwd: root,
    input,
    platform: 'node',
    plugins,
    external: isProvided,
    onLog(level, log, print) {
      // An import that is neither provided nor found would fail only at the user's.
      if (log.code === 'UNRESOLVED_IMPORT') throw new Error(log.message);
      print(level, log);
    },
  });
  const written = await built.write({ dir: staging, ...format });
  await built.close();
  return written;
}

/** An ES module that gives what one of the bundle exports. */
function writeDoor(name, fileName, names) {
  const locals = names.map((exported) => `${exported}: ${exported}_`).join(', ');
  const given = names.map((exported) => `${exported}_ as ${exported}`).join(', ');
  writeFileSync(path.join(staging, `${name}.js`), `import { load } from './load.js';\nconst { ${locals} } = load('${fileName}');\nexport { ${given} };\n`);
}

function addCompiler() {
  writeCompiler(path.join(staging, compiler));
  copyFileSync(fileURLToPath(import.meta.resolve('typescript/LICENSE.txt')), path.join(staging, 'compiler.LICENSE.txt'));
}

/** Packages whose code is part of the bundle. */
function addLicences() {
  for (const [name, file] of [['@typescript-eslint/utils', 'LICENSE'], ['env-paths', 'license']]) {
    copyFileSync(path.join(root, 'node_modules', name, file), path.join(staging, `${path.basename(name)}.LICENSE.txt`));
  }
}

function makeCommandExecutable() {
  const file = path.join(staging, 'cli.js');
  const code = readFileSync(file, 'utf8');
  if (!code.startsWith('#!')) writeFileSync(file, `#!/usr/bin/env node\n${code}`);
  chmodSync(file, 0o755);
}

function emitDeclarations() {
  const tsc = fileURLToPath(import.meta.resolve('typescript/bin/tsc'));
  const outDir = path.join(staging, 'types');
  const args = [tsc, '-p', 'tsconfig.build.json', '--outDir', outDir];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (status !== 0) throw new Error('tsc could not emit the declarations');
  const doors = Object.values(manifest.exports)
    .map((target) => target.types)
    .filter(Boolean)
    .map((file) => path.join(staging, path.relative('dist', file)));
  pruneDeclarations(outDir, doors, isProvided);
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

try {
  await bundle();
  addCompiler();
  addLicences();
  makeCommandExecutable();
  if (!process.argv.includes('--no-types')) emitDeclarations();
  swapIn();
} finally {
  rmSync(staging, { recursive: true, force: true });
}
