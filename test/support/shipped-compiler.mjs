// Module hook: whoever imports ts-morph gets the front of its compiler, which is what is shipped.

/** Where `vitest.config.ts` writes it. */
export const COMPILER = new URL('../../node_modules/.cache/fallacies/compiler.cjs', import.meta.url);

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, nextResolve) {
  return nextResolve(specifier === 'ts-morph' ? COMPILER.href : specifier, context);
}
