export { carryOver, type Item, type Partners, type Version } from './carry-over.ts';
export { withMoves } from './follow-moves.ts';
export { parserOf } from './parser-of.ts';
