/** Queries for all the people or files that an organisation has: it is one thing, and they are as many as come. */
import type { CallEvent, Value, ValueId } from '../../extract/file-facts.ts';
import { textOf, wordOf } from '../clocks/words.ts';
import type { FileUnit } from '../program/unit.ts';
import { linksBefore, tableOf } from './links.ts';

const tenant = /(^|\.)(organi[sz]ation|org|tenant|workspace|space|company|shop|store)_?(id|uuid)?$/i;
const growing = /(^|[a-z_])(member|user|employee|customer|contact|subscriber|patient|student|attachment|document|file|upload)s?_?(repository|repo|model)?$/i;

/** `db.member.findMany({ where: { organizationId, active: true } })`, `db.selectFrom('files').where('workspaceId', '=', id).execute()`. */
export function isAllOfTenant(unit: FileUnit, call: CallEvent, given: readonly ValueId[]): boolean {
  if (!growing.test(tableOf(unit, call))) return false;
  const conditions = [call, ...linksBefore(unit, call)].filter((link) => /^(\$if|eq|in|(and)?where\w*|\w*join)$/i.test(wordOf(unit, link.callee) ?? ''));
  return conditions.length === 0 ? given.some((id) => isWholeTenant(unit, id)) : conditions.every((link) => asksForTenant(unit, link));
}

function asksForTenant(unit: FileUnit, { arguments: [first] }: CallEvent): boolean {
  return first !== undefined && (tenant.test(textOf(unit.facts.values[first.value]) ?? '') || isWholeTenant(unit, first.value));
}

/** Nothing else narrows it: no role, no list of ids, nothing that is spread into it. */
function isWholeTenant({ facts: { values } }: FileUnit, id: ValueId): boolean {
  const options = values[id];
  const where = options?.kind === 'object' ? options.members.find((member) => member.kind === 'property' && member.key === 'where') : undefined;
  const filter = where?.kind === 'property' ? values[where.value] : options;
  if (filter?.kind !== 'object') return false;
  const others = filter.members.filter((member) => member.kind !== 'property' || !tenant.test(member.key));
  return others.length < filter.members.length && others.every((member) => member.kind === 'property' && leavesMost(member.key, values[member.value]));
}

/** `active: true`, `deletedAt: null`, `status: 'ACTIVE'`. */
function leavesMost(key: string, value: Value | undefined): boolean {
  return value?.kind === 'constant' && (value.value === null || /^((is_?)?(active|enabled|deleted|archived|disabled|deactivated)|status|state)$/i.test(key));
}
