// One editor in a process of its own: node --expose-gc typing-session.mjs CONTESTANT. Plain JavaScript, so that no loader is timed.
// It answers a message with a text by the CPU milliseconds of `lintText`, and one without by its live heap in megabytes.
import { ESLint } from 'eslint';
import tseslint from 'typescript-eslint';

const { root, config, plugin } = JSON.parse(process.argv[2]);

async function configs() {
  if (plugin !== undefined) return [(await import(plugin)).configs[config]];
  const parserOptions = { projectService: true, tsconfigRootDir: root, disallowAutomaticSingleRunInference: true };
  return config === 'typed' ? [...tseslint.configs.recommendedTypeChecked, { languageOptions: { parserOptions } }] : [];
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

function liveHeap() {
  globalThis.gc();
  return process.memoryUsage().heapUsed / 1e6;
}

process.on('message', async ({ filePath, text }) => process.send(text === undefined ? liveHeap() : await lint(filePath, text)));
process.send(0);
