/** Packages that keep state in the memory of the process, or on its disk. */
import type { Evidence } from './schema.ts';

interface LocalStoreFacts {
  readonly keeps: 'rate-limit counters' | 'sessions';
  /** The exports that create the state. `default` is also the module itself. A Fastify plugin is passed to `register` instead. */
  readonly exports: readonly string[];
  /** The options that may move the state elsewhere. */
  readonly unless: readonly string[];
  readonly evidence: Evidence;
}

const source = (version: string, file: string, says: string): Evidence => ({ kind: 'source', version, file, says });
const counters = 'rate-limit counters';

/** Middleware whose default store is in memory, by package. */
export const localStores: ReadonlyMap<string, LocalStoreFacts> = new Map(
  Object.entries<LocalStoreFacts>({
    'express-rate-limit': {
      keeps: counters,
      exports: ['default', 'rateLimit'],
      unless: ['store'],
      evidence: source('8.7.6', 'dist/index.mjs', 'notUndefinedOptions.store ?? new MemoryStore(…)'),
    },
    'express-slow-down': {
      keeps: counters,
      exports: ['default', 'slowDown'],
      unless: ['store'],
      evidence: source('3.1.1', 'dist/index.mjs', 'passes its options to express-rate-limit'),
    },
    'hono-rate-limiter': {
      keeps: counters,
      exports: ['rateLimiter'],
      unless: ['store', 'binding'],
      evidence: source('0.5.4', 'dist/index.js', 'store = new MemoryStore(), unless a Cloudflare binding is given'),
    },
    '@fastify/rate-limit': {
      keeps: counters,
      exports: ['default', 'fastifyRateLimit'],
      unless: ['store', 'redis'],
      evidence: source('11.3.0', 'index.js', 'new LocalStore(…) without settings.store or settings.redis'),
    },
    '@nestjs/throttler': {
      keeps: counters,
      exports: ['ThrottlerModule.forRoot', 'ThrottlerModule.forRootAsync'],
      unless: ['storage', 'useClass', 'useExisting', 'useFactory().storage'],
      evidence: source('6.8.0', 'dist/throttler.providers.js', 'options.storage ? options.storage : new ThrottlerStorageService()'),
    },
    'rate-limiter-flexible': {
      keeps: counters,
      exports: ['RateLimiterMemory'],
      unless: [],
      evidence: source('11.7.1', 'lib/RateLimiterMemory.js', 'this._memoryStorage = new MemoryStorage()'),
    },
    'express-session': {
      keeps: 'sessions',
      exports: ['default'],
      unless: ['store'],
      evidence: source('1.19.0', 'index.js', 'opts.store || new MemoryStore()'),
    },
    '@fastify/session': {
      keeps: 'sessions',
      exports: ['default', 'fastifySession'],
      unless: ['store'],
      evidence: source('11.2.2', 'index.js', 'options.store || new Store(), which is a Map'),
    },
  }),
);

/** Middleware that saves uploads to a folder, which an option of one of its exports names. */
export const diskUploads = {
  package: 'multer',
  folderOptions: new Map([
    ['default', 'dest'],
    ['diskStorage', 'destination'],
  ]) as ReadonlyMap<string, string>,
  evidence: source('2.5.0', 'index.js', 'dest selects diskStorage, whose destination defaults to os.tmpdir(); otherwise memoryStorage'),
} as const;

const withSync = (names: readonly string[]): readonly string[] => names.flatMap((name) => [name, `${name}Sync`]);

/** Node's file functions, and the packages that export them under the same names. */
export const fileSystem = {
  packages: ['fs', 'fs/promises', 'node:fs', 'node:fs/promises', 'fs-extra', 'graceful-fs'] as readonly string[],
  /** The position of the path that each function writes to. */
  writes: new Map([
    ...withSync(['writeFile', 'appendFile']).map((name) => [name, 0] as const),
    ['createWriteStream', 0],
    ...withSync(['copyFile', 'cp', 'rename']).map((name) => [name, 1] as const),
  ]) as ReadonlyMap<string, number>,
  removals: withSync(['unlink', 'rm', 'rmdir']),
  evidence: { kind: 'documented', address: 'https://nodejs.org/api/fs.html' } satisfies Evidence,
} as const;
