import type { Shape } from './shapes.ts';

const REQUEST = "await axios.get('https://a.test/');";

/** `size` modules, each with one used function and with `unused`, whose call is a finding too. */
function modules(size: number, unused: string): Record<string, string> {
  const indexes = Array.from({ length: size }, (_, index) => index);
  const job = (index: number): string => `import axios from 'axios';\nexport async function f${index}() { ${REQUEST} }\n${unused}\n`;
  return {
    ...Object.fromEntries(indexes.map((index) => [`job${index}.ts`, job(index)] as const)),
    'index.ts': indexes.map((index) => `import { f${index} } from './job${index}';\nawait f${index}();\n`).join(''),
  };
}

const RUN = `export async function run() { ${REQUEST} }`;

/** A server, and `size` files of functions that nothing calls. Each has its own name. */
function unreached(size: number): Record<string, string> {
  const prices = (index: number): string =>
    [1, 2, 3, 4, 5].map((rate) => `export function price${index}x${rate}(n: number) { return Math.round(n * ${rate}); }\n`).join('');
  return {
    ...Object.fromEntries(Array.from({ length: size }, (_, index) => [`price${index}.ts`, prices(index)] as const)),
    'server.ts': "import express from 'express';\nexpress().get('/', (request, response) => response.end()).listen(3000);\n",
  };
}

export const UNUSED_SHAPES: readonly Shape[] = [
  { id: 'unreached', size: 300, findings: 0, files: unreached },
  // Unused exports that all have one name.
  { id: 'unused-exports', size: 500, findingsEach: 2, files: (size) => modules(size, RUN) },
  { id: 'unused-callers', size: 500, findingsEach: 2, files: (size) => modules(size, `${RUN}\nexport const again = () => run();`) },
  {
    id: 'unused-members',
    size: 500,
    findingsEach: 2,
    files: (size) => modules(size, `export class Job { async perform() { ${REQUEST} } }`),
  },
];
