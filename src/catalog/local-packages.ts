/** Packages that never leave the machine, though what they do is waited for: what fails there fails for reasons of its own. */
const files = [
  'fs-extra',
  'graceful-fs',
  'fs-jetpack',
  'rimraf',
  'del',
  'mkdirp',
  'make-dir',
  'move-file',
  'cpy',
  'globby',
  'fast-glob',
  'glob',
  'tmp',
  'tmp-promise',
  'write-file-atomic',
  'load-json-file',
  'chokidar',
  'find-up',
  'proper-lockfile',
  'lockfile',
];
const packing = [
  'archiver',
  'adm-zip',
  'unzipper',
  'jszip',
  'yauzl',
  'tar',
  'tar-fs',
  'tar-stream',
  'sharp',
  'jimp',
  'pdf-lib',
  'pdfkit',
  'exceljs',
  'xlsx',
];
const hashing = [
  'bcrypt',
  'bcryptjs',
  'argon2',
  '@node-rs/argon2',
  '@node-rs/bcrypt',
  'scrypt-kdf',
  'jsonwebtoken',
  'otplib',
  'uuid',
  'nanoid',
];
const embedded = [
  'better-sqlite3',
  'sqlite3',
  'sqlite',
  'bun:sqlite',
  'node:sqlite',
  'sql.js',
  '@electric-sql/pglite',
  'level',
  'classic-level',
  'lmdb',
  'lowdb',
  'nedb',
];
const converting = ['@aws-sdk/util-dynamodb', 'source-map', 'source-map-js'];

export const localPackages: ReadonlySet<string> = new Set([...files, ...packing, ...hashing, ...embedded, ...converting]);

/** The kind that a library gives where it is made for a database in the process. */
export const localKind = 'local';

/** Packages, and modules of Node, that start processes or threads on the machine. */
export const processPackages: ReadonlySet<string> = new Set(
  ['child_process', 'worker_threads', 'cluster', 'execa', 'cross-spawn', 'workerpool', 'tinypool', 'piscina'].flatMap((name) => [
    name,
    `node:${name}`,
  ]),
);

/** Caches in the memory of one process, as each of them says of itself. */
export const memoryPackages: ReadonlySet<string> = new Set([
  'node-cache',
  'lru-cache',
  'quick-lru',
  'memory-cache',
  '@isaacs/ttlcache',
  'tiny-lru',
]);

/** Packages that ask the person at the terminal. */
export const promptPackages: ReadonlySet<string> = new Set([
  'readline-sync',
  'inquirer',
  '@inquirer/prompts',
  'prompts',
  'enquirer',
  'promptly',
  'prompt',
  '@clack/prompts',
]);

/** Modules whose connections lead to a port, or to a path on the machine. */
export const socketPackages: ReadonlySet<string> = new Set(['net', 'node:net']);

/** Node's modules that read lines, from a terminal or from a file. */
export const readlineModules: ReadonlySet<string> = new Set(['readline', 'node:readline', 'readline/promises', 'node:readline/promises']);

/** Node's modules with file streams and watchers. */
export const fileSystemModules: ReadonlySet<string> = new Set(['fs', 'node:fs']);

/** Effect's steps that wait for nothing, and the combinators that run only the steps that they are given. */
export const synchronousSteps = {
  package: 'effect',
  sources: new Set(['sync', 'succeed', 'fail']),
  combinators: new Set(['flatMap', 'suspend']),
} as const;
