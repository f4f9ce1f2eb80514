/** Which provider a record comes from, and whose events a function handles. */
import { stateSenders, type StateSender } from '../../../catalog/index.ts';
import { callersByName } from '../../../link/callgraph/index.ts';
import { search } from '../../../link/dataflow/index.ts';
import { CUSTOM_DATA } from '../../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentId,
  contains,
  operands,
  presentIds,
  rootOf,
  type FileUnit,
  type FunctionFacts,
  type ValueId,
} from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { textOf, type Program, type Ref } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { callerArguments } from '../../../models/clock/index.ts';
import { senderVerifiedBy } from '../../../models/entries/index.ts';
import { owningFunctionAt } from '../code/scopes.ts';

export type Provider = Pick<StateSender, 'title'> & Partial<StateSender>;

/** The values at which a backward walk ends, without blanks. */
export function endsOf(start: Ref, next: (ref: Ref) => readonly Ref[]): readonly Ref[] {
  const { visited } = search([start], { next, key: ({ unit, id }) => unit.value(id) });
  return visited.filter((ref) => next(ref).length === 0 && !['constant', 'undefined'].includes(ref.unit.value(ref.id)?.kind ?? ''));
}

/** The provider that supplies the record on every path. */
export const providerOfRecord = defineQuery(
  (program: Program, file: FileUnit, record: ValueId): Provider | undefined => {
    const [first, ...others] = endsOf({ unit: file, id: record }, ({ unit, id }) => {
      const value = unit.value(id);
      if (value === undefined || providerOfType({ unit, id }) !== undefined) return [];
      if (value.kind === 'member' && CUSTOM_DATA.test(String(value.property))) return [];
      const passed = callerArguments(program, unit, id);
      if (passed.length > 0) return passed;
      const call = unit.callOf(id);
      const name = unit.callName(call);
      const encoded =
        name === 'parse' ? argumentId(call, 0) : call && ['json', 'text', 'toString'].includes(name) ? unit.receiverId(call) : undefined;
      return presentIds(encoded, ...operands(unit.facts, value, [...ALIAS, 'member', 'element'])).map((source) => ({ unit, id: source }));
    }).map((source) => providerOfType(source) ?? providerOfSource(program, source));
    return others.every((other) => other?.title === first?.title) ? first : undefined;
  },
  { variant: (_program, _unit, record) => String(record) },
);

/** Matches `(event: Stripe.Event) => …`. */
function providerOfType({ unit, id }: Ref): Provider | undefined {
  const value = unit.value(id);
  const type = value?.kind === 'parameter' ? unit.function(value.function)?.parameters[value.index]?.type?.references[0] : undefined;
  return type === undefined ? undefined : providerOfImport(unit, type);
}

function providerOfImport(unit: FileUnit, id: ValueId): Provider | undefined {
  const root = unit.value(rootOf(unit.facts, id));
  return root?.kind === 'import' ? providerOfPackage(root.specifier) : undefined;
}

export function providerOfPackage(name: string): Provider | undefined {
  return stateSenders.find(({ packages }) => packages.some((start) => name.startsWith(start)));
}

/** What a vendor's SDK returns, or what a webhook's handler gets from anywhere but a remote call. */
function providerOfSource(program: Program, { unit, id }: Ref): Provider | undefined {
  const value = unit.value(id);
  const call = unit.callOf(id);
  const libraries = call === undefined ? [] : reachOfCall(program, { unit, call }).calls.map(({ callee }) => callee.library);
  const [library] = libraries;
  if (library !== undefined) {
    const isVendor = library.category === 'vendor' && libraries.every((other) => other === library);
    return isVendor ? (providerOfPackage(library.packages[0] ?? '') ?? { title: library.title }) : undefined;
  }
  const fn = unit.function(value?.kind === 'parameter' ? value.function : call?.function);
  return (call && providerOfImport(unit, call.callee)) ?? (fn && providerHandledIn(program, fn, unit));
}

/** The function verifies a signature, or names an event. Applications use the same names, so the file must then name the sender too. */
const providerHandledIn = defineQuery((_program: Program, fn: FunctionFacts, unit: FileUnit): Provider | undefined => {
  const [verified] = unit.callsIn(fn.id).flatMap((call) => senderVerifiedBy({ unit, call }) ?? []);
  if (verified !== undefined && verified.isBroker !== true) return stateSenders.find(({ title }) => title === verified.title) ?? verified;
  const names = unit.facts.values.map((value, id) => ({ span: value.span, name: textOf(value) ?? unit.identifier(id) }));
  const own = [fn.name, ...names.filter(({ span }) => contains(fn.span, span)).map(({ name }) => name)];
  const plain = (text: string): string => text.toLowerCase().replaceAll(/[ _-]/g, '');
  const words = plain([unit.path, ...unit.facts.imports.map(({ specifier }) => specifier), ...names.map(({ name }) => name)].join());
  return stateSenders.find(
    ({ title, events }) =>
      words.includes(plain(title)) &&
      Object.values(events)
        .flat()
        .some((name) => own.includes(name)),
  );
});

/** The provider whose events the function, or one of its callers, handles. */
export const providerServedBy = defineQuery((program: Program, start: FunctionFacts, file: FileUnit): Provider | undefined => {
  const { match } = search([{ fn: start, unit: file }], {
    key: ({ fn }) => fn,
    matches: ({ fn, unit }) => providerHandledIn(program, fn, unit) !== undefined,
    next: ({ fn, unit: home }) =>
      callersByName(program, home, fn.id).flatMap(({ unit, call }) => {
        const caller = owningFunctionAt(unit, call.span);
        return caller === undefined ? [] : [{ fn: caller, unit }];
      }),
  });
  return match && providerHandledIn(program, match.fn, match.unit);
});
