/** The most bytes that the settings of one file may have. Each glob in them costs several kilobytes of memory. */
export const SETTINGS_SIZE = 256 * 1024;
