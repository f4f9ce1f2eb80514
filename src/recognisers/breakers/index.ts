export { coversIn, namesBreaker, type BreakerName, type Cover } from './covers.ts';
export { unfilteredBreakers } from './unfiltered.ts';
