export { productAtHost, productNamed } from './libraries/index.ts';
export { countCallers, exposureOf } from './side-effects/index.ts';
export { helperCallsIn, unresolvedCallsIn, type HelperCall } from './calls/index.ts';
