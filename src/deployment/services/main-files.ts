// The files of a project that start a long-running process.
import { directoryOf } from '../../base/directory-of.ts';
import type { Entry } from '../deployment.ts';
import { baseName, isInside, join } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { sourceOf } from './entries.ts';
import { scriptCode } from './images.ts';
import { manifestOf } from './packages.ts';
import { isDevelopmentTool, type Projects } from './projects.ts';
import { saysBackground } from './starts.ts';

const MAIN_NAMES = ['main', 'server', 'index', 'app', 'start', 'bootstrap', 'www'];
const MAIN_SCRIPTS = ['start:prod', 'start', 'serve', 'start:dev', 'dev'];
const PROCESS_NAME = /(?:^|[:._-])(?:start|serve|dev|server|api|gateway|workers?|consumers?|scheduler|cron|daemon)(?:$|[:._-])/i;
const ONE_OFF = /(?:^|[:._-])(?:migrat[a-z]{1,5}|seed(?:s|er)?|setup|cli|repl|tests?|e2e|build|generate|codegen)(?:$|[:._-])/i;
const LOCAL = /(?:^|[._-])(?:dev|local|debug|example|demo|old)(?:$|[._-])/i;
const LAUNCH_CALL = /\b(?:require|import|fork)\([^\n;]{0,80}?(?:__dirname|import\.meta\.dirname)([^\n;)]{1,200})/g;

export interface MainFile extends Entry {
  /** A package script runs it. */
  readonly scripted: boolean;
}

/** Whether the name of a script, file or workload says that it runs once: `db:migrate`, `seed.ts`, but not `build-service`. */
export function isOneOff(name: string): boolean {
  return ONE_OFF.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, '-')) && !/-(?:service|server|worker|api)$/.test(name);
}

/** The main files that reach code which serves, the project's principal one first. */
export function mainFiles(projects: Projects, directory: string): MainFile[] {
  const found = [...scriptedFiles(projects, directory), ...unimportedFiles(projects, directory)];
  return found
    .filter(({ path }, index) => found.findIndex((other) => other.path === path) === index)
    .filter(({ path }) => !isOneOff(stemOf(path)) && !LOCAL.test(stemOf(path)) && !isDevelopmentTool(path))
    .filter((entry) => {
      const reached = projects.awaitedBy([entry]);
      return reached.some((path) => projects.isServerCode(path)) && projects.serves(reached);
    });
}

function scriptedFiles(projects: Projects, directory: string): MainFile[] {
  const { repository, code } = projects;
  return manifestOf(repository, directory)
    .get('scripts')
    .entries.map(([name]) => name)
    .filter((name) => PROCESS_NAME.test(name) && !isOneOff(name))
    .sort((a, b) => rank(MAIN_SCRIPTS, a) - rank(MAIN_SCRIPTS, b))
    .flatMap((name) => {
      const run = scriptCode(repository, directory, name);
      return run?.entry && run.directory === directory ? [{ ...run.entry, scripted: true }] : [];
    })
    // A library's `dev` script watches its index file.
    .filter(({ path }) => !projects.isLibrary(directory) || !code.hasExports(path) || startsServer(projects, directory, path));
}

/** Running the file opens a port: in the file itself or, if the package is meant to run, in another file of the package. */
function startsServer(projects: Projects, directory: string, path: string): boolean {
  const files = projects.isMeantToRun(directory) ? projects.awaitedBy([{ path }]) : [path];
  return files.some((file) => isInside(file, directory) && projects.code.startsWhenRun(file, path));
}

/** Files that nothing imports, and that run when loaded: they export nothing, or an application opens its port in them. */
function unimportedFiles(projects: Projects, directory: string): MainFile[] {
  const { code } = projects;
  const isLibrary = projects.isLibrary(directory);
  return projects
    .filesOf(directory)
    .filter((path) => {
      if (projects.isImported(path)) return false;
      const isNamed = MAIN_NAMES.includes(stemOf(path)) || PROCESS_NAME.test(stemOf(path));
      const listens = code.activityIn(path)?.kind === 'listens';
      return code.hasExports(path) ? listens && isNamed && !isLibrary : isNamed || (listens && !isLibrary);
    })
    .sort((a, b) => a.split('/').length - b.split('/').length || rank(MAIN_NAMES, stemOf(a)) - rank(MAIN_NAMES, stemOf(b)))
    .map((path) => ({ path, at: code.activityIn(path)?.at ?? { path, line: 1 }, scripted: false }));
}

/** The sources that a launcher loads by a computed path: `require(path.resolve(__dirname, '../dist/server.js'))`. */
export function launchedFiles(repository: Repository, directory: string, { path, at }: Entry): Entry[] {
  return [...repository.text(path, []).matchAll(LAUNCH_CALL)].flatMap(([, rest = '']) => {
    const segments = [...rest.matchAll(/["'}]([^"'`]+)["'`]/g)].map(([, segment = '']) => segment);
    const target = join(directoryOf(path).slice(directory.length), ...segments);
    const file = segments.length === 0 || baseName(target).startsWith('.') ? undefined : sourceOf(repository, directory, target);
    return file === undefined ? [] : [{ path: file, at }];
  });
}

/** The directory that a main file stands for: `services/cart` for `services/cart/src/index.js`. Undefined for `src/worker.js`. */
export function homeOf(path: string): string | undefined {
  return MAIN_NAMES.includes(stemOf(path)) ? directoryOf(path).replace(/(?:^|\/)(?:src|bin|lib|app)$/, '') : undefined;
}

export function isBackground(path: string, directory: string): boolean {
  return saysBackground(labelOf(path, directory));
}

/** `worker` for both `src/worker.ts` and `src/worker/main.ts`. */
export function labelOf(path: string, directory: string): string {
  const home = homeOf(path);
  return home !== undefined && home.length > directory.length ? baseName(home) : stemOf(path);
}

export function stemOf(path: string): string {
  return baseName(path).replace(/\.\w+$/, '');
}

function rank(order: readonly string[], name: string): number {
  return order.includes(name) ? order.indexOf(name) : order.length;
}
