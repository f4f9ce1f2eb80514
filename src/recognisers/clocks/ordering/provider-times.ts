/** A provider's time that is compared with the stored copy of an earlier one. Both come from one clock. */
import { operationsIn } from '../../../link/callgraph/index.ts';
import { madeOf } from '../../../link/dataflow/index.ts';
import { ORM_MANAGED_TIME, TO_SECONDS } from '../../../link/heuristics/index.ts';
import { ALIAS, contains, operands, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { assignments, DATABASE_CLOCK } from '../../../link/sql/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import {
  callerArguments,
  fieldReadAt,
  originOf,
  readingHereOrInCallers,
  timeInputsOf,
  withoutOwnConversion,
} from '../../../models/clock/index.ts';
import { accessOf, hasSameTable, type Access } from '../../../models/side-effects/index.ts';
import { isSameFieldName, valuesWrittenTo } from '../code/fields.ts';
import { owningFunctionAt, someFile } from '../code/scopes.ts';
import { bothOrders, comparisonsIn } from '../comparisons/in-code.ts';
import { queryConditionsIn } from '../comparisons/in-queries.ts';
import { columnWritesIn } from '../storage/column-writes.ts';
import { sqlFieldsIn } from '../storage/sql-parameters.ts';
import { fileSetsFromClock, isEverSetFromClock } from '../storage/timestamp-fields.ts';
import { endsOf, providerOfPackage, providerOfRecord, providerServedBy, type Provider } from '../storage/providers.ts';

interface ProviderTime {
  readonly provider: Provider;
  readonly field: string;
  readonly resolution: 'fine' | 'seconds' | undefined;
}

/** A fine time passes, and one of unknown resolution is left undecided. A hazard that remains names its provider, for the advice. */
export function withProviderTime(program: Program, unit: FileUnit, site: ClockDecision): ClockDecision {
  if (site.decides !== 'order' && site.decides !== 'last-write-wins') return site;
  const span: Span = [site.location.start.offset, site.location.end.offset];
  const scope = owningFunctionAt(unit, span);
  if (scope === undefined) return site;
  const bounds = boundsIn(program, unit, span, site.subject);
  for (const { column, value } of bounds) {
    const time = providerTimeAt(program, unit, value);
    if (time === undefined) continue;
    const stored = storedClock(program, unit, scope.span, column, time);
    if (stored === 'other') return { ...site, provider: describe(time.provider, false) };
    if (time.resolution === 'seconds') return { ...site, provider: describe(time.provider, true) };
    return { ...site, decides: 'none', harmless: stored === 'same' && time.resolution === 'fine' ? 'one-clock' : 'other' };
  }
  const comparesCopies = bounds.length > 0 && bounds.every(({ value }) => isPassedField(program, unit, value, site.subject));
  if (comparesCopies && mirrorsProvider(program, unit, site.subject)) return { ...site, decides: 'none', harmless: 'other' };
  const provider = providerServedBy(program, scope, unit);
  return provider === undefined ? site : { ...site, provider: describe(provider, false) };
}

/** The field, of a record that is not seen to come from a request. */
function isPassedField(program: Program, unit: FileUnit, id: ValueId, name: string): boolean {
  const isRequest = madeOf(unit, [id]).some((part) => ['body', 'json', 'metadata'].includes(unit.identifier(part) ?? ''));
  return !isRequest && fieldReadAt(program, unit, id)?.name === name;
}

/** For a record that cannot be traced: the file uses a provider's SDK, and the program fills the field from it and never from a clock. */
function mirrorsProvider(program: Program, unit: FileUnit, field: string): boolean {
  const usesSdk = unit.facts.imports.some(({ specifier }) => providerOfPackage(specifier)?.time?.fields.includes(field) === true);
  const copies = (file: FileUnit): boolean =>
    valuesWrittenTo(file, field).some((id) => providerTimeAt(program, file, id)?.resolution === 'fine');
  const isStamped = (file: FileUnit): boolean => fileSetsFromClock(program, file, field);
  return usesSdk && (program.files === undefined || someFile(program, copies)) && !isStamped(unit) && !someFile(program, isStamped);
}

function describe({ title, time }: Provider, comparesSeconds: boolean): NonNullable<ClockDecision['provider']> {
  return { title, comparesSeconds, hasFineTime: time?.resolution === 'fine' };
}

/** The stored columns that the site may compare, each with its incoming time. An upsert compares the time that it inserts. */
function boundsIn(program: Program, unit: FileUnit, span: Span, subject: string): readonly { column: string; value: ValueId }[] {
  const inCode = comparisonsIn(unit)
    .filter((comparison) => contains(span, comparison.span))
    .flatMap(bothOrders)
    .map(([stored, value]) => ({ column: fieldReadAt(program, unit, stored)?.name ?? subject, value }));
  const inQueries = queryConditionsIn(program, unit).filter(
    (bound) => contains(span, bound.span) && isSameFieldName(bound.column, subject),
  );
  if (inCode.length + inQueries.length > 0) return [...inCode, ...inQueries];
  return valuesStored(program, unit, owningFunctionAt(unit, span)?.span ?? span, subject).map((value) => ({ column: subject, value }));
}

function valuesStored(program: Program, unit: FileUnit, scope: Span, column: string): readonly ValueId[] {
  return [...columnWritesIn(program, unit, scope), ...sqlFieldsIn(program, unit).filter(({ span }) => contains(scope, span))]
    .filter(({ key, value }) => isSameFieldName(key, column) && unit.value(value)?.kind !== 'constant')
    .map(({ value }) => value);
}

/** Set if the value is, on every path and for every caller, one field of one provider's records. */
const providerTimeAt = defineQuery(
  (program: Program, file: FileUnit, start: ValueId): ProviderTime | undefined => {
    let isCutToSeconds = false;
    const [first, ...others] = endsOf({ unit: file, id: start }, ({ unit, id }) => {
      const value = unit.value(id);
      isCutToSeconds ||= (value?.kind === 'binary' && value.operator === '/') || TO_SECONDS.test(unit.callName(unit.callOf(id)));
      return inputsOf(program, { unit, id });
    }).map(({ unit, id }): ProviderTime | undefined => {
      const field = fieldReadAt(program, unit, id);
      const provider = field?.shifted === false ? providerOfRecord(program, unit, field.record) : undefined;
      if (field === undefined || provider === undefined) return undefined;
      const resolution = provider.time?.fields.includes(field.name) === true ? provider.time.resolution : undefined;
      return { provider, field: field.name, resolution: isCutToSeconds ? 'seconds' : resolution };
    });
    return first !== undefined && others.every((other) => isSameTime(other, first)) ? first : undefined;
  },
  { variant: (_program, _unit, id) => String(id) },
);

function isSameTime(a: ProviderTime | undefined, b: ProviderTime): boolean {
  return a?.provider.title === b.provider.title && isSameFieldName(a.field, b.field);
}

/** The times that a value is a copy of. In `event.at ?? new Date()`, the second only stands in for a missing one. */
function inputsOf(program: Program, { unit, id }: Ref): readonly Ref[] {
  const value = unit.value(id);
  if (value === undefined || originOf(program, unit, id)?.shifted === true) return [];
  if (value.kind === 'parameter' || value.kind === 'member') return callerArguments(program, unit, id);
  const hasDefault = value.kind === 'choice' && (value.operator === '??' || value.operator === '||');
  const preferred = hasDefault ? value.options[0] : withoutOwnConversion(program, unit, id);
  const inputs = preferred === id ? [...timeInputsOf(unit, id), ...operands(unit.facts, value, ALIAS)] : [preferred];
  return inputs.map((input) => ({ unit, id: input }));
}

/** Whether the column holds only that time. The scope must store it, and no write to its table may use a local or database clock. */
function storedClock(program: Program, unit: FileUnit, scope: Span, column: string, time: ProviderTime): 'same' | 'other' | 'unknown' {
  const copies = valuesStored(program, unit, scope, column);
  if (!copies.every((id) => isSameTime(providerTimeAt(program, unit, id), time))) return 'other';
  const own = writesOf(program, unit, column).filter(({ ref }) => contains(scope, ref.call.span));
  const isStamp = (write: Access): boolean =>
    own.some(({ resource }) => hasSameTable(resource, write.resource)) && stamps(program, write, column);
  const someWrite = (matches: (write: Access) => boolean): boolean =>
    writesOf(program, unit, column).some(matches) || someFile(program, (file) => writesOf(program, file, column).some(matches));
  if (own.length > 0 && someWrite(isStamp)) {
    // Another write that compares the column gets the finding itself.
    const isJudgedThere = (write: Access): boolean =>
      !own.includes(write) && write.statement.condition.some(({ name }) => isSameFieldName(name, column));
    return someWrite((write) => isStamp(write) && !isJudgedThere(write)) ? 'other' : 'unknown';
  }
  if (copies.length === 0) return isEverSetFromClock(program, unit, column) ? 'other' : 'unknown';
  const mayBeSetByOrm = ORM_MANAGED_TIME.test(column) && own.some(({ statement }) => statement.sql === undefined);
  return mayBeSetByOrm || (own.length === 0 && isEverSetFromClock(program, unit, column)) ? 'unknown' : 'same';
}

const writesOf = defineQuery(
  (program: Program, unit: FileUnit, column: string): readonly Access[] =>
    operationsIn(program, unit, 'remote-call')
      .map(({ call, callee }) => accessOf(program, { unit, call }, callee))
      .filter((access) => access.assignments.some((assignment) => isSameFieldName(assignment.column, column))),
  { variant: (_program, _unit, column) => column },
);

function stamps(program: Program, write: Access, column: string): boolean {
  const isColumn = (assignment: { readonly column: string }): boolean => isSameFieldName(assignment.column, column);
  const isLocal = ({ unit, id }: Ref): boolean =>
    readingHereOrInCallers(program, unit, id) !== undefined && providerTimeAt(program, unit, id) === undefined;
  return (
    write.assignments.filter(isColumn).some(({ values }) => values.some(isLocal)) ||
    assignments(write.statement.sql ?? '').some((clause) => isColumn(clause) && DATABASE_CLOCK.test(clause.value))
  );
}
