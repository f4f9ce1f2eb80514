import type { Schema } from './json-schema.ts';
import type { Violation } from './violations.ts';

export const CLIENT_KINDS = ['remote-call', 'client', 'retry', 'lock'] as const;
type ClientKind = (typeof CLIENT_KINDS)[number];

/** An own client, wrapper, retry helper or lock, as its users describe it. What is left out is taken to be in order, except for the effect. */
export interface ClientSetting {
  readonly module: string;
  readonly export: string;
  readonly is: ClientKind;
  readonly timeout?: PlaceOfTime;
  readonly effect?: 'read' | 'idempotent' | 'write' | 'unknown';
  readonly runs?: number;
  readonly attempts?: {
    readonly argument?: number;
    readonly option?: string;
    readonly counts?: 'attempts' | 'retries';
    readonly default?: number | 'endless';
  };
  readonly delay?: 'none' | 'constant' | 'growing';
  readonly jitter?: boolean;
  readonly ttl?: PlaceOfTime;
  readonly release?: readonly string[];
  readonly extends?: boolean;
  readonly ownerChecked?: boolean;
  readonly fencingToken?: boolean;
}

/** Where a time is given to a call. */
export interface PlaceOfTime {
  readonly argument?: number;
  readonly option?: string;
  readonly unit?: 'ms' | 's';
  readonly default?: number;
}

const position: Schema = { type: 'integer', minimum: 0 };
const option: Schema = { type: 'string', minLength: 1, description: 'The path of the option in that object.' };

function place(what: string): Schema {
  return {
    type: 'object',
    properties: {
      argument: { ...position, description: `Position of the ${what}, or of the object that holds it; the first is 0.` },
      option,
      unit: { enum: ['ms', 's'] },
      default: { type: 'number', exclusiveMinimum: 0, description: 'The default, in milliseconds.' },
    },
    additionalProperties: false,
  };
}

/** What may be said of which of them, beside `module`, `export` and `is`. */
const FIELDS: Readonly<Record<ClientKind, readonly string[]>> = {
  'remote-call': ['timeout', 'effect'],
  client: ['timeout', 'effect'],
  retry: ['runs', 'attempts', 'delay', 'jitter'],
  lock: ['runs', 'ttl', 'release', 'extends', 'ownerChecked', 'fencingToken'],
};

export const clientSchema: Schema = {
  type: 'object',
  properties: {
    module: {
      type: 'string',
      minLength: 1,
      description: 'The imported module: a package name, or a path from the root without its extension.',
    },
    export: {
      type: 'string',
      minLength: 1,
      description: 'Name of the export, `default`, or `Name.member` for a static or instance member.',
    },
    is: { enum: CLIENT_KINDS, description: 'The kind of export: a remote call, a client factory, a retry helper or a lock.' },
    timeout: {
      ...place('timeout'),
      description: 'Where a remote call or client factory takes its timeout. If omitted, timeouts are not checked.',
    },
    effect: {
      enum: ['read', 'idempotent', 'write', 'unknown'],
      description:
        'The side effect of the call, which decides whether it is safe to retry. If omitted, it is inferred as without the entry.',
    },
    runs: { ...position, description: 'Position of the callback that is retried (default 0) or that runs under the lock.' },
    attempts: {
      type: 'object',
      properties: {
        argument: { ...position, description: 'Position of the number, or of the object that holds it.' },
        option,
        counts: { enum: ['attempts', 'retries'], description: 'Whether the first attempt is counted.' },
        default: { oneOf: [{ type: 'integer', minimum: 1 }, { enum: ['endless'] }], description: 'The default count.' },
      },
      additionalProperties: false,
    },
    delay: { enum: ['none', 'constant', 'growing'], description: 'The delay between the attempts of a retry helper.' },
    jitter: { type: 'boolean', description: 'Whether a retry helper adds jitter to its delays.' },
    ttl: { ...place('time to live'), description: 'Where a lock takes its time to live. If omitted, the lock ends with its connection.' },
    release: {
      type: 'array',
      items: { type: 'string' },
      description: 'Methods of the lock handle that release it. An empty name means calling the handle itself.',
    },
    extends: { type: 'boolean', description: 'Whether the lock is renewed automatically while it is held.' },
    ownerChecked: { type: 'boolean', default: true, description: 'Whether a release checks that the caller still owns the lock.' },
    fencingToken: { type: 'boolean', description: 'Whether the lock provides a fencing token, a number that increases with each holder.' },
  },
  required: ['module', 'export', 'is'],
  additionalProperties: false,
};

/** A key that does not apply to the kind of client is reported as a mistake, not skipped. */
export function misplacedFields(value: unknown): readonly Violation[] {
  const clients =
    typeof value === 'object' && value !== null && 'clients' in value && Array.isArray(value.clients)
      ? (value.clients as readonly unknown[])
      : [];
  return clients.flatMap((client, index) => {
    if (typeof client !== 'object' || client === null || !('is' in client)) return [];
    const kind = CLIENT_KINDS.find((one) => one === client.is);
    if (kind === undefined) return [];
    const known = Object.keys(clientSchema.properties ?? {});
    const common = ['module', 'export', 'is'];
    const misplaced = Object.keys(client).filter((name) => known.includes(name) && !common.includes(name) && !FIELDS[kind].includes(name));
    return misplaced.map((name) => ({
      keys: ['clients', index, name],
      message: `clients[${String(index)}].${name} does not apply to a ${kind}; the valid keys are ${FIELDS[kind].join(', ')}`,
    }));
  });
}
