/** Packages that are tools as a whole: programs of the command line, plugins of a build, documentation sites, collections of scripts. */
import type { ContextHost } from './host.ts';
import { isForInfrastructure, isForTerminal, isServerJsx, isServing } from './libraries.ts';
import { ANSWERS, ENTRIES, fields, type Manifest } from './manifest.ts';
import { readNpmScripts, startsService } from './npm-scripts.ts';

/** A documentation site is made with one of these, and is called like one: a service may well have both in one package. */
const DOCUMENTATION = /^(@docusaurus\/core|docusaurus|nextra|vitepress|vuepress|typedoc|fumadocs-core|fumadocs-ui|@mintlify\/.*|@astrojs\/starlight|gatsby-plugin-mdx|contentlayer|@next\/mdx)$/;
const DOCUMENTATION_PLACE = /(^|[/-])(docs?|documentation|website|www|site|book|guides?)([/-]|$)/;
/** Any site may have articles in Markdown: this tells only where the place leaves no doubt. */
const MARKDOWN = /^next-mdx-remote$/;
const CERTAIN_PLACE = /(^|[/-])(docs?|documentation|book|guides?)([/-]|$)/;
const COMMAND_LINE = /^(commander|argparse|sade|citty|arg|@oclif\/command|@commander-js\/extra-typings|yargs|cac|meow|clipanion|@oclif\/core|@optique\/core|inquirer|@inquirer\/prompts|prompts)$/;
const TOOL_NAME = /(^|[/-])(eslint-(plugin|config)|prettier-config|tsconfig|babel-(preset|plugin)|jest-(config|preset)|stylelint-config|commitlint-config|tailwind-config|typedoc|remark|rehype|docs?-gen(erator)?|((data|db|database)-)?seed(er|s)?|(vite|webpack|rollup|esbuild|postcss)-plugin)(-|$)|^@[^/]+\/(eslint-|prettier-|tsconfig|ts-config|jest-|tailwind)/;

/** `npm create acme-app` runs the command of create-acme-app. */
function toolByName(name: string, hasCommand: boolean): string | undefined {
  if (TOOL_NAME.test(name)) return `the package ${name} is a tool`;
  return hasCommand && /(^|\/)create-/.test(name) ? `${name} makes projects` : undefined;
}

function toolOf(manifest: Manifest, directory: string): string | undefined {
  const { name, bin } = manifest.fields;
  const called = typeof name === 'string' && !manifest.production.some((one) => ANSWERS.test(one)) ? toolByName(name, bin !== undefined) : undefined;
  if (called !== undefined) return called;
  if (isDeployment(manifest)) return 'it deploys, or belongs to a command line';
  if (!manifest.private) return isProgram(manifest) ? 'a program of the command line' : undefined;
  if (isOwnTool(manifest)) return 'a command-line tool of its own developers';
  if (holdsScripts(manifest, directory)) return 'a collection of scripts';
  return documentationOf(manifest, directory);
}

function documentationOf(manifest: Manifest, directory: string): string | undefined {
  const { name } = manifest.fields;
  const isCalled = (place: RegExp): boolean => place.test(directory) || place.test(String(name));
  const documentation = isCalled(DOCUMENTATION_PLACE) ? manifest.all.find((one) => DOCUMENTATION.test(one) || (MARKDOWN.test(one) && isCalled(CERTAIN_PLACE))) : undefined;
  return documentation === undefined ? undefined : `a documentation site (${documentation})`;
}

/** By its name, and by what it asks for: a service may lie beside its own stack in one package, and `shop-infra-billing` be that. */
function isDeployment({ fields: { name }, production }: Manifest): boolean {
  const words = String(name).split(/[^a-z]+/i);
  const deploys = words.some((word) => /^(pulumi|cdk|cdktf)$/.test(word)) || /^infra(structure)?$/.test(words.at(-1) ?? '');
  if (deploys && production.some(isForInfrastructure)) return true;
  return words.includes('cli') && production.some((one) => isForTerminal(one) || COMMAND_LINE.test(one));
}

function isOwnTool({ fields: { bin }, all }: Manifest): boolean {
  return bin !== undefined && all.some((name) => COMMAND_LINE.test(name) || isForTerminal(name)) && !all.some((name) => ANSWERS.test(name) || STORES.test(name));
}

/** So many scripts that each run a file of their own, and none that starts anything, make a package that serves nobody. */
const MANY_SCRIPTS = 8;

function holdsScripts({ fields: { scripts } }: Manifest, directory: string): boolean {
  const given = fields(scripts);
  if (Object.keys(given).some((name) => /^(start|dev|serve)\b/.test(name))) return false;
  return directory === 'bin' || readNpmScripts(given).others.size >= MANY_SCRIPTS;
}

const RUNS_FILE = /^(?:\w{1,60}=\S{0,200}\s{1,5})*(?:npx\s{1,5})?(?:node|tsx|ts-node)\s/;

/** Why the package is a tool, if it is. */
export function toolingOf(host: ContextHost, manifest: Manifest, directory: string): string | undefined {
  // An image of it may be started by a schedule.
  const isDeployed = directory === '' || host.isFile(`${directory}/Dockerfile`);
  return toolOf(manifest, directory) ?? (!isDeployed && isRunByHand(manifest) ? 'npm scripts run it to its end' : undefined);
}

/** Whatever its scripts do is to run a file; none starts a service, and there is nothing in it to import, to answer with or to work on. */
function isRunByHand({ fields: manifest, all }: Manifest): boolean {
  const scripts = Object.entries(fields(manifest.scripts)).filter(([, command]) => !String(command).startsWith('echo '));
  const isOfService = scripts.some(([name, command]) => startsService(name) || !RUNS_FILE.test(String(command)));
  return scripts.length > 0 && !isOfService && !ENTRIES.some((entry) => manifest[entry] !== undefined) && !all.some((name) => ANSWERS.test(name) || STORES.test(name));
}

/** With these it may well be a worker that is started by its name. */
const STORES = /^(pg|postgres|mysql2?|mongodb|mongoose|redis|ioredis|typeorm|sequelize|knex|drizzle-orm|@prisma\/client|@mikro-orm\/core)$/;

/** It asks who runs it, or is started by an editor that speaks to it over its standard input. */
function isAttended(production: readonly string[]): boolean {
  if (production.some((one) => ANSWERS.test(one))) return false;
  return production.includes('@modelcontextprotocol/sdk') || (production.some(isForTerminal) && production.some((one) => COMMAND_LINE.test(one)));
}

/** Others install it to run it; what they import as well may run in a service of theirs, unless its name says what it is. */
function isProgram({ fields: { name, bin, keywords, main, exports: given }, production }: Manifest): boolean {
  if (bin === undefined) return false;
  if (isAttended(production)) return true;
  if (production.some((one) => isServing(one) && !isServerJsx(one))) return false;
  if (/(^|[/-])cli$/.test(String(name)) || (Array.isArray(keywords) && keywords.includes('cli'))) return true;
  const run = (typeof bin === 'string' ? [bin] : Object.values(fields(bin))).map(relative);
  const imported = [main, given].filter((entry) => entry !== undefined).map(relative);
  return production.some((one) => COMMAND_LINE.test(one)) && imported.every((entry) => run.includes(entry));
}

function relative(path: unknown): string {
  return typeof path === 'string' ? path.replace(/^\.\//, '') : '';
}
