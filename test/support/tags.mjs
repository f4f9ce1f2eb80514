// The tags that decide what a plain `npm test` runs. See test/README.md.

const KEPT = ['rules', 'commands', 'cache', 'package', 'eslint', 'oxlint', 'language-server', 'browser'];

/** A plain `npm test` never samples out a test with one of these tags, and fails if a tag has no test. */
export const KEEP_TAGS = KEPT.map((name) => `keep/${name}`);

export const TAGS = ['sampled', 'slow', ...KEEP_TAGS].map((name) => ({ name }));

/** The note that tells a test that is left out from one that the machine cannot run. */
export const LEFT_TO_ALL = 'left to --all';
