export { requestsOf } from './finding-calls.ts';
export { anchorOf, declarationAt, digestAt, fingerprints } from './fingerprint.ts';
export { markBesidePassing, passes } from './passing-sites.ts';
export { enclosureOf, siteAt, traitsIn } from './traits.ts';
