export { carryOver, type CarriedOver } from './carry-over.ts';
export type { Item, Version } from './change.ts';
export { parserOf } from './parser-of.ts';
