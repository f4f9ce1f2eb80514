const parsers = new Set(['ms']);

/** Whether calling the package itself with a duration in words gives its milliseconds: `ms('5s')` is 5000 (ms 2.1.3). */
export function isDurationParser(name: string): boolean {
  return parsers.has(name);
}
