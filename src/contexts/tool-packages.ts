/** Recognises packages that are tooling as a whole: CLIs, build plugins, documentation sites and script collections. */
import type { ContextHost } from './host.ts';
import { isForInfrastructure, isForTerminal, isServerJsx, impliesServer } from './libraries.ts';
import { APPLICATION_FILE, ENTRY_FIELDS, fields, type Manifest } from './manifest.ts';
import { SERVING_LIBRARY } from './serving-libraries.ts';
import { startsService } from '../base/script-names.ts';
import { readNpmScripts } from './npm-scripts.ts';

/** A documentation site needs one of these generators and a matching name, because a service may include its own docs. */
const DOCUMENTATION =
  /^(@docusaurus\/core|docusaurus|nextra|vitepress|vuepress|typedoc|fumadocs-core|fumadocs-ui|@mintlify\/.*|@astrojs\/starlight|gatsby-plugin-mdx|contentlayer|@next\/mdx)$/;
const DOCUMENTATION_NAME = /(^|[/-])(docs?|documentation|website|www|site|book|guides?)([/-]|$)/;
/** Any site may have Markdown articles, so this dependency counts only with an unambiguous name. */
const MARKDOWN = /^next-mdx-remote$/;
const CERTAIN_DOCUMENTATION_NAME = /(^|[/-])(docs?|documentation|book|guides?)([/-]|$)/;
const COMMAND_LINE =
  /^(commander|argparse|sade|citty|arg|@oclif\/command|@commander-js\/extra-typings|yargs|cac|meow|clipanion|@oclif\/core|@optique\/core|inquirer|@inquirer\/prompts|prompts)$/;
const TOOL_NAME =
  /(^|[/-])(eslint-(plugin|config)|prettier-config|tsconfig|babel-(preset|plugin)|jest-(config|preset)|stylelint-config|commitlint-config|tailwind-config|typedoc|remark|rehype|docs?-gen(erator)?|((data|db|database)-)?seed(er|s)?|(vite|webpack|rollup|esbuild|postcss)-plugin)(-|$)|^@[^/]+\/(eslint-|prettier-|tsconfig|ts-config|jest-|tailwind)/;

/** `npm create acme-app` runs the command of create-acme-app. */
function toolByName(name: string, hasCommand: boolean): string | undefined {
  if (TOOL_NAME.test(name)) return `the package ${name} is a tool`;
  return hasCommand && /(^|\/)create-/.test(name) ? `${name} scaffolds projects` : undefined;
}

function toolOf(manifest: Manifest, directory: string, hasService: () => boolean): string | undefined {
  const { name, bin } = manifest.fields;
  const nameReason =
    typeof name === 'string' && !manifest.production.some((dependency) => SERVING_LIBRARY.test(dependency))
      ? toolByName(name, bin !== undefined)
      : undefined;
  if (nameReason !== undefined) return nameReason;
  if (isDeployment(manifest)) return 'a deployment or command-line package';
  if (!manifest.private) return isPublishedCli(manifest) ? 'a command-line program' : undefined;
  if (isInternalCli(manifest)) return 'an internal command-line tool';
  if (isScriptCollection(manifest, directory) && !hasService()) return 'a collection of scripts';
  return documentationOf(manifest, directory);
}

function documentationOf(manifest: Manifest, directory: string): string | undefined {
  const { name } = manifest.fields;
  const isNamed = (place: RegExp): boolean => place.test(directory) || place.test(String(name));
  const documentation = isNamed(DOCUMENTATION_NAME)
    ? manifest.all.find(
        (dependency) => DOCUMENTATION.test(dependency) || (MARKDOWN.test(dependency) && isNamed(CERTAIN_DOCUMENTATION_NAME)),
      )
    : undefined;
  return documentation === undefined ? undefined : `a documentation site (${documentation})`;
}

/** Needs both a name and a dependency: a service such as `shop-infra-billing` may include its own infrastructure stack. */
function isDeployment({ fields: { name }, production }: Manifest): boolean {
  const words = String(name).split(/[^a-z]+/i);
  const deploys = words.some((word) => /^(pulumi|cdk|cdktf)$/.test(word)) || /^infra(structure)?$/.test(words.at(-1) ?? '');
  if (deploys && production.some(isForInfrastructure)) return true;
  return words.includes('cli') && production.some((dependency) => isForTerminal(dependency) || COMMAND_LINE.test(dependency));
}

function isInternalCli({ fields: { bin }, all }: Manifest): boolean {
  return (
    bin !== undefined &&
    all.some((name) => COMMAND_LINE.test(name) || isForTerminal(name)) &&
    !all.some((name) => SERVING_LIBRARY.test(name) || STORES.test(name))
  );
}

/** A package with this many scripts that run different files, and no start script, is a script collection. */
const MANY_SCRIPTS = 8;

function isScriptCollection({ fields: { scripts } }: Manifest, directory: string): boolean {
  const commands = fields(scripts);
  if (Object.keys(commands).some((name) => /^(start|dev|serve)\b/.test(name))) return false;
  return directory === 'bin' || readNpmScripts(commands).others.size >= MANY_SCRIPTS;
}

export const ONE_OFF_SCRIPTS = 'its package has only one-off scripts';
const RUNS_FILE = /^(?:\w{1,60}=\S{0,200}\s{1,5})*(?:npx\s{1,5})?(?:node|tsx|ts-node)\s/;

/** Why the package is a tool, if it is. */
export function toolingOf(host: ContextHost, manifest: Manifest, directory: string, hasService: () => boolean): string | undefined {
  // A package with an image may run as a scheduled job.
  const isDeployed = directory === '' || host.isFile(`${directory}/Dockerfile`);
  const isApplication = (): boolean => host.listDirectory(directory)?.some((name) => APPLICATION_FILE.test(name)) === true;
  return (
    toolOf(manifest, directory, hasService) ??
    (!isDeployed && hasOnlyOneOffScripts(manifest) && !hasService() && !isApplication() ? ONE_OFF_SCRIPTS : undefined)
  );
}

/** Every script only runs a file and none starts a service. The package has no entry, server library or database client. */
function hasOnlyOneOffScripts({ fields: manifest, all }: Manifest): boolean {
  const scripts = Object.entries(fields(manifest.scripts)).filter(([, command]) => !String(command).startsWith('echo '));
  const mayStartService = scripts.some(([name, command]) => startsService(name) || !RUNS_FILE.test(String(command)));
  return (
    scripts.length > 0 &&
    !mayStartService &&
    !ENTRY_FIELDS.some((entry) => manifest[entry] !== undefined) &&
    !all.some((name) => SERVING_LIBRARY.test(name) || STORES.test(name))
  );
}

/** A package with a database client may be a worker that is started through `bin`. */
const STORES =
  /^(pg|postgres|mysql2?|mongodb|mongoose|redis|ioredis|typeorm|sequelize|knex|drizzle-orm|@prisma\/(client|orm-postgres)|@mikro-orm\/core)$/;

/** It prompts the user, or is an MCP server that an editor runs over standard input. */
function isInteractiveTool(production: readonly string[]): boolean {
  if (production.some((dependency) => SERVING_LIBRARY.test(dependency))) return false;
  return (
    production.includes('@modelcontextprotocol/sdk') ||
    (production.some(isForTerminal) && production.some((dependency) => COMMAND_LINE.test(dependency)))
  );
}

/** A package that can also be imported may run inside a service, unless its name or keywords say that it is a CLI. */
function isPublishedCli({ fields: { name, bin, keywords, main, exports: exported }, production }: Manifest): boolean {
  if (bin === undefined) return false;
  if (isInteractiveTool(production)) return true;
  if (production.some((dependency) => impliesServer(dependency) && !isServerJsx(dependency))) return false;
  if (/(^|[/-])cli$/.test(String(name)) || (Array.isArray(keywords) && keywords.includes('cli'))) return true;
  const executables = (typeof bin === 'string' ? [bin] : Object.values(fields(bin))).map(relative);
  const imported = [main, exported].filter((entry) => entry !== undefined).map(relative);
  return production.some((dependency) => COMMAND_LINE.test(dependency)) && imported.every((entry) => executables.includes(entry));
}

function relative(path: unknown): string {
  return typeof path === 'string' ? path.replace(/^\.\//, '') : '';
}
