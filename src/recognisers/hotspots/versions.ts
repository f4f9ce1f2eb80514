/** Version checks that seem unable to reject a stale write. A trigger or a single writer may still make them safe. */
import type { FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import { calleeText, type Program } from '../../link/values/index.ts';
import { versionFaultsIn } from '../updates/index.ts';
import { siteAt } from './site.ts';

export function ineffectiveVersions(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return versionFaultsIn(program, unit).map(({ call, fault }) => ({
    ...siteAt(unit, 'write-back', calleeText(unit, call), call.span),
    variant: fault,
  }));
}
