/** Platforms that stop a function once it has answered, and the signs that a package runs on one. */
import type { DeliveryFacts } from './schema/delivery.ts';
import { serverConventions } from './server-conventions.ts';

export interface ServerlessPlatform extends DeliveryFacts {
  readonly id: 'lambda' | 'workers' | 'vercel' | 'netlify' | 'supabase' | 'firebase' | 'convex' | 'amplify';
  /** The name of its configuration file. */
  readonly manifest?: RegExp | undefined;
  /** Text in that file that deploys a server such as Express as a function. */
  readonly deploysServer?: RegExp;
  /** A server that it deploys without being told to: the files where it looks, and the frameworks that it accepts. */
  readonly detectsServer?: { readonly files: RegExp; readonly frameworks: readonly string[] };
  /** Browser scripts that are sold with it. They count only where nothing else names a host. */
  readonly browserPackages?: readonly string[];
  /** Dependencies that show that the package's routes are deployed there. */
  readonly packages: readonly string[];
  /** The ids of the server conventions that say where its functions are. */
  readonly conventions: readonly string[];
  /** It deploys its function folder alone, wherever the application beside it runs. */
  readonly isBackend?: boolean;
  /** Ordinary servers have a folder with the name of its function folder. */
  readonly hasAmbiguousFolder?: boolean;
  /** Its functions do not run on Node.js by default. */
  readonly hasOwnRuntime?: boolean;
  /** A connection cannot be kept from one request to the next. */
  readonly connectsPerRequest?: boolean;
  /** The call that keeps the function alive for a promise, as advice. */
  readonly keepAlive?: string;
  /** `keepAlive` is on an argument of the platform's own handlers, which a framework's routes do not receive. */
  readonly keepAliveNeedsOwnHandler?: boolean;
  /** What a route that code registers, as with Hono, can call instead. */
  readonly keepAliveInRegisteredRoute?: string;
  /** Resources that arrive as members of one object, and their methods that write: `env.SESSIONS.put(…)`. */
  readonly bindings?: { readonly holder: string; readonly writes: RegExp };
}

/** Dependencies that run a server's routes inside a function. */
export const serverAdapters: readonly string[] = [
  'serverless-http',
  'aws-serverless-express',
  '@vendia/serverless-express',
  '@codegenie/serverless-express',
  '@fastify/aws-lambda',
];

/** Files that deploy a package as a long-running process. */
export const processManifest =
  /^(?:Dockerfile(?:\.prod\w*)?|Containerfile|Procfile|fly\.toml|render\.yaml|railway\.(?:json|toml)|nixpacks\.toml|ecosystem\.config\.c?js)$/;

/** Dependencies that build a front end, which a platform then deploys in place of the server beside it. */
export const frontEndBuilders: readonly string[] = [
  'vite',
  'next',
  'nuxt',
  'astro',
  'gatsby',
  'react-scripts',
  '@angular/cli',
  '@vue/cli-service',
];

export const awsLambda: ServerlessPlatform = {
  id: 'lambda',
  title: 'AWS Lambda',
  stopsOnReturn: true,
  packages: [...serverAdapters, '@opennextjs/aws', 'open-next'],
  conventions: [],
  evidence: [
    {
      kind: 'documented',
      address: 'https://repost.aws/questions/QUgjybiPYLQH-SK3LwG3jkcg',
      says: 'the environment is frozen between invocations',
    },
  ],
};

const manifestOf = (convention: string): RegExp | undefined => serverConventions.find(({ id }) => id === convention)?.manifest;
const backend = { stopsOnReturn: true, isBackend: true, packages: [] };

export const serverlessPlatforms: readonly ServerlessPlatform[] = [
  {
    id: 'workers',
    hasOwnRuntime: true,
    title: 'Cloudflare Workers',
    stopsOnReturn: true,
    manifest: manifestOf('cloudflare-workers'),
    packages: ['wrangler', '@opennextjs/cloudflare', '@cloudflare/next-on-pages', '@sveltejs/adapter-cloudflare'],
    conventions: ['cloudflare-workers', 'cloudflare-pages'],
    connectsPerRequest: true,
    keepAlive: '`ctx.waitUntil()`',
    keepAliveNeedsOwnHandler: true,
    keepAliveInRegisteredRoute: '`waitUntil()` from `cloudflare:workers`',
    bindings: { holder: 'env', writes: /^(?:put|delete|send|sendBatch|run|batch|exec|create|insert|upsert)$/ },
    evidence: [{ kind: 'documented', address: 'https://developers.cloudflare.com/changelog/2025-08-08-add-waituntil-cloudflare-workers' }],
  },
  {
    id: 'vercel',
    title: 'Vercel',
    stopsOnReturn: true,
    manifest: manifestOf('vercel'),
    deploysServer: /@vercel\/node|"dest(?:ination)?": ?"\/?api\b/,
    packages: ['@vercel/functions', '@vercel/node', '@vercel/remix', '@sveltejs/adapter-vercel'],
    conventions: ['vercel'],
    hasAmbiguousFolder: true,
    browserPackages: ['@vercel/analytics', '@vercel/speed-insights'],
    detectsServer: { files: /^(?:src\/)?(?:app|index|server)\.[cm]?[jt]s$/, frameworks: ['express', 'fastify', 'hono', 'koa', 'nestjs'] },
    keepAlive: '`waitUntil()` from `@vercel/functions`',
    evidence: [
      { kind: 'documented', address: 'https://www.vercel.com/docs/functions/functions-api-reference' },
      { kind: 'documented', address: 'https://vercel.com/guides/using-express-with-vercel' },
    ],
  },
  {
    id: 'netlify',
    title: 'Netlify',
    stopsOnReturn: true,
    manifest: manifestOf('netlify'),
    packages: ['@netlify/functions', '@netlify/edge-functions', '@netlify/plugin-nextjs', '@sveltejs/adapter-netlify'],
    conventions: ['netlify'],
    keepAlive: '`context.waitUntil()`',
    keepAliveNeedsOwnHandler: true,
    evidence: [{ kind: 'types', version: '2.8.0', says: 'Context of @netlify/types has waitUntil(promise)' }],
  },
  {
    ...backend,
    id: 'supabase',
    hasOwnRuntime: true,
    title: 'Supabase',
    conventions: ['supabase'],
    // It ignores anything but a native promise, so a query builder passed directly is never sent.
    keepAlive: '`EdgeRuntime.waitUntil()`, wrapped in `Promise.resolve()`',
    evidence: [{ kind: 'documented', address: 'https://supabase.com/docs/guides/functions/background-tasks' }],
  },
  {
    ...backend,
    id: 'firebase',
    title: 'Firebase',
    conventions: ['firebase'],
    evidence: [
      {
        kind: 'documented',
        address: 'https://firebase.google.com/docs/functions/tips',
        says: 'code that runs after termination makes no progress',
      },
    ],
  },
  {
    ...backend,
    id: 'convex',
    hasOwnRuntime: true,
    title: 'Convex',
    conventions: ['convex'],
    evidence: [{ kind: 'documented', address: 'https://docs.convex.dev/using/actions', says: 'dangling promises might not complete' }],
  },
  { ...awsLambda, ...backend, id: 'amplify', conventions: ['amplify'] },
  awsLambda,
];

/** Next.js code that runs for a request without being a route, and where `after` is available. */
export const nextServer = {
  package: 'next',
  actionDirective: 'use server',
  clientDirective: 'use client',
  appRouter: /^(?:src\/)?app\//,
  pagesRouter: /^(?:src\/)?pages\//,
  versionsWithAfter: '>=15.1.0-0',
  keepAlive: '`after()` from `next/server`',
};
