import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { failures, itemOf, reviewOf, type Files } from './support.ts';
import { entryPointsOf } from '../support/system-model.ts';

const call = "await fetch('https://rates.acme.io/today')";
const handler = `async () => { ${call}; }`;
const component = "export default function Page() { return <a onClick={() => fetch('https://browser.acme.io')} />; }";

function manifest(...names: readonly string[]): Files {
  const dependencies = Object.fromEntries(names.map((name) => [name, '*']));
  return { 'package.json': JSON.stringify({ name: 'shop', private: true, dependencies }) };
}

/** A single-page application that has these further dependencies. */
function frontEnd(...names: readonly string[]): Files {
  return { ...manifest('react', 'react-dom', 'vite', ...names), 'index.html': '', 'src/App.tsx': component };
}

function entriesOf({ services }: Review): string[] {
  return services.flatMap(({ entryPoints }) => entryPoints.map(({ by, name }) => (by === 'request' ? name : `${by}: ${name}`))).sort();
}

type Row = readonly [title: string, platform: string | undefined, entries: readonly string[], files: Files];

const express = `import express from 'express'; const app = express(); app.get('/quote', ${handler});`;
const supabase: Files = { 'supabase/functions/quote/index.ts': `Deno.serve(${handler});` };
const convex: Files = {
  'convex/rates.ts': `import { action } from './_generated/server'; export const quote = action({ args: {}, handler: ${handler} });
    export const helper = async () => 1;`,
};
const nextRoute: Files = { 'app/api/quote/route.ts': `export const GET = ${handler};` };

const rows: readonly Row[] = [
  [
    'Supabase',
    'supabase',
    ['/functions/v1/legacy', '/functions/v1/modern', '/functions/v1/quote'],
    {
      ...frontEnd(),
      ...supabase,
      'supabase/functions/legacy/index.ts': `import { serve } from 'https://deno.land/std@0.168.0/http/server.ts';
      import load from '../_shared/index.ts'; serve(load);`,
      'supabase/functions/modern/index.ts': `import { withSupabase } from 'npm:@supabase/server'; export default { fetch: withSupabase({}, ${handler}) };`,
      'supabase/functions/_shared/index.ts': `export default ${handler};`,
    },
  ],
  [
    'Vercel',
    'vercel',
    ['/api/fetched', '/api/quote', 'POST /api/orders'],
    {
      ...frontEnd(),
      'vercel.json': '{}',
      'api/quote.js': `module.exports = ${handler};`,
      'api/fetched.ts': `export default { fetch: ${handler} };`,
      'api/orders/index.ts': `export const POST = ${handler};`,
      'api/_helper.ts': 'export default () => 1;',
    },
  ],
  ['Vercel without a manifest', 'vercel', ['/api/quote'], { ...frontEnd('@vercel/node'), 'api/quote.ts': `export default ${handler};` }],
  [
    'Express on Vercel',
    'vercel',
    ['GET /quote'],
    { ...manifest('express'), 'vercel.json': '{}', 'src/index.ts': `${express} export default app;` },
  ],
  [
    'Netlify',
    'netlify',
    ['/.netlify/functions/quote', '/geo', 'cron: /.netlify/functions/nightly'],
    {
      ...frontEnd(),
      'netlify/functions/quote/quote.ts': `export const handler = async (event) => { ${call}; };`,
      'netlify/functions/nightly.mts': `export default ${handler}; export const config = { schedule: '@daily' };`,
      'netlify/edge-functions/geo.ts': `export default ${handler}; export const config = { path: '/geo' };`,
    },
  ],
  [
    'Netlify with a configured folder',
    'netlify',
    ['/.netlify/functions/quote'],
    {
      ...frontEnd(),
      'netlify.toml': '[functions]\ndirectory = "src/lambda"\n',
      'src/lambda/quote.js': `exports.handler = ${handler};`,
    },
  ],
  [
    'Cloudflare Workers',
    'workers',
    ['cron: scheduled', 'fetch'],
    {
      ...frontEnd(),
      'wrangler.toml': 'name = "shop"\nmain = "worker/index.ts"\n',
      'worker/index.ts': `export default { fetch: ${handler}, scheduled: ${handler} };`,
    },
  ],
  [
    'Cloudflare Pages',
    'workers',
    ['GET /api/quote'],
    { ...frontEnd(), 'functions/api/quote.ts': `export const onRequestGet = ${handler};` },
  ],
  [
    'Firebase',
    'firebase',
    ['cron: onSchedule nightly', 'message: onCreate welcome', 'onCall quote'],
    {
      ...frontEnd(),
      'firebase.json': '{ "functions": { "source": "functions" } }',
      'functions/package.json': '{ "main": "lib/index.js", "dependencies": { "firebase-functions": "^6.0.0" } }',
      'functions/src/index.ts': `import * as functions from 'firebase-functions/v1';
      import { onCall } from 'firebase-functions/v2/https'; import { onSchedule } from 'firebase-functions/v2/scheduler';
      export const quote = onCall({ cors: true }, ${handler});
      export const nightly = onSchedule('every day 00:00', ${handler});
      export const welcome = functions.region('europe-west1').auth.user().onCreate(${handler});`,
    },
  ],
  [
    'Convex',
    'convex',
    ['POST /hook', 'action quote'],
    {
      ...frontEnd('convex'),
      ...convex,
      'convex/http.ts': `import { httpRouter } from 'convex/server'; import { httpAction } from './_generated/server';
      const http = httpRouter(); http.route({ path: '/hook', method: 'POST', handler: httpAction(${handler}) }); export default http;`,
    },
  ],
  [
    'Amplify',
    'amplify',
    ['functions/quote/handler'],
    {
      ...frontEnd('@aws-amplify/backend'),
      'amplify/functions/quote/resource.ts':
        "import { defineFunction } from '@aws-amplify/backend'; export const quote = defineFunction({});",
      'amplify/functions/quote/handler.ts': `export const handler = ${handler};`,
    },
  ],
  [
    'Bun',
    undefined,
    ['Bun.serve', 'Bun.serve /quote', 'POST /orders'],
    {
      ...frontEnd(),
      'src/index.ts': `Bun.serve({ routes: { '/quote': ${handler}, '/orders': { POST: ${handler} } }, fetch: ${handler}, error() {} });`,
    },
  ],
  ['Deno', undefined, ['Deno.serve'], { ...frontEnd(), 'main.ts': `Deno.serve({ port: 80, onListen() {} }, ${handler});` }],
  [
    'Expo',
    undefined,
    ['GET /quote'],
    {
      ...manifest('expo', 'expo-router', 'react-native'),
      'app/index.tsx': component,
      'app/quote+api.ts': `export const GET = ${handler};`,
    },
  ],
  [
    'TanStack Start',
    undefined,
    ['GET /api/quote', 'createServerFn quote'],
    {
      ...manifest('react', 'react-dom', '@tanstack/react-start'),
      'src/routes/index.tsx': `import { createServerFn } from '@tanstack/react-start';
      const quote = createServerFn().inputValidator((data) => data).handler(${handler}); ${component}`,
      'src/routes/api/quote.ts': `import { createFileRoute } from '@tanstack/react-router';
      export const Route = createFileRoute('/api/quote')({ loader: () => 1, server: { handlers: { GET: ${handler} } } });`,
    },
  ],
  [
    'Next.js',
    undefined,
    ['GET /api/quote', 'getServerSideProps /old', 'order', 'page /rates'],
    {
      ...manifest('next', 'react'),
      ...nextRoute,
      'app/page.tsx': `'use client'; ${component}`,
      'app/sitemap.ts': `export default ${handler};`,
      'app/about/page.tsx': 'export default () => <p />;',
      'app/rates/page.tsx': `export default ${handler};`,
      'app/actions.ts': `'use server'; export const order = ${handler};`,
      'pages/old.tsx': `export const getServerSideProps = ${handler}; ${component}`,
    },
  ],
  [
    'Next.js on Netlify',
    'netlify',
    ['GET /api/quote'],
    { ...manifest('next', '@vercel/analytics'), ...nextRoute, 'netlify.toml': '[build]\n' },
  ],
  [
    'Remix',
    undefined,
    ['action /quote', 'loader /quote'],
    {
      ...manifest('@remix-run/node', '@remix-run/react', 'react'),
      'app/routes/quote.tsx': `export const loader = ${handler}; export const action = ${handler}; export const clientLoader = () => 1; ${component}`,
    },
  ],
  [
    'Nuxt',
    undefined,
    ['/feed', 'POST /api/quote'],
    {
      ...manifest('nuxt', 'vue'),
      'server/api/quote.post.ts': `export default defineEventHandler(${handler});`,
      'server/routes/feed.ts': `export default defineEventHandler({ handler: ${handler} });`,
      'server/utils/helper.ts': 'export default () => 1;',
    },
  ],
  [
    'SvelteKit',
    undefined,
    ['GET /api', 'actions.save /quote', 'load /quote'],
    {
      ...manifest('@sveltejs/kit', 'svelte'),
      'src/routes/api/+server.ts': "export const GET = (event) => event.fetch('https://rates.acme.io/today');",
      'src/routes/quote/+page.server.ts': `export async function load({ fetch }) { ${call}; }
      export const actions = { save: async ({ fetch }) => { ${call}; } };
      const helper = (cache) => cache.fetch('https://key.acme.io');`,
    },
  ],
];

describe('a server beside its front end', () => {
  it.each(rows)('%s', async (_title, platform, entries, files) => {
    const review = await reviewOf(files);
    expect(entriesOf(review)).toEqual(entries);
    expect(review.services.map((service) => [service.kind, service.platform])).toEqual([[platform ? 'function' : 'server', platform]]);
    expect(review.serviceDependencies.map(({ peer }) => peer)).toEqual(['rates.acme.io']);
    expect(itemOf(review, '1.1').verdict).toBe('fail');
    const failed = review.guidelines.flatMap(({ items }) => items).filter(({ verdict }) => verdict === 'fail');
    expect(failed.flatMap(({ evidence }) => evidence).filter(({ note }) => /SIGTERM|probe|health/.test(note))).toEqual([]);
  });

  it('keeps function folders apart from the application beside them', async () => {
    const { services } = await reviewOf({ ...manifest('next', 'convex'), ...nextRoute, ...supabase, ...convex, 'vercel.json': '{}' });
    expect(services.map(({ name, platform, entryPoints }) => [name, platform, entryPoints.length])).toEqual([
      ['convex', 'convex', 1],
      ['shop', 'vercel', 1],
      ['supabase-functions', 'supabase', 1],
    ]);
  });

  it("cites Node's limits only for functions that run on Node", async () => {
    const review = await reviewOf({ ...manifest('next', 'convex'), ...nextRoute, ...supabase, ...convex });
    expect(
      failures(review, '1.1')
        .map((note) => note.includes('Node gives up'))
        .sort(),
    ).toEqual([false, false, true]);
  });

  it('takes no folder for a convention without its framework or platform', async () => {
    const helpers = ['api/client.ts', 'server/api/users.ts', 'functions/sum.ts', 'app/page.ts'].map(
      (path) => [path, `export default ${handler};`] as const,
    );
    const review = await reviewOf({ ...manifest('express'), ...Object.fromEntries(helpers), 'main.ts': `${express} app.listen(80);` });
    expect(entriesOf(review)).toEqual(['GET /quote']);
  });
});

describe('the host of a route', () => {
  it.each<readonly [string | undefined, readonly string[], Files]>([
    ['Vercel', ['@vercel/functions'], {}],
    [undefined, ['@vercel/analytics'], { Procfile: 'web: next start' }],
    [undefined, ['@vercel/functions'], { 'fly.toml': 'app = "shop"' }],
    [undefined, ['wrangler'], { 'Dockerfile.prod': 'FROM node:22' }],
    ['Netlify', ['@vercel/functions'], { 'netlify.toml': '' }],
    ['Netlify', ['@vercel/analytics', '@netlify/plugin-nextjs'], {}],
  ])('is %s with %j and %j', async (host, packages, files) => {
    const review = await reviewOf({ ...manifest('next', ...packages), ...nextRoute, ...files });
    expect(entryPointsOf(review).map(({ delivery }) => delivery?.sources[0])).toEqual([host]);
  });
});
