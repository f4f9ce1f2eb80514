/** Exports that take a function and give one with the same signature that remembers its answers. */
const memoisers: ReadonlyMap<string, readonly string[]> = new Map([
  ['react', ['cache']],
  ['next/cache', ['unstable_cache']],
  ...['lodash', 'lodash-es', 'es-toolkit', 'underscore'].map((name): [string, string[]] => [name, ['memoize']]),
  ...['lodash/memoize', 'lodash.memoize', 'mem', 'memoize', 'memoize-one', 'memoizee', 'moize', 'p-memoize'].map(
    (name): [string, string[]] => [name, ['default']],
  ),
]);

/** `ensureAsync(task)` and `asyncify(task)` give a function that runs the task, and changes only how its end is signalled. */
export function isTaskAdapter(specifier: string, name: string): boolean {
  return specifier === 'async' && ['ensureAsync', 'asyncify', 'wrapSync'].includes(name);
}

/** `name` is 'default' for the module itself. */
export function isMemoiser(specifier: string, name: string): boolean {
  return memoisers.get(specifier)?.includes(name) === true;
}
