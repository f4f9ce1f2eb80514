/** Where each platform, framework and runtime keeps server code. `src/conventions` matches files against this table. */
import type { Evidence } from './schema/evidence.ts';
import type { ServerConvention, ServerFiles } from './schema/server-conventions.ts';

const HTTP_METHOD = /^(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)$/;
const DEFAULT = /^default$/;
const ANY = /./;
const WRANGLER = /^(?:wrangler\.(?:toml|jsonc?)|cloudflare\.config\.ts)$/;
/** `join`, `join/index`, `join/join`. */
const NETLIFY_FUNCTION = /^([^/]+)(?:\/(?:index|\1))?$/;
const FILE_NAME = /(?:^|\/)[^/]+$/;
/** `orders/index.post`, `orders.get`. */
const NUXT_SUFFIX = /(?:(?:^|\/)index)?(?:\.(get|post|put|patch|delete|head|options))?$/;
const SERVE = /^serve$/;
const BUN_SERVE = { registers: SERVE, routeTables: ['routes.*', 'routes.*.*'] };
const TANSTACK_START = /^@tanstack\/(?:react-|solid-)?start(?:\/|$)/;

/** A default export that may be an object, in a file that has a member `fetch`. */
const EXPORTS_FETCH =
  /^(?=[\s\S]*\bexport default (?!function|async|class))[\s\S]*[{,\n][ \t]{0,20}(?:async fetch\(|fetch(?:\((?:_?req|\))|\s{0,9}[:,}]))/;

/** `export default { fetch }` is a server only in the file that the runtime starts. Elsewhere it may be an API client. */
function defaultServer(launchedBy: RegExp): readonly ServerFiles[] {
  const server = { folders: [''], scope: 'file', exports: DEFAULT, members: ['fetch'] } as const;
  return [
    { ...server, launchedBy, identifiedBy: EXPORTS_FETCH },
    {
      ...server,
      entries: /^(?:src\/)?(?:index|main|server)$/,
      identifiedBy: /^export default \{[^{}]{0,200}\bfetch(?:: (?:async )?)?\(_?req/m,
    },
  ];
}

const documented = (...addresses: readonly string[]): readonly Evidence[] => addresses.map((address) => ({ kind: 'documented', address }));

export const serverConventions: readonly ServerConvention[] = [
  {
    id: 'supabase',
    title: 'Supabase',
    kind: 'platform',
    files: [
      {
        folders: ['supabase/functions'],
        entries: /^[^_/][^/]*\/index$/,
        scope: 'folder',
        exports: DEFAULT,
        members: ['fetch'],
        route: '/functions/v1',
        identifiedBy: 'path',
      },
    ],
    evidence: documented('https://supabase.com/docs/guides/functions/development-tips'),
  },
  {
    id: 'vercel',
    title: 'Vercel',
    kind: 'platform',
    manifest: /^vercel\.(?:json|ts)$/,
    packages: /^(?:vercel|@vercel\/(?:node|functions))$/,
    files: [
      {
        folders: ['api'],
        entries: /^(?!_|.*\/_)/,
        scope: 'file',
        exports: /^(?:default|GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)$/,
        members: ['fetch'],
        route: '/api',
        identifiedBy:
          /^(?:export default|module\.exports =) (?:async )?(?:function ?(?:\w{1,40} ?)?)?\(\s{0,9}_?req(?:uest)?\b|^export default (?:async )?(?:function )?handler\b|^export (?:async function|function|const) (?:GET|POST|PUT|PATCH|DELETE)\b|^export default \{\s{1,9}(?:async )?fetch\(_?req/m,
      },
      { folders: [''], entries: /^middleware$/, scope: 'file', exports: DEFAULT },
    ],
    evidence: documented('https://www.vercel.com/docs/functions/functions-api-reference'),
  },
  {
    id: 'netlify',
    title: 'Netlify',
    kind: 'platform',
    manifest: /^netlify\.toml$/,
    packages: /^@netlify\/(?:edge-)?functions$/,
    files: [
      {
        folders: ['netlify/functions'],
        folderKeys: ['functions.directory', 'build.functions'],
        entries: NETLIFY_FUNCTION,
        scope: 'folder',
        exports: /^(?:default|handler)$/,
        route: '/.netlify/functions',
        notInRoute: /\/[^/]+$/,
        identifiedBy: 'path',
      },
      {
        folders: ['netlify/edge-functions'],
        folderKeys: ['build.edge_functions'],
        entries: NETLIFY_FUNCTION,
        scope: 'folder',
        exports: DEFAULT,
        identifiedBy: 'path',
      },
      // The folder can also be chosen in Netlify's dashboard, or hold the sources of a configured build folder.
      {
        folders: ['functions', 'edge-functions', 'netlify/functions'],
        entries: NETLIFY_FUNCTION,
        scope: 'file',
        exports: /^(?:default|handler)$/,
      },
    ],
    evidence: documented(
      'https://docs.netlify.com/functions/optional-configuration/',
      'https://docs.netlify.com/build/edge-functions/optional-configuration',
    ),
  },
  {
    id: 'cloudflare-workers',
    title: 'Cloudflare Workers',
    kind: 'platform',
    manifest: WRANGLER,
    files: [
      {
        folders: [''],
        entryKeys: ['main', 'env.*.main'],
        scope: 'file',
        exports: DEFAULT,
        members: ['fetch', 'scheduled', 'queue', 'email', 'tail', 'tailStream'],
      },
    ],
    evidence: [],
  },
  {
    id: 'cloudflare-pages',
    title: 'Cloudflare Pages',
    kind: 'platform',
    manifest: WRANGLER,
    packages: /^wrangler$/,
    files: [
      {
        folders: ['functions'],
        entries: ANY,
        scope: 'file',
        exports: /^onRequest/,
        route: '',
        needsNoPackage: true,
        identifiedBy:
          /\bexport (?:(?:async function|function|const) |\{[^}]{0,200})onRequest(?:Get|Post|Put|Patch|Delete|Head|Options)?\b/m,
      },
      {
        folders: ['', 'public'],
        entries: /^_worker$/,
        scope: 'file',
        exports: DEFAULT,
        members: ['fetch'],
        identifiedBy: /^export default\b/m,
      },
    ],
    evidence: [],
  },
  {
    id: 'firebase',
    title: 'Firebase',
    kind: 'platform',
    manifest: /^firebase\.json$/,
    files: [{ folders: ['functions'], folderKeys: ['functions.source'], entries: /^(?:src\/)?index$/, scope: 'folder' }],
    calls: [
      {
        names: ['onRequest', 'onCall', 'onSchedule'],
        specifierPart: 'firebase-functions',
        from: /^firebase-functions(?:\/|$)/,
        registers: /^(?:on(?!Init)|before)[A-Z]/,
        scope: 'file',
      },
    ],
    evidence: documented('https://firebase.google.com/docs/functions/organize-functions'),
  },
  {
    id: 'convex',
    title: 'Convex',
    kind: 'platform',
    manifest: /^convex\.json$/,
    packages: /^convex$/,
    files: [{ folders: ['convex'], folderKeys: ['functions'], entries: /^(?!_generated\/)/, customBuilders: true, scope: 'folder' }],
    calls: [
      {
        names: ['query', 'mutation', 'action', 'internalQuery', 'internalMutation', 'internalAction', 'httpAction'],
        specifierPart: '/_generated/server',
        from: /\/_generated\/server(?:\.js)?$/,
        registers: /(?:query|mutation|action)$/i,
        scope: 'file',
      },
    ],
    evidence: documented('https://docs.convex.dev/config/convex.json'),
  },
  {
    id: 'amplify',
    title: 'AWS Amplify',
    kind: 'platform',
    packages: /^@aws-amplify\/backend$/,
    files: [
      // Gen 1.
      {
        folders: ['amplify/backend/function'],
        entries: /^[^/]+\/src\/index$/,
        scope: 'folder',
        exports: /^handler$/,
        identifiedBy: 'path',
      },
      // Gen 2: `resource.ts` and `backend.ts` describe infrastructure, and may name any other file as a handler.
      {
        folders: ['amplify'],
        entries: /^(?!#|backend(?:\/|$)|(?:.*\/)?resource$)/,
        scope: 'file',
        exports: /^handler$/,
        identifiedBy: /^export (?:async function|const) handler\b/m,
      },
    ],
    evidence: documented('https://docs.amplify.aws/cli/function'),
  },
  {
    id: 'bun',
    title: 'Bun',
    kind: 'runtime',
    manifest: /^(?:bunfig\.toml|bun\.lockb?)$/,
    packages: /^(?:@types\/bun|bun-types)$/,
    files: defaultServer(/\bbun (?!build |test |x )/),
    calls: [
      { names: ['Bun.serve'], ...BUN_SERVE, scope: 'file' },
      { names: ['serve'], from: /^bun$/, ...BUN_SERVE, scope: 'file' },
    ],
    evidence: [],
  },
  {
    id: 'deno',
    title: 'Deno',
    kind: 'runtime',
    manifest: /^deno\.jsonc?$/,
    files: defaultServer(/\bdeno serve |^CMD serve /),
    calls: [
      { names: ['Deno.cron'], registers: /^cron$/, schedules: true, scope: 'file' },
      { names: ['Deno.serve'], registers: SERVE, scope: 'file' },
      { names: ['serve'], from: /(?:^|[/@])std(?:@[\w.]+)?\/(?:http|server)\b/, registers: SERVE, scope: 'file' },
    ],
    evidence: [],
  },
  {
    id: 'expo',
    title: 'Expo Router',
    kind: 'framework',
    pages: 'static',
    packages: /^expo-router$/,
    files: [
      {
        folders: ['app', 'src/app'],
        entries: /\+api$/,
        notInRoute: /(?:(?:^|\/)index)?\+api$/,
        scope: 'file',
        exports: HTTP_METHOD,
        route: '',
      },
      { folders: ['app', 'src/app'], entries: /^\+middleware$/, scope: 'file', exports: DEFAULT },
    ],
    evidence: documented('https://docs.expo.dev/router/web/api-routes'),
  },
  {
    id: 'tanstack-start',
    title: 'TanStack Start',
    kind: 'framework',
    rendersPages: true,
    pages: 'served',
    packages: TANSTACK_START,
    files: [{ folders: ['src', 'app'], entries: /^server$/, scope: 'file' }],
    calls: [
      {
        names: ['createServerFn', 'createServerOnlyFn', 'createServerFileRoute', 'createAPIFileRoute'],
        registers: /^(?:handler|methods|createAPIFileRoute)$/,
        routeTables: ['*'],
        from: TANSTACK_START,
        scope: 'call',
      },
      { names: ['createMiddleware', 'createIsomorphicFn'], from: TANSTACK_START, part: 'server', scope: 'call' },
      {
        names: ['createFileRoute'],
        registers: /^createFileRoute$/,
        routeTables: ['server.handlers.*'],
        from: /^@tanstack\/(?:react|solid)-router$/,
        part: 'server',
        scope: 'call',
      },
    ],
    evidence: documented('https://tanstack.com/start/latest/docs/framework/react/guide/server-routes'),
  },
  {
    id: 'next',
    title: 'Next.js',
    kind: 'framework',
    rendersPages: true,
    pages: 'served',
    manifest: /^next\.config\.[cm]?[jt]s$/,
    packages: /^next$/,
    files: [
      {
        folders: ['app', 'src/app'],
        entries: /^(?:[^_/][^/]*\/)*route$/,
        notInRoute: FILE_NAME,
        routesBelow: 'app',
        scope: 'file',
        exports: HTTP_METHOD,
        route: '',
      },
      {
        folders: ['app', 'src/app'],
        entries: /^(?:[^_/][^/]*\/)*(?:page|layout)$/,
        handlers: DEFAULT,
        page: 'component',
        notInRoute: FILE_NAME,
        scope: 'file',
      },
      // Server code for which no request need wait: a sitemap can be generated by the build.
      {
        folders: ['app', 'src/app'],
        entries: /^(?:[^_/][^/]*\/)*(?:template|default|loading|not-found|sitemap|robots|manifest|opengraph-image|twitter-image|icon)$/,
        scope: 'file',
      },
      { folders: ['pages/api', 'src/pages/api'], routesBelow: 'pages/api', entries: ANY, scope: 'folder', exports: DEFAULT, route: '/api' },
      { folders: ['', 'src'], entries: /^(?:middleware|proxy|instrumentation|pages\/_document)$/, scope: 'file' },
      {
        folders: ['pages', 'src/pages'],
        entries: ANY,
        handlers: /^getServerSideProps$/,
        page: 'data',
        scope: 'exports',
        exports: /^get(?:ServerSideProps|StaticProps|StaticPaths)$/,
      },
    ],
    evidence: documented('https://nextjs.org/docs/app/api-reference/file-conventions/route'),
  },
  {
    id: 'remix',
    title: 'Remix or React Router',
    kind: 'framework',
    rendersPages: true,
    pages: 'served',
    manifest: /^(?:remix|react-router)\.config\.[cm]?[jt]s$/,
    packages: /^(?:@remix-run\/(?:node|react|serve|cloudflare|express|dev)|@react-router\/(?:node|serve|express|dev|cloudflare))$/,
    files: [
      { folders: [''], entries: /(?:^|\/)(?:entry\.server$|\.server\/)/, scope: 'file' },
      {
        folders: ['app/routes'],
        entries: ANY,
        handlers: /^(?:loader|action)$/,
        notInRoute: /(?:^|\/)(?:route|_?index)$/,
        dottedRoutes: true,
        routesBelow: 'app/routes',
        scope: 'exports',
        exports: /^(?:loader|action|headers|middleware)$/,
        route: '',
      },
      // The root route, and routes that `routes.ts` names.
      { folders: [''], entries: ANY, scope: 'exports', exports: /^(?:loader|action)$/ },
    ],
    evidence: documented('https://remix.run/docs/en/main/file-conventions/routes'),
  },
  {
    id: 'nuxt',
    title: 'Nuxt',
    kind: 'framework',
    rendersPages: true,
    pages: 'served',
    manifest: /^nuxt\.config\.[cm]?[jt]s$/,
    packages: /^nuxt3?$/,
    files: [
      {
        folders: ['server/api', 'src/server/api'],
        notInRoute: NUXT_SUFFIX,
        entries: ANY,
        scope: 'folder',
        exports: DEFAULT,
        route: '/api',
      },
      {
        folders: ['server/routes', 'src/server/routes'],
        notInRoute: NUXT_SUFFIX,
        entries: ANY,
        scope: 'folder',
        exports: DEFAULT,
        route: '',
      },
      { folders: ['server', 'src/server'], entries: /^middleware\//, scope: 'folder', exports: DEFAULT },
    ],
    evidence: documented('https://nuxt.com/docs/4.x/directory-structure/server'),
  },
  {
    id: 'sveltekit',
    title: 'SvelteKit',
    kind: 'framework',
    rendersPages: true,
    pages: 'served',
    packages: /^@sveltejs\/kit$/,
    staticAdapter: '@sveltejs/adapter-static',
    files: [
      {
        folders: ['src/routes'],
        entries: /(?:^|\/)\+server$/,
        notInRoute: FILE_NAME,
        routesBelow: 'routes',
        providesFetch: true,
        scope: 'file',
        exports: HTTP_METHOD,
        route: '',
      },
      {
        folders: ['src/routes'],
        entries: /(?:^|\/)\+(?:page|layout)\.server$/,
        members: ['*'],
        page: 'data',
        notInRoute: FILE_NAME,
        providesFetch: true,
        scope: 'file',
        exports: /^(?:load|actions)$/,
        route: '',
      },
      { folders: ['src'], entries: /^hooks\.server$/, scope: 'file', handlers: /^handle$/, providesFetch: true },
      { folders: ['src'], entries: /^hooks\.server$|\.remote$/, scope: 'file' },
      { folders: ['src/lib/server'], scope: 'folder' },
    ],
    evidence: documented('https://svelte.dev/docs/kit/routing#server'),
  },
  {
    id: 'astro',
    title: 'Astro',
    kind: 'framework',
    rendersPages: true,
    pages: 'static',
    manifest: /^astro\.config\.[cm]?[jt]s$/,
    packages: /^astro$/,
    files: [
      {
        folders: ['src/pages', 'pages'],
        entries: /^(?!_|.*\/_)/,
        scope: 'file',
        exports: /^(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|ALL)$/,
        route: '',
      },
      { folders: ['src'], entries: /^(?:middleware|actions)(?:\/index)?$/, scope: 'file' },
    ],
    calls: [{ names: ['defineAction'], from: /^astro:actions$/, registers: /^defineAction$/, scope: 'file' }],
    evidence: [],
  },
  {
    id: 'other-full-stack',
    title: 'SolidStart, Qwik City, Angular SSR, Vike or Analog',
    kind: 'framework',
    rendersPages: true,
    packages: /^(?:@solidjs\/start|@builder\.io\/qwik-city|@angular\/ssr|vike|@analogjs\/platform)$/,
    files: [],
    evidence: [],
  },
  {
    id: 'medusa',
    title: 'Medusa',
    kind: 'framework',
    packages: /^@medusajs\/(?:medusa|framework)$/,
    files: [
      {
        folders: ['src/api'],
        entries: /(?:^|\/)route$/,
        notInRoute: FILE_NAME,
        routesBelow: 'api',
        scope: 'file',
        exports: HTTP_METHOD,
        route: '',
      },
    ],
    evidence: documented('https://docs.medusajs.com/learn/fundamentals/api-routes'),
  },
];

/** The exports that run on the server in a route file that also has browser code. */
export const mixedRouteExports: readonly RegExp[] = serverConventions
  .flatMap(({ files }) => files)
  .flatMap(({ scope, exports }) => (scope === 'exports' && exports ? [exports] : []));
