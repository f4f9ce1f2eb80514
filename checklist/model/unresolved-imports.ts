/** The kind of the blind spot that sums up the imports that were not found. Reports name it first. */
export const MANY_UNRESOLVED_IMPORTS = 'unresolved imports';

/** The kind of the blind spot of a module that git ignores, and that the code calls like a client. */
export const IGNORED_CLIENT = 'ignored client';
