/** Queries for all the people, files or business that an organisation has: it is one thing, and they are as many as come. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { tableOf } from './links.ts';
import { isNarrowed } from './narrowing.ts';

const tenant = /(^|\.)(organi[sz]ation|org|tenant|workspace|space|company|shop|store)_?(id|uuid)?$/i;
const growing = /(^|[a-z_])(member|user|employee|customer|contact|lead|subscriber|patient|student|attachment|document|file|upload|asset|order|invoice|product|ticket|issue|task|post|message|conversation|booking|device|monitor|link)s?_?(repository|repo|model|table)?$/i;

/** `db.member.findMany({ where: { organizationId, active: true } })`, `db.selectFrom('files').where('workspaceId', '=', id).execute()`. */
export function isAllOfTenant(program: Program, unit: FileUnit, call: CallEvent, given: readonly ValueId[]): boolean {
  return isGrowing(tableOf(unit, call)) && !isNarrowed(program, unit, call, given, tenant);
}

/** What there is more of with every day that the program is used. */
export function isGrowing(name: string): boolean {
  return growing.test(name);
}
