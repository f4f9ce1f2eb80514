export type * from './deployment.ts';
export type * from './platforms/hosting.ts';
export { readDeployment } from './read-deployment.ts';
export { parseRendered } from './rendered/parse-rendered.ts';
export type { Rendered } from './rendered/read-rendered.ts';
export { wranglerBindingsIn, wranglerConsumersIn } from './platforms/wrangler-bindings.ts';
