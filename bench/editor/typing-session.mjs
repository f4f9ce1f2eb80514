// One editor session in a process of its own: node --expose-gc typing-session.mjs PLAN. Plain JavaScript, so that no loader is timed.
// Prints the CPU milliseconds of each `lintText` as JSON. The plan and the result are described in compare-typing.ts.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ESLint } from 'eslint';
import tseslint from 'typescript-eslint';

const KEYSTROKES = 12;
const SAVES = 2;
const EDITS_PER_READING = 50;
const { root, files, config, plugin, edits = 0 } = JSON.parse(process.argv[2]);

async function configs() {
  if (plugin !== undefined) return [(await import(plugin)).configs[config]];
  const parserOptions = { projectService: true, tsconfigRootDir: root, disallowAutomaticSingleRunInference: true };
  return config === 'typed' ? [...tseslint.configs.recommendedTypeChecked, { languageOptions: { parserOptions } }] : [];
}

/** Adds a declaration in the middle of the file, whose name differs for each count. */
function typed(text, count) {
  const starts = [...text.matchAll(/^[ \t]+const \w+ = await /gm)];
  const at = starts[starts.length >> 1]?.index ?? text.length;
  return `${text.slice(0, at)}\nconst typed${count} = 1;\n${text.slice(at)}`;
}

const overrideConfig = [{ ...tseslint.configs.base, files: ['**/*.{ts,tsx,mts,cts}'] }, ...(await configs())];
const eslint = new ESLint({ cwd: root, overrideConfigFile: true, overrideConfig, allowInlineConfig: false });

async function lint(filePath, text) {
  const before = process.cpuUsage();
  const [{ messages }] = await eslint.lintText(text, { filePath });
  const { user, system } = process.cpuUsage(before);
  const failure = messages.find(({ fatal, line, messageId }) => fatal || line === undefined || messageId === 'unusableInput');
  if (failure !== undefined) throw new Error(`${filePath}: ${failure.message}`);
  return (user + system) / 1000;
}

const originals = files.map((file) => path.join(root, file)).map((place) => [place, readFileSync(place, 'utf8')]);
const costs = { opens: [], keystrokes: [], saves: [], heaps: [] };
let count = 0;
for (const [place, text] of originals) costs.opens.push(await lint(place, text));
for (const [place, text] of originals) {
  for (let key = 0; key < KEYSTROKES; key += 1) costs.keystrokes.push(await lint(place, typed(text, ++count)));
  for (let save = 0; save < SAVES; save += 1) {
    writeFileSync(place, typed(text, count));
    costs.saves.push(await lint(place, typed(text, ++count)));
  }
}
for (let edit = 1; edit <= edits; edit += 1) {
  const [place, text] = originals[edit % originals.length];
  writeFileSync(place, typed(text, count));
  await lint(place, typed(text, ++count));
  if (edit % EDITS_PER_READING !== 0) continue;
  globalThis.gc();
  costs.heaps.push(process.memoryUsage().heapUsed / 1e6);
}
for (const [place, text] of originals) writeFileSync(place, text);
console.log(JSON.stringify(costs));
