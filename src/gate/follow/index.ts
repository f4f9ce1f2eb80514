export { carryOver, type CarriedOver } from './carry-over.ts';
export type { Item, Version } from './change.ts';
export { withMoves } from './follow-moves.ts';
export { parserOf } from './parser-of.ts';
