/** Collects the watermarks that are set from the local clock. */
import type { FileUnit } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { fieldWatermarksIn } from './in-fields.ts';
import { storedWatermarksIn } from './in-stores.ts';
import { unnamedWatermarksIn } from './in-unnamed-columns.ts';
import { variableWatermarksIn } from './in-variables.ts';
import { syncTokensIn } from './sync-tokens.ts';

/** Reports each clock reading as a watermark at most once, and not at all if a site in `inQueries` already covers it. */
export function watermarksIn(program: Program, unit: FileUnit, inQueries: readonly ClockDecision[]): readonly ClockDecision[] {
  const covered = inQueries.filter(({ decides }) => decides === 'watermark').flatMap(({ readings }) => readings);
  const reported = new Set(covered.map(({ location }) => location.start.offset));
  const watermarks = [
    ...fieldWatermarksIn(program, unit),
    ...storedWatermarksIn(program, unit),
    ...syncTokensIn(program, unit),
    ...variableWatermarksIn(program, unit, reported),
    ...unnamedWatermarksIn(program, unit),
  ];
  return watermarks.filter(({ location: { start } }) => {
    const isFirst = !reported.has(start.offset);
    reported.add(start.offset);
    return isFirst;
  });
}
