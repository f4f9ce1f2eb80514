import { LAB, library, msAtClient, noIdempotencyKey, signalAtCall, type Entry } from '../library.ts';

export default library({
  packages: ['nodemailer'],
  category: 'mail',
  replyCodes: 'smtp',
  checked: '11.4.4',
  exports: { createTransport: 'createTransport', Transporter: 'Transporter' },
  kinds: {
    createTransport: {
      call: { is: 'client', returns: 'transport', options: [0], deadline: 'client', url: { argument: 0, carriesOptions: true } },
    },
    Transporter: { instance: 'transport' },
    transport: {
      members: {
        sendMail: { is: 'remote-call', effect: 'write', judged: 'client', delivers: 'mail', options: [0] },
        verify: { is: 'remote-call', effect: 'read', judged: 'client' },
      },
    },
  },
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'finite',
        ms: 600_000,
        coverage: 'idle',
        evidence: [
          LAB,
          { kind: 'source', version: '10.6.0', file: 'dist/esm/smtp-connection/index.js', says: 'connection 120000, greeting 30000, socket 600000' },
        ],
      },
      options: [
        {
          path: 'socketTimeout',
          ...msAtClient,
          coverage: 'idle',
          zero: 'ignored',
          evidence: [
            LAB,
            { kind: 'source', version: '10.6.0', file: 'dist/esm/smtp-connection/index.js', says: 'socketTimeout || SOCKET_TIMEOUT' },
          ],
        },
        {
          path: 'greetingTimeout',
          ...msAtClient,
          coverage: 'connect',
          zero: 'ignored',
          evidence: [
            LAB,
            { kind: 'source', version: '10.6.0', file: 'dist/esm/smtp-connection/index.js', says: 'greetingTimeout || GREETING_TIMEOUT' },
          ],
        },
        {
          path: 'connectionTimeout',
          ...msAtClient,
          coverage: 'connect',
          zero: 'ignored',
          evidence: [
            LAB,
            { kind: 'source', version: '10.6.0', file: 'dist/esm/smtp-connection/index.js', says: 'connectionTimeout || CONNECTION_TIMEOUT' },
          ],
        },
        {
          ...signalAtCall,
          versions: { package: 'nodemailer', range: '>=10.5.0', onlyIfCertain: true },
          evidence: [{ kind: 'source', version: '10.5.0', file: 'dist/esm/mailer/index.js', says: 'the first version in which the signal of a message aborts sendMail' }],
        },
      ],
      fix: 'set `socketTimeout: 10000` in the options of `createTransport`',
      suggest: { option: 'socketTimeout', value: 'ms', argument: 0 },
    },
  },
  terms: {
    'refusal-code': { names: ['responseCode'], evidence: [{ kind: 'source', version: '11.4.1', file: 'dist/esm/smtp-connection/index.js', says: '_formatError takes responseCode from the reply that caused the error' }] },
  },
  idempotency: {
    ...noIdempotencyKey,
    evidence: [{ kind: 'source', version: '10.6.0', file: 'dist/esm/mime-node/index.js', says: 'messageId only sets the Message-ID header; it is no idempotency key' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'source', version: '10.6.0', file: 'lib/smtp-transport/index.js', says: 'a send error goes to the caller' }] },
  },
  notes: [
    'A server that falls silent after the greeting or after DATA keeps sendMail pending for 10 minutes by default.',
    'A pool tries a message up to five more times (maxRequeues) if the server closes the connection before its greeting.',
  ],
} as const satisfies Entry);
