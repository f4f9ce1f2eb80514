export { productAtHost, productNamed } from './summaries/index.ts';
export { countCallers, exposureOf } from './side-effects/index.ts';
export { unresolvedCallsIn } from './calls/index.ts';
