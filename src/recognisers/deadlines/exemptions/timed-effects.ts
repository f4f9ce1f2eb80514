/**
 * Recognises effects that get their timeout where the call graph does not lead. An effect is a value that runs wherever it is used: as a
 * constant in another file, as a member of a service, or as a function that is passed on. So its uses are found by its name.
 */
import { append, argumentIds, contains, functionBody, nodesIn } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Span, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery, defineQuery, limits } from '../../../link/query/index.ts';
import { callees, filesNaming, unitsOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { boundedOperands } from '../timers/bounds.ts';

interface Place {
  readonly unit: FileUnit;
  readonly span: Span;
}

/** A function, or a variable or property that holds the result of a call. */
interface Holder {
  readonly name: string;
  readonly value: ValueId;
  readonly span: Span;
}

/** A call of a name, or a place where a value is awaited, piped or passed on. */
interface Mention extends Place {
  readonly value: ValueId;
  readonly call?: CallEvent;
}

/** The file imports one of Effect's packages, or the name `Effect` from a module that may pass it on. */
const usesEffect = defineLocalQuery(
  ({ facts }: FileUnit): boolean =>
    facts.imports.some(({ specifier }) => /^@?effect(?:\/|$)/.test(specifier)) ||
    facts.values.some((value) => value.kind === 'import' && value.name === 'Effect'),
);

/** Whether the call is part of an effect whose users appear to apply a timeout. */
export function isInTimedEffect(program: Program, { unit, call }: CallRef): boolean {
  return usesEffect(unit) && isTimedByUsers(program, { unit, span: call.span }, limits.deadlines.racingCallers);
}

function isTimedByUsers(program: Program, { unit, span }: Place, depth: number): boolean {
  const around = holdersIn(unit).filter((holder) => contains(holder.span, span));
  const innermost = around.findLastIndex(({ value }) => unit.value(value)?.kind === 'function');
  return around.slice(Math.max(innermost, 0)).some((holder) => isTimed(program, unit, holder, depth));
}

/** Every certain use needs a timeout. A member of an unknown object may be another of that name, so one such use with a timeout is enough. */
const isTimed = defineQuery(
  (program: Program, home: FileUnit, holder: Holder, depth: number): boolean => {
    const hasTimeout = (use: Mention): boolean => isUnderTimeout(program, use) || (depth > 1 && isTimedByUsers(program, use, depth - 1));
    const named = unitsOf(program, filesNaming(program, holder.name))
      .filter((unit) => usesEffect(unit))
      .flatMap((unit) => mentionsIn(unit).get(holder.name) ?? []);
    const local = (mentionsIn(home).get(holder.value) ?? []).filter(({ span }) => !contains(holder.span, span));
    const byMeaning = Map.groupBy(named, (use) => meaningOf(program, use, home, holder));
    const certain = [...local, ...(byMeaning.get('same') ?? [])];
    const possible = byMeaning.get('unknown') ?? [];
    return certain.every(hasTimeout) && (certain.length > 0 || possible.some(hasTimeout));
  },
  { initial: false, key: (_program, _home, holder) => holder, variant: (_program, _home, _holder, depth) => depth },
);

function meaningOf(program: Program, { unit, value: id, call }: Mention, home: FileUnit, holder: Holder): 'same' | 'other' | 'unknown' {
  if (call !== undefined && callees(program, { unit, call }).some(({ is }) => is === 'operation')) return 'other';
  const value = program.evaluate({ unit, id });
  if (value.is === 'function') return value.unit === home && home.function(value.function)?.value === holder.value ? 'same' : 'other';
  if (value.is === 'library' && value.creation?.unit === home && contains(holder.span, value.creation.call.span)) return 'same';
  return value.is === 'constant' || value.is === 'object' ? 'other' : 'unknown';
}

/** Outermost first. */
const holdersIn = defineLocalQuery((unit: FileUnit): readonly Holder[] => {
  const { functions, bindings, values } = unit.facts;
  const variables = bindings.flatMap(({ name, writes }) => writes.map(({ value }) => ({ name, value })));
  const properties = values
    .flatMap((value) => (value.kind === 'object' ? value.members : []))
    .flatMap((member) => (member.kind === 'property' && typeof member.key === 'string' ? { name: member.key, value: member.value } : []));
  const results = [...variables, ...properties].flatMap((held) => {
    const call = unit.callOf(held.value);
    return call === undefined ? [] : { ...held, span: call.span };
  });
  const named = functions.flatMap(({ name, value, span }) => (name === undefined ? [] : { name, value, span }));
  return [...named, ...results].sort((a, b) => a.span[0] - b.span[0] || b.span[1] - a.span[1]);
});

/** By name and by value, since a constant of the same file has no name where it is used. */
const mentionsIn = defineLocalQuery((unit: FileUnit): ReadonlyMap<string | ValueId, readonly Mention[]> => {
  const inCalls = unit.facts.calls.flatMap((call) => [
    { unit, span: call.span, value: call.callee, call },
    ...[unit.receiverId(call) ?? [], ...argumentIds(call)].flat().map((value) => ({ unit, span: call.span, value })),
  ]);
  const waits = unit.facts.functions
    .flatMap(({ id }) => nodesIn(functionBody(unit, id)))
    .flatMap((node) =>
      (node.kind === 'await' || node.kind === 'return') && node.value !== undefined ? { unit, span: node.span, value: node.value } : [],
    );
  const mentions = new Map<string | ValueId, Mention[]>();
  for (const mention of [...inCalls, ...waits]) append(mentions, unit.identifier(mention.value) ?? mention.value, mention);
  return mentions;
});

/** Whether the mention is what a timeout is applied to, or is written inside that. */
function isUnderTimeout(program: Program, { unit, span, value }: Mention): boolean {
  return timeoutsIn(program, unit).some(({ call, operand }) => {
    const written = unit.value(operand)?.span;
    return contains(call.span, span) && (operand === value || (written !== undefined && contains(written, span)));
  });
}

const timeoutsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly { readonly call: CallEvent; readonly operand: ValueId }[] =>
    unit.facts.calls.flatMap((call) => boundedOperands(program, unit, call).map(({ operand }) => ({ call, operand }))),
  { initial: [] },
);
