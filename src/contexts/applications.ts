/** Finds the applications that are production code although the names of their folders suggest examples or tooling. */
import { directoryOf } from '../base/directory-of.ts';
import { isExampleFolder, isInExampleFolder } from '../base/example-folders.ts';
import { isWorkspaceRoot } from '../base/workspace-root.ts';
import type { ContextHost } from './host.ts';
import { APPLICATION_FILE, fields } from './manifest.ts';
import { startsService } from '../base/script-names.ts';
import { readPackages, type Package } from './packages.ts';
import { SOURCE_ROOT } from './path-parts.ts';
import { isAmbiguousTestFolder, isTestFolder } from './tests.ts';
import { isToolingFolder } from './tooling.ts';

const DEPLOYMENT_FILE =
  /^(?:Dockerfile(?:\.\w+)?|Containerfile|Procfile|fly\.toml|wrangler\.(?:toml|jsonc?)|(?:serverless|app|render)\.ya?ml|railway\.(?:json|toml))$/;
const SERVICES_FOLDER = /^(?:micro)?services$/;
/** The tooling word says what the service is about: `demo-booking`, `account-migration`. `booking-demo` is a demo. */
const DOMAIN_NAME = /(?:^|[-_])demos?[-_]|[-_]migrations?$/i;
const MAIN_FILE = /^(?:index|main|mod|server|app)\.[cm]?[jt]s$/;

export class Applications {
  readonly #host: ContextHost;
  readonly #requested: readonly string[];
  readonly #packageOf: (directory: string) => Package;
  #directories: readonly string[] | undefined;

  /** `requested` holds the paths that the user named, and the working directory. */
  constructor(host: ContextHost, requested: readonly string[] = []) {
    this.#host = host;
    this.#requested = requested;
    this.#packageOf = readPackages(host);
  }

  /** The directories of these applications, inner ones first. */
  get directories(): readonly string[] {
    return (this.#directories ??= this.#find());
  }

  /** The directory of the application that a file belongs to. An ordinary path costs no search of the repository. */
  around(path: string): string | undefined {
    if (!directoryOf(path).split('/').some(suggestsNonProduction)) return undefined;
    return this.directories.find((directory) => isInside(path, directory));
  }

  #find(): readonly string[] {
    const packages = this.#host.findManifests().map(directoryOf);
    const deployed = packages.filter((directory) => this.#isDeployedService(directory));
    const examples = packages.filter((directory) => isExample(directory) && this.#isService(directory));
    const areOnlyServices = examples.length > 0 && deployed.length === 0 && !this.#hasOtherProduct(packages);
    const judgedExamples = [...(areOnlyServices ? examples : []), ...this.#requestedExamples(packages)];
    // A template may be a monorepo, whose services use the packages beside them.
    const workspaces = packages.filter(
      (directory) =>
        isExample(directory) && judgedExamples.some((app) => isInside(app, directory)) && isWorkspaceRoot(this.#host, directory),
    );
    return [...new Set([...deployed, ...judgedExamples, ...workspaces])].sort().reverse();
  }

  #isDeployedService(directory: string): boolean {
    const parents = directory.split('/');
    const name = parents.pop() ?? '';
    if (!suggestsNonProduction(name, parents.length) || isTestFolder(name) || !isOrdinary(directoryOf(directory))) return false;
    const pkg = this.#ownPackage(directory);
    const serves = pkg?.servesRequests === true || this.#has(directory, APPLICATION_FILE);
    // A migration job has an image too, but serves nothing.
    if (!this.#isService(directory) || (!serves && !isExampleFolder(name))) return false;
    const isDeployed = this.#has(directory, DEPLOYMENT_FILE);
    if (SERVICES_FOLDER.test(parents.at(-1) ?? '')) return isDeployed || pkg?.isStartable === true;
    return isDeployed && (DOMAIN_NAME.test(name) || isAmbiguousTestFolder(name));
  }

  /** A single file is no request: a commit hook names every changed file, and must agree with a full run. */
  #requestedExamples(packages: readonly string[]): readonly string[] {
    const folders = this.#requested.map(withoutGlob).filter((path) => isExample(path) && this.#host.listDirectory(path) !== undefined);
    return [...packages, ...folders]
      .filter((directory) => folders.some((folder) => isInside(folder, directory) || isInside(directory, folder)))
      .filter((directory) => isExample(directory) && this.#isRunnable(directory));
  }

  /** Whether the repository has a service or a library outside its examples. */
  #hasOtherProduct(packages: readonly string[]): boolean {
    const isTool = (directory: string): boolean => this.#ownPackage(directory)?.tooling !== undefined;
    const hasCodeAtRoot = this.#has('', SOURCE_ROOT) || this.#has('', MAIN_FILE);
    if (hasCodeAtRoot && !isTool('')) return true;
    return packages.some(
      (directory) => isOrdinary(directory) && !isTool(directory) && (this.#isService(directory) || this.#isLibrary(directory)),
    );
  }

  #isRunnable(directory: string): boolean {
    const scripts = Object.keys(fields(this.#manifest(directory).scripts));
    return scripts.some(startsService) || this.#has(directory, DEPLOYMENT_FILE) || this.#isService(directory);
  }

  #isService(directory: string): boolean {
    const pkg = this.#ownPackage(directory);
    if (pkg?.tooling !== undefined) return false;
    if (this.#has(directory, APPLICATION_FILE)) return true;
    // An Astro site is static by default.
    if (pkg?.servesRequests === true || [...(pkg?.frameworks ?? [])].some((framework) => framework !== 'astro')) return true;
    const isStarted = fields(this.#manifest(directory).scripts).start !== undefined || this.#has(directory, DEPLOYMENT_FILE);
    return isStarted && (pkg === undefined || pkg.kind === 'server') && !isWorkspaceRoot(this.#host, directory);
  }

  /** `npm init` writes `"main": "index.js"` whether or not there is such a file. */
  #isLibrary(directory: string): boolean {
    const { main = 'index.js', exports: exported, module, types } = this.#manifest(directory);
    return main !== 'index.js' || (exported ?? module ?? types) !== undefined || this.#has(directory, MAIN_FILE);
  }

  /** Undefined for a manifest without dependencies. */
  #ownPackage(directory: string): Package | undefined {
    const pkg = this.#packageOf(directory);
    return pkg.directory === directory && pkg.kind !== 'unknown' ? pkg : undefined;
  }

  #manifest(directory: string): Readonly<Record<string, unknown>> {
    const data = this.#host.readData(directory === '' ? 'package.json' : `${directory}/package.json`);
    return data !== undefined && 'value' in data ? fields(data.value) : {};
  }

  #has(directory: string, name: RegExp): boolean {
    return this.#host.listDirectory(directory)?.some((entry) => name.test(entry)) === true;
  }
}

function suggestsNonProduction(name: string, depth: number): boolean {
  return isExampleFolder(name) || isToolingFolder(name, depth) || isAmbiguousTestFolder(name);
}

function isOrdinary(directory: string): boolean {
  return !directory.split('/').some((name, depth) => suggestsNonProduction(name, depth) || isTestFolder(name));
}

/** `examples/chat`, but not `test/fixtures/demo`. */
function isExample(directory: string): boolean {
  return isInExampleFolder(directory) && !directory.split('/').some(isTestFolder);
}

function isInside(path: string, directory: string): boolean {
  return path === directory || path.startsWith(`${directory}/`);
}

/** `examples/chat/**` gives `examples/chat`. */
function withoutGlob(path: string): string {
  const segments = path.split('/').filter((segment) => segment !== '');
  const wildcard = segments.findIndex((segment) => /[*?{]/.test(segment));
  return (wildcard === -1 ? segments : segments.slice(0, wildcard)).join('/');
}
