/** What later concepts may use of this one. */
export { paymentOf } from './payments.ts';
export { filesUsedBy } from '../../link/callgraph/index.ts';
export { sendsThroughSes } from './client-product.ts';
