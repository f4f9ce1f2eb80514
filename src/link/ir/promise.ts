/** Recognises references to a promise class. */
import { catalog } from '../../catalog/index.ts';
import type { Value } from '../../extract/file-facts.ts';

const packages = new Set(
  catalog
    .filter(({ kinds }) => Object.values(kinds).some(({ standsFor }) => standsFor === 'Promise'))
    .flatMap((library) => library.packages),
);

/** Whether the value is the global `Promise`, or an import of a compatible promise library. */
export function isPromiseClass(value: Value | undefined): boolean {
  if (value?.kind === 'global') return value.name === 'Promise';
  return (
    (value?.kind === 'module' || (value?.kind === 'import' && /^(default|\*|Promise)$/.test(value.name))) && packages.has(value.specifier)
  );
}

/** The functions of `Promise` that wait for a list of promises. */
export const PROMISE_JOINS: readonly string[] = ['all', 'allSettled', 'any', 'race'];
