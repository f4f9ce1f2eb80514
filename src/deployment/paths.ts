import { posix } from 'node:path';

const NOT_DEPLOYED = new Set([
  'example',
  'examples',
  'sample',
  'samples',
  'demo',
  'demos',
  'playground',
  'playgrounds',
  'scaffold',
  'starters',
  'test',
  'tests',
  '__tests__',
  'e2e',
  'integration-tests',
  'testdata',
  'fixtures',
  '__fixtures__',
  '__mocks__',
  'bench',
  'benchmark',
  'benchmarks',
  'docs',
  'vendor',
  'third_party',
  'cdk.out',
  '.devcontainer',
  '.github',
  '.circleci',
  '.ci',
  '.terraform',
  '.serverless',
  '.aws-sam',
  '.yarn',
]);

/** Whether a directory holds examples, tests or tooling. `services/docs` is a service called docs. */
export function isAuxiliaryDirectory(directory: string): boolean {
  return NOT_DEPLOYED.has(baseName(directory).toLowerCase()) && baseName(posix.dirname(directory)) !== 'services';
}

/** Whether a path names a development or test setup. */
export function isDevelopmentPath(path: string): boolean {
  return /(?:^|[/._-])(?:dev|develop|development|local|debug|test|e2e|ci|quickstart)(?:$|[/._-])/i.test(path);
}

/** Joins and normalises; the root is ''. A result outside the root starts with `..`, which no file host opens. */
export function join(...parts: readonly string[]): string {
  const joined = posix.join('.', ...parts).replace(/\/$/, '');
  return joined === '.' ? '' : joined;
}

/** The last segment of a path. */
export function baseName(path: string): string {
  return posix.basename(path);
}

/** Whether `path` is `directory` or lies below it. */
export function isInside(path: string, directory: string): boolean {
  return directory === '' || path === directory || path.startsWith(`${directory}/`);
}

/** `a/b` gives `a/b`, `a` and the root. */
export function ancestors(path: string): string[] {
  const segments = path.split('/').filter(Boolean);
  return [...segments.map((_, index) => segments.slice(0, segments.length - index).join('/')), ''];
}

/** `/a/b` gives `a/b` and `b`: what a path in a container may be in the repository. */
export function suffixes(path: string): string[] {
  return path
    .split('/')
    .filter(Boolean)
    .map((_, index, segments) => segments.slice(index).join('/'));
}

/** The candidates that share the deepest directory with `path`. */
export function closest<T>(path: string, candidates: readonly T[], pathOf: (candidate: T) => string): T[] {
  for (const directory of ancestors(path)) {
    const found = candidates.filter((candidate) => isInside(pathOf(candidate), directory));
    if (found.length > 0) return found;
  }
  return [];
}
