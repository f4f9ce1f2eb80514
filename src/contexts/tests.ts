import { isTestLibrary } from './libraries.ts';
import type { Package } from './packages.ts';
import { SOURCE_ROOT, type Place } from './path-parts.ts';

const DIRECTORY =
  /^(__(tests?|mocks?|fixtures?|snapshots|testfixtures|specs?|stories|e2e)__|_?(tests?|specs?|e2e|fixtures?|mocks?|stubs|stub[-_]api|fakes|testdata|test(utils?|helpers?)|testing|testers?)|(mocha|jest|unit|integration|functional|acceptance|smoke|load|perf|performance|api|system|contract|browser|regression)[-_]?(tests?|testing|specs?)|tests?[-_](unit|integration|e2e|data|utils?|utilities|helpers?|support|fixtures|setup|lib|plugins?|packages?|apps?|cases|files|env|harness|server)|e2e[-_].*|.*[-_]e2e(-tests?)?|(?!a-?b[-_])[\w-]+[-_](test-?suite|(int|integration|e2e)[-_]tests?([-_][a-z]{1,12})?)|mock[-_]?(data|server|service|api)s?|([a-z]+-)?mock-[a-z-]{0,30}server|bats|step[-_]?definitions|storybook|\.storybook)$/i;
/** A service may be about these: they hold tests at the top of its sources at the deepest. */
const SUBJECT = /^_?(evals|stories)$/i;
/** `browser-tests` beside the sources; `penetration-tests` among them is what the service sells. */
const KIND_OF_TESTS = /^(?!a-?b[-_])[\w-]+[-_]tests$/i;
/** At the top of a package these hold tests; deeper they may hold code that drives a browser. */
const TOP_DIRECTORY = /^(cypress|playwright|acceptance)$/i;

const NAME =
  /([._-](tests?|specs?|evals?|e2e[\w-]*|integ|cy|pw|mocks?|mock\.(module|service|controller)|stories|story|fixtures?|stub|test-d)|^(tests?|specs?|e2e|mocks?|set-?up[-.]?tests?|global-?(set-?up|teardown)([-.]?tests?)?|tests?[-_.]?(set-?up|utils?|helpers?|data|env|environment|fixtures?|server|db|database|app|globals?)(\.[\w-]+)?|(jest|vitest|mocha|karma|cypress|playwright|ava)[-_.](config|conf|setup|workspace|preset|global|env|base|resolver|transform|projects?|e2e|unit|int).*))\.[cm]?[jt]sx?$/i;

/** Scenarios, their steps and what supports them, at the top of a package. */
const FEATURES = /^features?([-_]\w{1,30})?$/;

/** Below `app` the directories of a route are parts of its address: `app/api/checks/test/route.ts`. */
const ROUTE = /^route\.[jt]sx?$/;

/** Why a file is test code by where it is, if it is. */
export function testByPath({ name, segments, inPackage }: Place, home: Package): string | undefined {
  if (NAME.test(name)) return `named ${name}`;
  if (TOP_DIRECTORY.test(inPackage[0] ?? '')) return `in ${inPackage[0] ?? ''}/`;
  const addressed = ROUTE.test(name) ? segments.lastIndexOf('app') : -1;
  const root = inPackage.findIndex((segment) => SOURCE_ROOT.test(segment));
  const sources = root === -1 ? Infinity : segments.length - inPackage.length + root;
  const directory = segments.slice(0, addressed === -1 ? undefined : addressed).find((segment, depth) => holdsTests(segment, depth - sources));
  if (directory !== undefined) return `in ${directory}/`;
  return isForCucumber(inPackage, home) ? 'loaded by Cucumber' : undefined;
}

/** `below`: how deep it lies in the sources of its package. */
function holdsTests(segment: string, below: number): boolean {
  return DIRECTORY.test(segment) || (below <= 1 && SUBJECT.test(segment)) || (below < 0 && KIND_OF_TESTS.test(segment));
}

function isForCucumber([top = '']: readonly string[], { cucumber }: Package): boolean {
  return cucumber === true && FEATURES.test(top);
}

/** Quoted, as they stand in an import: cheap to search for before the imports are read. */
const QUICK = /['"](vitest|@vitest|@jest|bun:test|node:test|@playwright|cypress|@testing-library|supertest|sinon|chai|mocha|ava|tape|nock|msw|jest-|ts-mockito|ts-jest|@nestjs\/testing|testcontainers|@testcontainers|@storybook|k6|aws-sdk-client-mock|mongodb-memory-server|ioredis-mock|mock-fs|fast-check|rosie|fishery|factory-girl|@?cucumber)/;

/** The runner gives these without an import. */
const GROUP = /^describe(?:\.\w{1,10}\(|\(\s{0,10}['"`])/m;
const CASE = /^\s{1,40}(it|test)(\.\w{1,10})?\(\s{0,10}['"`]/m;

/** What prepares the cases of other files, and is loaded by the runner's configuration: `setupFilesAfterEnv: ['./src/start-database.js']`. */
const PREPARES = /^(?:(?:before|after)(?:All|Each)\(|expect\.extend\()/m;

/** Why a file is test code by what it says or imports, if it is. */
export function testByText(text: string, imports: () => readonly string[]): string | undefined {
  if (text.includes('describe') && GROUP.test(text) && CASE.test(text)) return 'describes cases';
  if ((text.includes('All(') || text.includes('Each(') || text.includes('expect.extend(')) && PREPARES.test(text)) return 'prepares cases';
  if (!QUICK.test(text)) return undefined;
  const library = imports().find((one) => isTestLibrary(one) && !standsBeside(one, imports()));
  return library === undefined ? undefined : `imports ${library}`;
}

/** A service that imports both chooses by its settings. */
const STANDS_FOR: ReadonlyMap<string, RegExp> = new Map([['ioredis-mock', /^ioredis$/], ['mongodb-memory-server', /^mongo(?:db|ose)$/]]);

function standsBeside(library: string, imports: readonly string[]): boolean {
  const real = STANDS_FOR.get(library);
  return real !== undefined && imports.some((one) => real.test(one));
}
