export { productAtHost, productNamed } from './products.ts';
export { countCallers, exposureOf } from './side-effects/exposure.ts';
export { unresolvedCallsIn } from './calls/index.ts';
