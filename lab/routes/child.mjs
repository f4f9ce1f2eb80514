// `node child.mjs MAIN PACKAGE…`, in an application's folder: starts it, and writes the names of its routes to routes.json.
/* global fetch, AbortSignal */
import { subscribe } from 'node:diagnostics_channel';
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { readers } from './frameworks.mjs';

const PROCEDURES = ['query', 'mutation', 'subscription'];
/** Frameworks either mark a route for any method, or expand it to every method, which includes TRACE. */
const ANY_METHOD = ['ALL', '_ALL', '*', 'TRACE'];

function namesOf({ methods, path }) {
  if (PROCEDURES.includes(methods[0])) return [`${methods[0]} ${path}`];
  const upper = methods.map((method) => method.toUpperCase());
  const listed = upper.some((method) => ANY_METHOD.includes(method)) ? ['ALL'] : upper.filter((method) => method !== 'HEAD');
  return listed.map((method) => `${method} /${path.split('/').filter(Boolean).join('/')}`);
}

/** Proves that the server has the route, with `1` for each parameter. */
async function confirm(origin, name) {
  const [kind, path] = name.split(' ');
  const method = { ALL: 'PUT', query: 'GET', subscription: 'GET', mutation: 'POST' }[kind] ?? kind;
  const target = path.replace(/^\//, '').replace(/[:*{][^/]*/g, '1');
  const { status } = await fetch(`${origin}/${target}`, { method, signal: AbortSignal.timeout(10_000) });
  if (status === 404 || status === 405 || status >= 500) throw new Error(`${name} is in the route table, but a request got ${status}.`);
}

const [file, ...packages] = process.argv.slice(2);
const framework = packages.find((name) => Object.hasOwn(readers, name));
if (framework === undefined) throw new Error(`lab/routes/frameworks.mjs has no reader for any of: ${packages.join(', ')}.`);
const read = readers[framework]();
const listening = new Promise((resolve) => subscribe('tracing:net.server.listen:asyncEnd', resolve));
const main = await import(pathToFileURL(file).href);
const { server } = await listening;
const names = [...new Set(read(main, server).flatMap(namesOf))].sort();
for (const name of names) await confirm(`http://127.0.0.1:${server.address().port}`, name);
writeFileSync('routes.json', JSON.stringify(names));
process.exit(0);
