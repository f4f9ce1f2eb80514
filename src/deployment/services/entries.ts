import { findSource } from '../../link/index.ts';
import { sourceOfBundle } from '../bundlers/bundles.ts';
import { splitCommand } from '../container.ts';
import { baseName, isInside, join, suffixes } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { manifestOf, packageDirectories } from './packages.ts';

const RUNNER = /^(?:node|nodejs|nodemon|ts-node(?:-dev|-esm)?|tsnd|tsx|babel-node|bun|deno|pm2(?:-runtime)?|forever|fastify)$/;
const PACKAGE_MANAGER = /^(?:npm|yarn|pnpm|bun)$/;
const WORKSPACE_FLAG = /^(?:workspace|--workspace|-w|--filter|-F|--prefix|--cwd|--dir|-C)$/;
const FLAG_WITH_VALUE = /^(?:-[rwePi]|--(?:require|import|loader|experimental-loader|env-file|project|ignore|ext|name))$/;
const FILE_ROUTED = /\b(?:(?:next|nuxt|medusa|strapi) (?:start|dev)|remix-serve|react-router-serve)\b|^next$/;
const STATIC_SERVER = /^(?:npx )?(?:http-server|serve|vite|react-scripts|react-app-rewired|ng serve)(?: |$)/;
const SOURCE = /\.[cm]?[jt]sx?$/;

/** What a command starts: a source file, a framework that routes by file, or a server of static files. */
export interface Launch {
  readonly kind: 'file' | 'framework' | 'static';
  readonly directory: string;
  readonly file?: string | undefined;
}

/** The source of a file that is run in `directory`. `target` may be build output, or a path in a container. */
export function sourceOf(repository: Repository, directory: string, target: string): string | undefined {
  const options = repository.json(join(directory, 'tsconfig.json')).get('compilerOptions');
  const outDir = join(options.get('outDir').text ?? 'dist');
  for (const path of target.startsWith('/') ? suffixes(target) : [join(target)]) {
    const candidates = [
      isInside(path, outDir) ? join(options.get('rootDir').text ?? 'src', path.slice(outDir.length)) : path,
      path,
      // Monorepos build to `apps/api/dist/main.js` or to `dist/apps/api/main.js`.
      path.replace(/\/(?:dist|build|lib|out)\/(?:src\/)?/, '/src/'),
      path.replace(/^dist\/(.+)\/([^/]+)$/, '$1/src/$2'),
    ];
    for (const candidate of new Set(candidates)) {
      const found = findSource(repository.host, directory, candidate, []);
      if (found !== undefined && SOURCE.test(found)) return found;
    }
  }
  return undefined;
}

/** The source files that the bundler commands in a package's scripts start from. */
export function bundlerInputs(repository: Repository, directory: string): string[] {
  const inputs = manifestOf(repository, directory)
    .get('scripts')
    .entries.filter(([, script]) => /(?:^|\s)(?:ncc|esbuild|tsup|bun build)\s/.test(script.partialText))
    .flatMap(([, script]) => splitCommand(script.partialText))
    .map((word) => join(directory, word));
  return [...new Set(inputs)].filter((file) => SOURCE.test(file) && repository.host.isFile(file));
}

/** Follows a command through package scripts and shell scripts. Of several commands, the last one that starts code counts. */
export function resolveLaunch(
  repository: Repository,
  directory: string,
  words: readonly string[],
  visited = new Set<string>(),
): Launch | undefined {
  const line = words.join(' ');
  if (visited.has(`${directory}\n${line}`)) return undefined;
  visited.add(`${directory}\n${line}`);
  let current = directory;
  let launch: Launch | undefined;
  for (const command of line.split(/[;&|\n]/).map(splitCommand)) {
    if (command.at(-2) === 'cd') current = join(current, command.at(-1) ?? '');
    if (/^(?:#|echo$)/.test(command[0] ?? '#')) continue;
    const script = packageScript(repository, current, command);
    const direct = script ? undefined : directLaunch(repository, current, command);
    const next = script ?? shellScript(repository, current, command);
    launch = direct ?? (next && resolveLaunch(repository, next.directory, splitCommand(next.text), visited)) ?? launch;
  }
  return launch;
}

interface Script {
  readonly directory: string;
  readonly text: string;
}

function packageScript(repository: Repository, from: string, command: readonly string[]): Script | undefined {
  const manager = command.findIndex((word) => PACKAGE_MANAGER.test(baseName(word)));
  if (manager === -1) return undefined;
  const words = command.slice(manager + 1).flatMap((word) => word.split('='));
  const flag = words.findIndex((word) => WORKSPACE_FLAG.test(word));
  const workspace = flag === -1 ? undefined : words.splice(flag, 2)[1];
  const directory =
    workspace === undefined
      ? from
      : packageDirectories(repository).find(
          (candidate) => candidate === join(from, workspace) || manifestOf(repository, candidate).get('name').text === workspace,
        );
  if (directory === undefined) return undefined;
  const name = words.find((word) => word !== 'run' && word !== 'run-script' && !word.startsWith('-')) ?? '';
  const text = manifestOf(repository, directory).get('scripts', name).text ?? (name === 'start' ? 'node server.js' : undefined);
  // `npm run start:dev orders` selects an application of a Nest monorepo.
  const passed = text?.includes('nest start') === true ? words.slice(words.indexOf(name) + 1) : [];
  return text === undefined ? undefined : { directory, text: [text, ...passed].join(' ') };
}

function shellScript(repository: Repository, directory: string, command: readonly string[]): Script | undefined {
  const file = command
    .filter((word) => word.endsWith('.sh'))
    .flatMap(suffixes)
    .map((path) => join(directory, path))
    .find((path) => repository.host.isFile(path));
  if (file === undefined) return undefined;
  const text = repository.text(file, ['services']).replaceAll('\\\n', ' ');
  return { directory, text: caseArm(text, command[command.findIndex((word) => word.endsWith('.sh')) + 1]) ?? text };
}

/** The commands that `case "$1" in web | api) node server.js ;; … esac` runs for an argument. */
function caseArm(script: string, argument: string | undefined): string | undefined {
  if (argument === undefined || !script.includes('esac')) return undefined;
  const lines = script.split('\n');
  const start = lines.findIndex(
    (line) =>
      line.includes(')') &&
      line
        .slice(0, line.indexOf(')'))
        .split('|')
        .some((label) => label.replace(/["'\s]/g, '') === argument),
  );
  if (start === -1) return undefined;
  const [arm = ''] = lines.slice(start).join('\n').split(';;');
  const commands = arm.slice(arm.indexOf(')') + 1);
  // An arm that only sets variables leaves the launch to the rest of the script.
  return splitCommand(commands).some((word) => RUNNER.test(word) || PACKAGE_MANAGER.test(word)) ? commands : undefined;
}

function directLaunch(repository: Repository, directory: string, command: readonly string[]): Launch | undefined {
  const line = command.filter((word) => !word.includes('=') && word !== 'cross-env').join(' ');
  if (FILE_ROUTED.test(line)) return { kind: 'framework', directory };
  if (STATIC_SERVER.test(line)) return { kind: 'static', directory };
  const nest = /\bnest start\b/.test(line);
  for (const target of nest ? [nestEntry(repository, directory, command)] : runTargets(repository, directory, command)) {
    // A script without an extension, such as Express's bin/www, is not analysed, so the directory stands for it.
    if (!baseName(target).includes('.') && repository.host.isFile(join(directory, target))) return { kind: 'framework', directory };
    const bundled = /^(?:dist|build|out)\//.test(join(target)) ? bundlerInputs(repository, directory) : [];
    const file =
      sourceOf(repository, directory, target) ?? (bundled.length === 1 ? bundled[0] : sourceOfBundle(repository, directory, target));
    if (file !== undefined) return { kind: 'file', directory, file };
  }
  return undefined;
}

function nestEntry(repository: Repository, directory: string, command: readonly string[]): string {
  const config = repository.json(join(directory, 'nest-cli.json'));
  const application = command.slice(command.indexOf('start') + 1).find((word) => config.get('projects', word).exists);
  const project = application === undefined ? config : config.get('projects', application);
  return join(project.get('sourceRoot').text ?? 'src', project.get('entryFile').text ?? 'main');
}

/** The arguments that may name the file to run. */
function runTargets(repository: Repository, directory: string, command: readonly string[]): string[] {
  const position = command.findLastIndex((word) => RUNNER.test(baseName(word)));
  // Distroless images have node as their entry point and take the file alone.
  if (position === -1) return command.slice(0, 1).filter((word) => SOURCE.test(word));
  const isNodemon = command[position] === 'nodemon';
  const targets = command.slice(position + 1).filter((word, index, words) => {
    const previous = words[index - 1] ?? '';
    const isValue = FLAG_WITH_VALUE.test(previous) || (isNodemon && previous === '--watch');
    return !isValue && !/^-|^(?:start|run|watch)$|\.config\.\w+$/.test(word);
  });
  const main = manifestOf(repository, directory).get('main').text ?? 'index.js';
  return isNodemon && targets.length === 0 ? [main] : targets.map((target) => (target === '.' ? main : target));
}
