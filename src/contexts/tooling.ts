import { describesInfrastructure, talksAtTerminal } from './libraries.ts';
import { keepsRunning } from './keeps-running.ts';
import { isStarted } from './npm-scripts.ts';
import type { Package } from './packages.ts';
import { SOURCE_ROOT, type Place } from './path-parts.ts';

/** Directories of what is run by developers and pipelines, or by nobody, as long as they stand outside a package's own sources. */
const DIRECTORY =
  /^(\.[a-z].*|script|scripts([-_].+)?|(init|setup|db|deploy|ops|admin)[-_]scripts|tooling|dev-?(tools|scripts)|k6|bruno|(dev|local)-?(server|env|infra|stack)|build-(scripts|tools|utils)|bench|benches|benchmarks?|load-?test(s|ing)?|(.+[-_])?migrations?|one[-_]?off([-_].+)?|seed(s|ers?|ing)?|codemods?|codegen|gulp|docs?|documentation|(.+[-_])?(examples?|demos?)([-_].+)?|playgrounds?|__templates?__|disabled|boilerplates?|starters?|scaffold(s|ing)?|eslint-.*|tsconfig|config-(eslint|prettier|typescript|ts|tailwind|jest|vitest)|(eslint|prettier|typescript|ts|tailwind|jest|vitest)-config)$/i;
/** Code that shows how something is used, also among the sources that it uses. */
const EXAMPLES = /^examples?$/i;
/** The same for names that a package may have for what it does, or a layer of a service. */
const TOP_DIRECTORY = /^(dev|tools?|build|ci|hack|perf|terraform|generators?|deploy(ment)?s?|webpack|vite|rollup|esbuild|samples?|sandbox(es)?)$/i;
/** The same for names that mean it at the top of a repository alone. */
const ROOT_DIRECTORY = /^(dev|tools?|build|releases|ci|dev-?ops|hack|perf|terraform|generators?|deploy(ment)?s?|webpack|vite|rollup|esbuild|samples?|sandbox(es)?|templates?)$/i;

/** The same for directories in which a repository keeps packages. */
const GROUP_DIRECTORY = /^(tools?|hack)$/i;

/** Settings of tools, at the top of a package. */
const CONFIG = /(\.(config|conf|setup)|^(\.\w+|prettier|eslint|babel|stylelint)rc|^(gulp|grunt|jake|plop|danger|cake|make)file|^(codegen|knip|webpack|rollup|vite|babel|lint-staged|eslint-[a-z0-9]+|build|bundle|define_\w+_config)([-_.].*)?|\.pnpmfile)\.[cm]?[jt]s$/i;
/** Waits until a neighbour has started, before anything else does: `wait-for-db.js`. */
const WAITS = /^wait[-_]for[-_][\w-]{1,60}\.[cm]?[jt]s$/;
/** Scripts that fill a database, at the top of a package or beside Prisma's schema. */
const SEED = /^seeds?([-_.].*)?\.[cm]?[jt]s$/i;
/** Settings of tools, wherever they are. */
const TOOL_CONFIG =
  /^(migrations?|webpack|rollup|rolldown|vite|babel|tailwind|postcss|metro|tsup|tsdown|esbuild|eslint|prettier|karma|protractor|next|nuxt|svelte|astro|remix|codegen|lingui|i18next-parser|commitlint|release|renovate|svgo|size-limit|stylelint|storybook)([.-][\w-]+)?\.(config|conf)([.-][\w.-]*)?\.[cm]?[jt]s$/i;
/** Configuration that the service itself reads at run time. */
const RUNTIME_CONFIG = /(orm|db|database|data-?source|knex|sequelize|redis|app|server|env|service|ecosystem|pm2|winston|logger|cms)/i;

/** Directories of what is started by hand, among a package's own sources, too. */
const COMMANDS = /^(s?bin|commands?|cmd|cli|one-?off)$/i;
/** A service may start one as a process of its own; not one that is made to be started by its name. */
const SCRIPTS = /^(scripts?|tools?)$/i;
const GIVES = /^[ \t]*export\b|\bexports\b/m;

const MIGRATIONS = /^((data|db|manual)[-_]?)?(migrations?|seeders?|seeds?)([-_]?scripts?)?$/i;
const MIGRATION_NAME = /^(\d{8,}|\d{4}-\d\d-\d\d|V\d+|Migration\d+)|[-_.]migration\.[cm]?[jt]s$/i;
/** Steps that are taken once and in their order begin with the moment at which they were written, whatever their directory is called. */
const STAMPED = /^(?:1\d{12}|20\d{12})[-_.][a-z]/i;
const UPGRADES = /(?:^|[-_])(?:upgrade[-_]?scripts|schema[-_](?:updates|upgrades))$/i;
const MIGRATION_TEXT = /\b(MigrationInterface|QueryRunner|queryInterface|extends Migration\b|addSql|knex|pgm\.|exports\.up\b|export (const|async function|function) up\b|up\s*[:(=])/;

/** Why a file is tooling by its path, whoever imports it, if it is. */
export function toolingByPath(place: Place): string | undefined {
  if (isToolConfig(place)) return 'configures a tool';
  if (isBesideSchema(place) && SEED.test(place.name)) return 'fills a database';
  if (place.inPackage.length === 0 && WAITS.test(place.name)) return 'waits for a neighbour to start';
  if (isRetired(place)) return 'a package that was put aside';
  const directory = toolDirectory(place);
  return directory !== undefined && /migration|seed/i.test(directory) ? `in ${directory}/` : undefined;
}

/** The same by the directory or package around it, where a service may keep a part of itself as well. */
export function toolingByPlace(place: Place, home: Package): string | undefined {
  const directory = home.tooling === undefined ? toolDirectory(place) ?? place.segments.find((segment) => EXAMPLES.test(segment)) : undefined;
  return directory === undefined ? home.tooling : `in ${directory}/`;
}

function isBesideSchema({ inPackage }: Place): boolean {
  return inPackage.length === 0 || inPackage.at(-1) === 'prisma';
}

/** `archive/old-bot/package.json`; a package that is itself called so may well keep archives. */
function isRetired({ segments, inPackage }: Place): boolean {
  return segments.length - inPackage.length > 1 && /^_?(?:archived?|attic|deprecated|graveyard)$/i.test(segments[0] ?? '');
}

function toolDirectory({ segments, inPackage }: Place): string | undefined {
  const above = segments.length - inPackage.length;
  for (const [depth, segment] of segments.entries()) {
    if (namesAt(depth, above).test(segment) || DIRECTORY.test(segment)) return segment;
    if (depth >= above && SOURCE_ROOT.test(segment)) return undefined;
  }
  return undefined;
}

/** `above`: how deep the package lies. */
function namesAt(depth: number, above: number): RegExp {
  if (depth === 0) return ROOT_DIRECTORY;
  if (depth === above) return TOP_DIRECTORY;
  return depth < above ? GROUP_DIRECTORY : DIRECTORY;
}

function isToolConfig({ name, inPackage }: Place): boolean {
  if (TOOL_CONFIG.test(name)) return true;
  return inPackage.length === 0 && CONFIG.test(name) && !RUNTIME_CONFIG.test(name.replace(/\.config\.\w+$/, ''));
}

const REASONS: readonly (readonly [reason: string, holds: (place: Place, text: string) => boolean])[] = [
  ['a migration', isMigration],
  ['a step of an upgrade', ({ name, segments }) => STAMPED.test(name) || segments.some((segment) => UPGRADES.test(segment))],
  ['a command', isCommand],
  ['commands of a module', isCommandsOfModule],
  ['asks whether the service is up, and ends', ({ name }, text) => /health[-_]?check\.[cm]?[jt]s$/i.test(name) && text.includes('process.exit(') && !GIVES.test(text) && !keepsRunning(text)],
  ['tries something out', ({ name }, text) => /smoke[-_]?test/i.test(name) && !GIVES.test(text)],
  ['a script that does its work once', isScript],
  ['talks to somebody at a terminal', (_, text) => talksAtTerminal(text) || asksAtTerminal(text)],
  ['tells whoever runs it how to', (_, text) => explainsItself(text) || saysHowToRun(text)],
  ['a program with commands', (_, text) => text.includes('.command(') && COMMANDS_OF_ITS_OWN.every((part) => part.test(text)) && !keepsRunning(text)],
  ['started with arguments, and ends', (_, text) => text.includes('process.argv') && STARTS_ITSELF.test(text) && !GIVES.test(text) && !keepsRunning(text)],
  ['serves one user over its standard input', (_, text) => text.includes('new StdioServerTransport(') && !/\.listen\(|(?:HTTP|SSE)ServerTransport/.test(text)],
  ['prints its answer', (_, text) => text.includes('.then(console.') && PRINTS.test(text) && !GIVES.test(text) && !text.includes('.listen(')],
  ['a task of Hardhat', (_, text) => text.includes('hardhat/config') && /^task\(/m.test(text)],
  ['reviews a change', (_, text) => text.includes('danger') && REVIEWS.test(text)],
  ['is for development, as it says', (_, text) => FOR_DEVELOPMENT.test(text.slice(0, HEAD)) && !GIVES.test(text)],
  ['is run once, as it says', (_, text) => RUN_ONCE.test(text.slice(0, HEAD)) && !GIVES.test(text)],
  ['describes infrastructure', (_, text) => describesInfrastructure(text)],
];

/** Why a file is tooling by what it says, if it is. */
export function toolingByText(place: Place, text: string, home: Package): string | undefined {
  const reason = REASONS.find(([, holds]) => holds(place, text))?.[0];
  if (reason !== undefined) return home.answers === true && isStarted(place, home.scripts) ? undefined : reason;
  const isBeside = home.holdsPackages === true && place.inPackage.length === 0;
  return isBeside && !GIVES.test(text) && !keepsRunning(text) ? 'a script beside the packages' : undefined;
}

/** `program.command('import').action(…); program.parse(process.argv);`. */
const COMMANDS_OF_ITS_OWN = [/['"](?:commander|yargs|cac|sade)(?:\/\w{1,20})?['"]/, /\.command\(/, /^\S.{0,200}\.(?:parse|parseAsync)\((?:process\.argv)?\)|^\s{0,10}\.(?:parse|parseAsync)\(|\.argv\b/m];

/** Characters in which a file says what it is for. */
const HEAD = 500;
const FOR_DEVELOPMENT = /\bthis(?: (?:app|code|file|module|program|script|server|service|stub))? is (?:meant )?for (?:dev|development|local|test|testing)(?: (?:and |or )?(?:dev|development|purposes|testing|use))? only\b/i;

const RUN_ONCE = /\bone[- ]?(?:shot|off|time)\b[^\n.]{0,40}\bscript\b/i;

/** `main();`, `(async () => { … })();`. */
const STARTS_ITSELF = /^(?:void |await )?(?:main|run)\(|^\(async\b/m;

/** `orders().then(console.log)`: for whoever sits before the terminal. */
const PRINTS = /^\s{0,10}\.then\(console\.(log|table|dir)\)|^\S.{0,200}\)\.then\(console\.(log|table|dir)\)/m;

/** Danger runs it for each pull request. */
const REVIEWS = /\bfrom\s{0,5}['"]danger['"]|\brequire\(['"]danger['"]\)/;

/** `confirm('Restart it? (y/n)')`. */
const YES_OR_NO = /\.(?:ask|confirm|prompt|question)\([^\n]{0,200}[([]y(?:es)?\/no?[)\]]/i;

/** It waits for an answer on its standard input. */
function asksAtTerminal(text: string): boolean {
  return (text.includes('/n') && YES_OR_NO.test(text)) || (text.includes('process.stdin') && text.includes('createInterface(') && text.includes('.question('));
}

/** `// Run with: npx tsx billing/recount.ts`, `Run the script with `ts-node recount.ts``; a worker may say so as well, and goes on. */
const HOW_TO_RUN = /\b(?:usage|(?:call|execute|run)(?: it| (?:the|this)(?: \w{1,20})?)? (?:with|by|as)):?\s{1,10}`?(?:npm|npx|pnpm|yarn|bunx?|node|tsx|ts-node)\s/i;

function saysHowToRun(text: string): boolean {
  return !GIVES.test(text) && HOW_TO_RUN.test(text) && !keepsRunning(text);
}

/** Started with arguments, by hand or by another program, and ends: `Usage: node refund.js <order>`. */
function explainsItself(text: string): boolean {
  return text.includes('process.argv') && text.includes('process.exit(') && !text.includes('.listen(') && /\busage:/i.test(text) && !GIVES.test(text);
}

/** A migration among a service's sources is run once, by a deployment. */
function isMigration({ name, segments }: Place, text: string): boolean {
  const [folder = '', above = ''] = segments.slice(-2).reverse();
  // `migrations/20260105-orders/up.ts`, `seeds/demo/20260105_orders.ts`.
  if (MIGRATIONS.test(above) && (/^\d/.test(folder) || MIGRATION_NAME.test(name))) return true;
  return MIGRATIONS.test(folder) && !name.startsWith('index.') && (MIGRATION_NAME.test(name) || MIGRATION_TEXT.test(text) || !GIVES.test(text));
}

/** What is run by hand and ends its process; where a service starts it does not. */
function isCommand({ segments }: Place, text: string): boolean {
  if (text.includes('.listen(')) return false;
  if (isCommandModule(text)) return true;
  if (/^s?bin$/.test(segments[0] ?? '') && text.includes('process.exit(')) return true;
  const isNamed = text.startsWith('#!');
  const isAmong = segments.some((segment) => (isNamed && SCRIPTS.test(segment)) || COMMANDS.test(segment));
  return isAmong && (isNamed || text.includes('process.exit(') || PARSES.test(text)) && !GIVES.test(text);
}

/** `billing/cli.ts`, `commands/repair.ts`: what a part of the service adds to its command line. They print; the top `cli.ts` may start the service. */
function isCommandsOfModule({ name, inPackage }: Place, text: string): boolean {
  const isOwn = /^cli\.[cm]?[jt]s$/.test(name) ? inPackage.length > 1 : inPackage.at(-1) === 'commands' && text.includes('.command(') && text.includes('.option(');
  return isOwn && /\bconsole\.(?:log|table)\(/.test(text) && !/child_process|execa|\.start\(/.test(text) && !keepsRunning(text);
}

/** `if (import.meta.url.endsWith(process.argv[1])) { … }`, `purge().then(() => …)`. */
const STARTED = /^if\s{0,3}\([^\n]{0,100}\b(?:process\.argv\[1\]|require\.main|import\.meta\.main)|^(?:void |await )?\w{1,60}\([^\n]{0,200}\)\s{0,20}\.(?:then|catch|finally)\(/m;
/** Told what to do by the process that started it. */
const TOLD = /\bprocess\.(?:on|once|send)\b|\bparentPort\b|\bworkerData\b/;

/** In a directory of scripts among the sources: it does its work once and gives nothing to others. */
function isScript({ segments }: Place, text: string): boolean {
  return segments.some((segment) => /^scripts$/i.test(segment)) && (STARTED.test(text) || STARTS_ITSELF.test(text)) && !GIVES.test(text) && !TOLD.test(text) && !keepsRunning(text);
}

/** A command as yargs takes it from a directory: `command`, `describe`, `builder` and `handler`. */
const COMMAND_MODULE = [/^export const command\b/m, /^export const (builder|describe)\b/m, /^export (const|async function|function) handler\b/m];

function isCommandModule(text: string): boolean {
  return text.includes('export const command') && COMMAND_MODULE.every((part) => part.test(text));
}

/** Takes its arguments apart by itself. */
const PARSES = /\b(?:from|require\()\s{0,5}['"](?:commander|yargs|cac|meow|minimist)(?:\/\w{1,20})?['"]/;
