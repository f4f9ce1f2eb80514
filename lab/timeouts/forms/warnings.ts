/** The words that name a harm. */
export const CUTS_TRANSFER = /cut a healthy|slowest healthy|largest|healthy transfer or stream can take longer/;
export const CUTS_BURST = /burst/;
export const RETRIES_OFF = /turn off its retries/;
export const ENDS_PROCESS = /(?:end|crash)\w* the process|goes unhandled/;
export const MISSES_SILENCE = /silent server|server that has stopped answering/;
