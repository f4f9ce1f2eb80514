import { createFileHost, discoverFiles } from '../../discover/index.ts';
import { provenanceOf } from '../../engine/provenance.ts';
import type { PackageUse } from '../../recognisers/index.ts';
import { progressTo } from '../progress.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { draftClients } from './draft-clients.ts';

type Kind = PackageUse['kinds'][number];

const LOOKS_LIKE: Readonly<Record<Kind, string>> = {
  queue: 'messaging',
  store: 'a store',
  http: 'a remote client',
  lock: 'a lock',
  retry: 'a retry',
};

/** Captures the specifier of an import. */
const IMPORT = /\b(?:from|import|require)[\s(]*['"`](?:npm:|jsr:)?(@?[\w./-]+)/g;

/** Whether the text of any source file seems to import this package. */
export function mayImport(name: string, cwd: string): boolean {
  const host = createFileHost(selectPaths([], cwd).root);
  const imports = (text = ''): boolean =>
    text.includes(name) && [...text.matchAll(IMPORT)].some(([, specifier = '']) => `${specifier}/`.startsWith(`${name}/`));
  return discoverFiles(host).files.some((file) => imports(host.readText(file)));
}

/** How the server code uses an uncatalogued package, with settings to start from. Undefined if it does not use it. */
export async function explainPackage(name: string, { io, engine }: Session): Promise<string | undefined> {
  const progress = progressTo(io.stderr);
  const { analyse } = await engine();
  // Only the linked program is needed, so one cheap rule runs.
  const analysis = await analyse({
    ...selectPaths([], io.cwd),
    contexts: ['server'],
    rules: ['no-hardcoded-address'],
    onProgress: progress.tell,
  });
  await progress.clear();
  const topology = provenanceOf(analysis)?.world.topology([], []);
  const uses = analysis.files
    .filter(({ context }) => context === 'server')
    .flatMap(({ path }) => topology?.packageUsesIn(path) ?? [])
    .filter((use) => use.package === name || use.module === name);
  if (uses.length === 0) return undefined;
  const blocks = [[`${name} is not in the catalog.`, ...describeKinds(uses)], ...describeEntries(uses), describeLimits(uses)];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n');
}

function describeKinds(uses: readonly PackageUse[]): readonly string[] {
  const lines = Object.entries(LOOKS_LIKE).flatMap(([kind, label]) => {
    const at = uses.find(({ kinds }) => kinds.some((one) => one === kind))?.location;
    return at === undefined ? [] : `  used like ${label}: ${at.path}:${at.start.line}`;
  });
  return lines.length > 0
    ? lines
    : ['  No use was recognised as messaging, a store, a remote client, a lock or a retry. It may still be one.'];
}

function describeEntries(uses: readonly PackageUse[]): readonly (readonly string[])[] {
  const entries = draftClients(uses);
  if (entries.length === 0) {
    const isDeclared = uses.some(({ declaredAs }) => declaredAs !== undefined);
    return [
      [
        isDeclared
          ? 'Its calls are recognised already, so it needs no new "clients" entry.'
          : 'It has no call that a "clients" entry could describe.',
      ],
    ];
  }
  return [
    [
      'To have its calls judged, start from this in fallacies.config.yaml.',
      "Check each line against the package's source, above all the assumed ones.",
      'Give every function or method that is unsafe to repeat "effect: write", or a retry of it may pass.',
    ],
    ['clients:', ...entries],
  ];
}

function describeLimits(uses: readonly PackageUse[]): readonly string[] {
  const limits = uses.flatMap(({ kinds, form }) => [
    ...(kinds.includes('queue') ? ['consumers and message delivery'] : []),
    ...(kinds.includes('store') ? ['transactions and atomic writes'] : []),
    ...(kinds.includes('retry') && kinds.length > 1 ? ['retries inside a client'] : []),
    ...(kinds.length > 0 && form === 'decorator' ? ['decorators'] : []),
  ]);
  if (limits.length === 0) return [];
  return ['No entry describes these, so they remain a blind spot of the review:', ...[...new Set(limits)].map((limit) => `  ${limit}`)];
}
