export { analyse, type AnalyseOptions } from './analyse.ts';
export { buildReview } from './build-review.ts';
export type { HotspotSite } from './released-types.ts';
export { toChecklist } from './to-checklist.ts';
export { openWorkspace, type Workspace } from './workspace.ts';
export type { RenderedManifests } from '../deployment/index.ts';
