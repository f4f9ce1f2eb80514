import { library, msAtClient, type Entry } from '../library.ts';
import redis5, { idleOnly, rejectsInFlight } from './redis-5.ts';
import { experimentalNote, IN_FLIGHT } from '../shared/node-redis-advice.ts';

const made = { is: 'client', returns: 'store', options: [0], adopts: { argument: 0 }, deadline: 'command' } as const;
const onCluster = { written: 'rootNodes' } as const;
/** The first argument limits a command, and the second the wait for a connection. Version 6.2.0 is the first on node-redis 6.4. */
const store = [
  { ...made, when: { package: '@keyv/redis', versions: '<6.2.0' } },
  { ...made, when: { not: rejectsInFlight } },
  { ...made, when: { option: 'commandOptions.timeout', oneOf: [0] } },
  { ...made, deadline: 'cluster', when: onCluster },
  { ...made, options: [1], deadline: 'connection' },
] as const;
const madeOfIt = { kind: 'source', version: '6.3.0', file: 'dist/index.mjs', says: 'options go to createClient as they are; an address gets a reconnectStrategy and nothing else' } as const;
const socketTimeout = { ...msAtClient, coverage: 'idle', ...idleOnly, off: [0], evidence: [madeOfIt] } as const;
const waitsUntilReady = { ...madeOfIt, says: 'each call waits until the client is ready, and only connectionTimeout ends that wait' } as const;

const needs = { package: '@keyv/redis', version: '6.2.0', name: 'rejectInFlight', offersStopgap: true } as const;
const besideNodes = `set \`${IN_FLIGHT}\` beside \`rootNodes\``;
const notes = [
  {
    tag: 'keyv errors',
    inFix: true,
    text: "Unless cache-manager 8 holds it, give the `Keyv` an `'error'` listener, or a dropped connection ends the process.",
  },
  { tag: 'cache miss', text: 'With a listener, a timed-out `get` looks like a miss and a timed-out `set` does not throw, so check that neither is trusted.' },
  experimentalNote,
] as const;

export default library({
  packages: ['@keyv/redis'],
  versions: '>=4',
  category: 'cache',
  checked: '6.3.0',
  exports: { '.': 'KeyvRedis', default: 'KeyvRedis', createKeyv: 'createKeyv' },
  kinds: { KeyvRedis: { construct: store }, createKeyv: { call: store }, store: {} },
  deadlines: {
    command: {
      byDefault: {
        kind: 'none',
        says: 'a command to an unresponsive server waits forever, and connectionTimeout bounds connecting only',
        evidence: [madeOfIt, { kind: 'proven', result: 'lab/results/redis-5.json#deadlines.command.byDefault' }],
      },
      options: [
        { ...socketTimeout, path: 'socket.socketTimeout' },
        { ...socketTimeout, path: 'defaults.socket.socketTimeout' },
      ],
      fix: `pass \`{ url, ${IN_FLIGHT} }\` as the first argument, and set \`connectionTimeout: 5000\` in the second`,
      notes,
      // connectionTimeout turns off the reconnects of a cluster's nodes, which then stay closed.
      variants: [{ when: onCluster, fix: besideNodes, notes }],
      needs,
    },
    connection: {
      byDefault: { kind: 'none', says: 'a call waits for as long as Redis is down', evidence: [waitsUntilReady] },
      options: [{ path: 'connectionTimeout', ...msAtClient, coverage: 'attempt', zero: 'at-once', evidence: [waitsUntilReady] }],
      fix: 'set `connectionTimeout: 5000` in the second argument',
      needs: { ...needs, name: 'connectionTimeout' },
    },
    cluster: { byDefault: redis5.deadlines.inFlight.byDefault, options: redis5.deadlines.inFlight.options, fix: besideNodes, needs },
  },
  unstated: {
    retries: { is: 'not-applicable', why: 'node-redis connects again' },
    idempotency: { is: 'not-applicable', why: 'commands are those of node-redis' },
  },
} as const satisfies Entry);
