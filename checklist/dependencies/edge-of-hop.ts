import type { DependencyModel, Hop } from '../../src/system/index.ts';

/** The edge of a hop without its other calls, whose timeouts and retries may differ. */
export function edgeOfHop({ edge, call }: Hop): DependencyModel {
  return call === undefined ? edge : { ...edge, calls: [call] };
}
