// Connects one client of the current folder, says so, and stays idle while the parent stops the server.
import { createRequire } from 'node:module';
import path from 'node:path';

const [name, creator, port, listener] = process.argv.slice(2);
const library = createRequire(path.resolve('package.json'))(name);
const host = '127.0.0.1';
const client =
  name === 'redis'
    ? library[creator]({ url: `redis://${host}:${port}` })
    : new library[creator]({ host, port: Number(port), user: 'postgres' });

if (listener === 'client') client.on('error', () => undefined);
if (listener === 'process') process.on('uncaughtException', () => undefined);
if (listener === 'throwing') {
  client.on('error', (error) => {
    throw error;
  });
}

if (creator === 'Pool') await client.query('SELECT 1');
else if (name !== 'ioredis' && client.connect) await client.connect();
else await new Promise((resolve) => client.once('ready', resolve));

process.on('message', () => setTimeout(() => process.exit(0), 3000));
process.send('connected');
