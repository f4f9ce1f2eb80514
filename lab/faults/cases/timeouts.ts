/** The catalog's timeout advice. The code is taken from its text. */
import { withDuration } from '../../../src/catalog/index.ts';
import { evaluateAdvice } from '../../advice/advised-code.ts';
import { adviceOf } from '../../advice/results.ts';
import type { Class, Fn } from '../../harness/proof.ts';
import { FAULTS, type Cases, type FaultCase, type Form } from '../case.ts';
import { load, type PackageName } from '../packages.ts';
import { FAULT_MS } from '../service.ts';
import { urlOf } from './pool.ts';
import { send } from './request.ts';

/** `options` is called for each use, since a signal fires only once. */
export type Client = (options: () => object) => Form;

export const SLOW_ANSWER_FAILS = {
  harms: { slowAnswer: ['call fails'] },
  reason: 'The one call that outlasts the timeout fails.',
} as const;

const fetchClient: Client =
  (options) =>
  ({ url }) =>
  (id) =>
    send(url, id, options());

const axios: Client =
  (options) =>
  async ({ url }) => {
    const { default: library } = await load<{ default: { create(config: object): { post: Fn } } }>('axios');
    const client = library.create(options());
    return (id) => client.post(url, id);
  };

const ioredis: Client =
  (options) =>
  async ({ url, port }) => {
    const { Redis } = await load<{ Redis: Class<{ get: Fn }> }>('ioredis');
    const client = new Redis(port, '127.0.0.1', options());
    return (id) => client.get('key').then(() => send(url, id));
  };

const knex: Client =
  (options) =>
  async ({ url, port }) => {
    const { default: create } = await load<{ default: (options: object) => { transaction: Fn } }>('knex');
    const db = create({ client: 'pg', connection: { connectionString: urlOf(port), ...options() } });
    return (id) => db.transaction((tx: { raw: Fn }) => send(url, id).then(() => tx.raw('SELECT 1')));
  };

const typeorm: Client =
  (options) =>
  async ({ url, port }) => {
    const { DataSource } = await load<{ DataSource: Class<{ initialize: Fn; transaction: Fn }> }>('typeorm');
    const db = new DataSource({ type: 'postgres', url: urlOf(port), extra: options() });
    await db.initialize();
    return (id) => db.transaction((tx: { query: Fn }) => send(url, id).then(() => tx.query('SELECT 1')));
  };

/** `perAttempt` is evaluated inside the retry helper, and `passed` by its caller. */
function retriedFetch(perAttempt: () => object, passed: () => object = () => ({})): Form {
  const twice = (url: string, id: string, init: object): Promise<void> => {
    const attempt = (): Promise<void> => send(url, id, { ...perAttempt(), ...init });
    return attempt().catch(attempt);
  };
  return ({ url }) =>
    (id) =>
      twice(url, id, passed());
}

/** The request that `polling: true` repeats, with its default wait. */
const telegramPoll: Client =
  (options) =>
  async ({ url }) => {
    const { default: Bot } = await load<{ default: Class<{ getUpdates: Fn }> }>('node-telegram-bot-api');
    const bot = new Bot('token', { baseApiUrl: url, ...options() });
    return (id) => bot.getUpdates({ timeout: 10, id });
  };

export function timeout(
  client: Client,
  library: string,
  deadline: string,
  packages: readonly PackageName[],
): FaultCase & { advice: string } {
  const advice = adviceOf({ advice: [library, deadline] }).fix;
  return { cures: ['timeout'], packages, advice, faults: FAULTS, before: client(() => ({})), after: client(() => evaluateAdvice(advice)) };
}

/** The durations are cut to half of the slow call. The cure then raises the idle limit above that call, and the control does not. */
function ormTimeout(client: Client, library: PackageName, option: string): FaultCase {
  const base = timeout(client, library, 'query', [library, 'pg']);
  const advised = (): object => evaluateAdvice(withDuration(base.advice, FAULT_MS / 2))[option] ?? {};
  return {
    ...base,
    server: 'postgres',
    cost: SLOW_ANSWER_FAILS,
    after: client(() => ({ ...advised(), idle_in_transaction_session_timeout: FAULT_MS * 2 })),
    control: { form: client(advised), fault: 'slowCall', harm: 'call fails' },
  };
}

/** The limit is cut to half of the stalled attempt. */
function timeoutPerAttempt(): FaultCase {
  const base = timeout(retriedFetch, 'undici', 'fetch', []);
  const advised = (): object => evaluateAdvice(withDuration(base.advice, FAULT_MS / 2));
  return {
    ...base,
    faults: ['droppedConnection', 'typeError', 'permanentError', 'retryAfter', 'slowAnswer', 'secondAttempt'],
    cost: { harms: { slowAnswer: ['work repeated'] }, reason: 'A timeout inside a retry repeats a request that has no idempotency key.' },
    after: retriedFetch(advised),
    control: { form: retriedFetch(() => ({}), advised), fault: 'secondAttempt', harm: 'call fails' },
  };
}

export const timeoutCases: Cases = {
  'fetch-timeout': { ...timeout(fetchClient, 'undici', 'fetch', []), cost: SLOW_ANSWER_FAILS },
  'retried-fetch-timeout': timeoutPerAttempt(),
  'telegram-timeout': {
    ...timeout(telegramPoll, 'node-telegram-bot-api-0', 'client', ['node-telegram-bot-api']),
    faults: [...FAULTS, 'idleLongPoll'],
    control: { form: telegramPoll(() => ({ request: { timeout: 10_000 } })), fault: 'idleLongPoll', harm: 'call fails' },
  },
  'axios-timeout': { ...timeout(axios, 'axios', 'request', ['axios']), cost: SLOW_ANSWER_FAILS },
  'ioredis-timeout': { ...timeout(ioredis, 'ioredis', 'command', ['ioredis']), server: 'redis', faults: ['droppedConnection'] },
  'knex-timeout': ormTimeout(knex, 'knex', 'connection'),
  'typeorm-timeout': ormTimeout(typeorm, 'typeorm', 'extra'),
};
