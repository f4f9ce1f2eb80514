export { checkManifests } from './deployment-options.ts';
export { gatherEvidence } from './gather-evidence.ts';
export type { GatheredPlaces } from './gather-places.ts';
export { originOf, readRepository } from './repository.ts';
export type { ReviewEvidence } from './review-evidence.ts';
