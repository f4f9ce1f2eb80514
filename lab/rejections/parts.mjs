/** What the programs share. They run in the folder of a release. */
/* global fetch */
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

export const HOST = '127.0.0.1';
export const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
export const redis = { host: HOST, port: Number(process.env.LAB_PORT) };
export const connectionString = `postgres://postgres@${HOST}:${process.env.LAB_PORT}/postgres`;

const { default: importHere } = await import(pathToFileURL('load.mjs').href);

/** A package's exports, including those of CommonJS that Node cannot name. */
export async function load(name) {
  const exported = await importHere(name);
  return { ...exported.default, ...exported };
}

/** A function that sends a request, and resolves with the text of any answer. A body makes it a POST. */
export function requester(port, route = '/', body) {
  const headers = { 'content-type': 'application/json', accept: 'application/json, text/event-stream' };
  const options = body === undefined ? {} : { method: 'POST', headers, body: JSON.stringify(body) };
  return async () => (await fetch(`http://${HOST}:${port}${route}`, options)).text();
}

/** Serves a request listener, and returns its requester. */
export async function serve(listener, route, body) {
  const server = createServer(listener).listen(0, HOST);
  await once(server, 'listening');
  return requester(server.address().port, route, body);
}

/** A class with one method, decorated as TypeScript would. */
export function decorated(ofClass, ofMethod, run, { name = 'run', base = Object } = {}) {
  class Decorated extends base {}
  Decorated.prototype[name] = run;
  Reflect.defineMetadata?.('design:paramtypes', [], Decorated.prototype, name);
  ofMethod?.(Decorated.prototype, name, Object.getOwnPropertyDescriptor(Decorated.prototype, name));
  ofClass(Decorated);
  return Decorated;
}

export function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
}
