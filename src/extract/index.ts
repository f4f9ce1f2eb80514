export { extract } from './extract.ts';
export type * from './file-facts.ts';
export { parse, ts } from './parse.ts';
export { lineOf } from './source-text.ts';
export { spansAround } from './spans-around.ts';
