// Runs a TypeScript file that imports the product's sources: node bench/run.mjs FILE.ts …
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import '../scripts/inline-hooks.mjs';

const [file] = process.argv.splice(2, 1);
await import(pathToFileURL(path.resolve(file)).href);
