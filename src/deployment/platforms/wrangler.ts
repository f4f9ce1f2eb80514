// Cloudflare Workers and Pages Functions.
import { directoryOf } from '../../base/directory-of.ts';
import type { Entry } from '../deployment.ts';
import { baseName, isDevelopmentPath, join } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { sourceOfBundle } from '../bundlers/bundles.ts';
import { bundlerInputs, sourceOf } from '../services/entries.ts';
import { projectLanguage } from '../services/packages.ts';
import type { Registry } from '../services/registry.ts';
import { Tree } from '../tree.ts';
import { configFiles, isTemplate, readConfig } from './config-file.ts';
import { addHosted, functionFiles, routesByFile, type HostedCode } from './hosted-code.ts';
import { judgedEnvironment, workerHosting, WORKER_TOPICS, WRANGLER_FILE } from './wrangler-settings.ts';

/** Settings that say where to upload, and do not show that any code runs there. */
const IDENTITY_KEYS: ReadonlySet<string> = new Set(['$schema', 'name', 'account_id', 'zone_id']);
const NO_PAGES_PROJECT = /(?:^|\/)(?:src|lib|functions|templates?)(?:\/|$)/;

/** Adds a service for each script. Several files for one script are its variants. */
export function addWorkers(repository: Repository, registry: Registry): void {
  const variants = new Map<string, string[]>();
  const configured = new Set<string>();
  for (const path of configFiles(repository, WRANGLER_FILE)) {
    const directory = directoryOf(path);
    if (configured.has(directory) && (isDevelopmentPath(baseName(path)) || isTemplate(path))) continue;
    const config = readConfig(repository, path, WORKER_TOPICS);
    if (config === undefined) continue;
    const judged = judgedEnvironment(config);
    const settings = judged === undefined ? config : config.get('env', judged);
    const main = settings
      .get('main')
      .or(config.get('main'))
      .or(config.get('build', 'upload', 'main'));
    const script = join(directory, main.partialText);
    const known = variants.get(script);
    known?.push(path);
    const code = known ? undefined : codeOf(repository, config, main);
    if (code === undefined) continue;
    const hosting = workerHosting(repository, config, settings);
    const name = [config, settings].flatMap((one) => one.get('name').texts).find((text) => /^[\w-]+$/.test(text));
    const draft = addHosted(repository, registry, { ...code, platform: 'workers', name, directory, hosting });
    const label = (environment: string | undefined): string => (environment === undefined ? path : `${path} (env.${environment})`);
    const others = [undefined, ...config.get('env').entries.map(([key]) => key)].filter((key) => key !== judged).map(label);
    draft.hosting = { ...hosting, variant: { judged: label(judged), others } };
    variants.set(script, others);
    configured.add(directory);
  }
  addUnconfiguredPages(repository, registry);
}

/** A Pages project needs neither a configuration file nor a package.json. */
function addUnconfiguredPages(repository: Repository, registry: Registry): void {
  const parents = repository.files.filter((path) => path.includes('/functions/')).map((path) => path.slice(0, path.indexOf('/functions/')));
  for (const directory of new Set(['', ...parents.filter((path) => !NO_PAGES_PROJECT.test(repository.significantPath(path)))])) {
    const functions = pagesFunctions(repository, directory);
    const [first] = functions;
    const isKnown = registry.drafts.some(
      (draft) =>
        draft.directory === directory &&
        draft.platform === 'workers' &&
        (draft.entries.length === 0 || draft.entries.some(({ path }) => path === first?.path)),
    );
    if (first === undefined || isKnown) continue;
    const none = new Tree(first.at);
    const entries = routesByFile(repository, directory) ? [] : functions;
    const hosting = workerHosting(repository, none, none);
    addHosted(repository, registry, { platform: 'workers', directory, language: 'javascript', entries, hosting });
  }
}

/** Undefined for a file that deploys no code: static assets, or only the settings for database migrations. */
function codeOf(repository: Repository, config: Tree, main: Tree): Pick<HostedCode, 'language' | 'entries'> | undefined {
  const directory = directoryOf(config.at.path);
  if (main.text?.endsWith('.py')) return { language: 'python', entries: [] };
  const isFramework = routesByFile(repository, directory);
  const file = main.text === undefined ? undefined : sourceOf(repository, directory, main.text);
  if (file !== undefined) {
    const wrapsFramework = isFramework && /\.open-next|virtual:|build\/server|server-entry|astro/.test(repository.text(file, []));
    return { language: 'javascript', entries: wrapsFramework ? [] : [{ path: file, at: main.at }] };
  }
  const functions = pagesFunctions(repository, directory);
  const isAssetsOnly = !main.exists && functions.length === 0 && config.get('assets').exists;
  const isIdentityOnly = functions.length === 0 && config.entries.every(([key]) => IDENTITY_KEYS.has(key));
  if (isFramework && !isAssetsOnly && !isIdentityOnly) return { language: 'javascript', entries: [] };
  if (functions.length > 0) return { language: 'javascript', entries: functions };
  if (!main.exists) {
    if (!isAssetsOnly && !config.get('pages_build_output_dir').exists) {
      repository.report('unmatched', config.at, 'The Wrangler configuration names no main file.', WORKER_TOPICS);
    }
    return undefined;
  }
  const language = projectLanguage(repository, directory) ?? 'javascript';
  const bundled = sourceOfBundle(repository, directory, main.partialText);
  const entries = (bundled === undefined ? bundlerInputs(repository, directory) : [bundled]).map((path) => ({ path, at: main.at }));
  if (language === 'javascript' && entries.length === 0) {
    repository.report('unmatched', main.at, "The source of this Worker's main file was not found.", ['functions']);
  }
  return { language, entries };
}

function pagesFunctions(repository: Repository, directory: string): Entry[] {
  const handlers = functionFiles(repository, 'cloudflare-pages', directory);
  return handlers.map((path) => ({ path, at: { path, line: 1 } }));
}
