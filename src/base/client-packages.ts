/** The kinds of blind spot whose package is a dependency that was not followed. */
export const CLIENT_PACKAGES: ReadonlySet<string> = new Set(['unknown store package', 'unknown queue package', 'unknown client package']);
