import type { Location } from '../../../src/link/program-facts.ts';

export function overlaps(a: Location, b: Location): boolean {
  return a.path === b.path && a.start.offset <= b.end.offset && b.start.offset <= a.end.offset;
}
