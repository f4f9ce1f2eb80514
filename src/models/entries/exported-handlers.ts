/** The functions behind the exports that a framework or platform calls. */
import { factsOf } from '../../link/callgraph/index.ts';
import { membersAsWritten, type FileUnit, type Span, type ValueId } from '../../link/ir/index.ts';
import { possibleValuesOf, type FunctionValue, type Program } from '../../link/values/index.ts';
import { functionsOf } from './handlers.ts';

export interface ExportedHandler {
  readonly name: string;
  /** `fetch` of `export default { fetch }`. */
  readonly member?: string;
  readonly span: Span;
  /** Wrappers first. */
  readonly handlers: readonly FunctionValue[];
}

/** The handlers of the exports that `isMeant` selects. If an export is an object, `members` lists its handler keys; `*` matches any key. */
export function exportedHandlers(
  program: Program,
  unit: FileUnit,
  isMeant: (name: string) => boolean,
  members: readonly string[] = [],
): readonly ExportedHandler[] {
  return unit.facts.exports.flatMap((one): readonly ExportedHandler[] => {
    if (one.kind === 're-export') return isMeant(one.name) ? reExported(program, unit, one.name, one.specifier) : [];
    if (one.kind !== 'value' && one.kind !== 'module') return [];
    const name = one.kind === 'value' ? one.name : 'default';
    if (!isMeant(name)) return [];
    const located = (handlers: readonly FunctionValue[]): readonly ExportedHandler[] => {
      const own = handlers.findLast((handler) => handler.unit === unit);
      const span = (own && factsOf(own)?.nameSpan) ?? unit.value(one.value)?.span ?? [0, 0];
      return handlers.length === 0 ? [] : [{ name, span, handlers }];
    };
    const keys = members.includes('*') ? [...writtenProperties(unit, one.value).keys()] : members;
    const methods = keys.flatMap((member) => located(methodsOf(program, unit, one.value, member)).map((found) => ({ ...found, member })));
    return methods.length > 0 ? methods : located(functionsOf(program, { unit, id: one.value }, 0));
  });
}

/** `export { GET } from './orders'`. */
function reExported(program: Program, unit: FileUnit, name: string, specifier: string): readonly ExportedHandler[] {
  const span = unit.facts.imports.find((one) => one.kind === 're-export' && one.specifier === specifier)?.span;
  const handlers = possibleValuesOf(program.property({ is: 'namespace', path: unit.path }, name)).filter((one) => one.is === 'function');
  return span === undefined || handlers.length === 0 ? [] : [{ name, span, handlers }];
}

/**
 * The functions that implement `member` of a handler object or class: `{ fetch }`, `{ fetch: withAuth(handle) }`, `withTracing(options, {
 * fetch })`, `class extends WorkerEntrypoint { fetch() { … } }`.
 */
export function methodsOf(program: Program, unit: FileUnit, id: ValueId, member: string): readonly FunctionValue[] {
  const { classes } = unit.facts;
  const declared = classes.find((one) => one.value === id);
  if (declared !== undefined) {
    const base = unit.value(declared.extends);
    const isEntry = base?.kind === 'import' && base.name === 'WorkerEntrypoint';
    return declared.methods
      .filter(({ name }) => isEntry && name === member)
      .map((one) => ({ is: 'function', unit, function: one.function }));
  }
  const wrapped = unit.callOf(id)?.arguments.map(({ value }) => value) ?? [];
  return [id, ...wrapped].flatMap((object) => {
    const written = writtenProperties(unit, object).get(member);
    if (written !== undefined) return functionsOf(program, { unit, id: written }, 0);
    return possibleValuesOf(program.property(program.evaluate({ unit, id: object }), member)).filter((one) => one.is === 'function');
  });
}

/** Empty unless the value is an object literal. */
export function writtenProperties(unit: FileUnit, id: ValueId | undefined): ReadonlyMap<string, ValueId> {
  const value = unit.value(id);
  const members = value?.kind === 'object' ? membersAsWritten(value) : [];
  return new Map(members.flatMap((member) => (member.kind === 'property' ? [[member.key, member.value] as const] : [])));
}
