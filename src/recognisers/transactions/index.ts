/** The exports that other recognisers may use. */
export type { Body } from './body.ts';
export { bodiesIn } from './runners.ts';
export { firstServiceCallIn } from './sites.ts';
