import type { Location } from '../link/index.ts';
import type { ServiceCode, Topology } from '../recognisers/index.ts';
import type { SystemInput } from './build-system.ts';

export type Runs = (location: Location) => boolean;

/** Returns a test of whether a process may run the code at a place, and does not merely import it. */
export function runsIn(code: ServiceCode, topology: Topology): Runs {
  const mayRun = topology.mayRunIn(code);
  return ({ path, start: { offset } }) => {
    const innermost = topology.functionsIn(path).findLastIndex(({ start, end }) => start.offset <= offset && offset < end.offset);
    return mayRun(path, Math.max(0, innermost));
  };
}

/** A service is taken to run all the code of its own directory and package. */
export function isOwnFile(path: string, directory: string, { packageOf }: Pick<SystemInput, 'packageOf'>): boolean {
  return path.startsWith(`${directory}/`) || (packageOf(path) ?? '') === directory;
}
