/** Packages whose `omit`, `pick`, `merge`, `defaults` and `clone` make objects out of others, as those of lodash do. */
export const objectHelpers = {
  packages: /^(lodash|lodash-es|es-toolkit(\/compat)?|remeda|radash|underscore)$/,
  /** `lodash/omit`, `lodash/omit.js`, `lodash.omit`: the module is the function. */
  single: /^lodash(?:-es)?[/.]([a-z]+)(?:\.js)?$/i,
  /** The functions of these packages, `Object` and `Reflect` that may change their first argument. */
  mutating: /^(?:assign|extend|merge|mergeWith|set)$/,
} as const;

/** Packages whose field decorators only record a check, and write nothing to the field. */
export const validatingDecorators: ReadonlySet<string> = new Set(['class-validator']);
