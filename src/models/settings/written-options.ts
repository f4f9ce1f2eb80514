/** Finds the value of an option and where it is set, through spreads, defaults, project objects and later assignments. */
import { membersAsWritten, type FileUnit, type ObjectMember, type Span, type ValueId } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { creationOptions, lastWriteTo, possibleValuesOf, truthOf, type Abstract, type Program, type Ref } from '../../link/values/index.ts';
import { dependsOnCaller } from './depends-on-caller.ts';
import { isLeftOutByCallers } from './left-out-by-callers.ts';

/** One possible value of an option, with the place that sets it where that is known. */
export interface WrittenOptionValue {
  readonly value: Abstract;
  /** The expression that is assigned, if it is known. */
  readonly ref?: Ref | undefined;
  readonly unit?: FileUnit | undefined;
  readonly span?: Span | undefined;
}

/** The result of looking up an option. It is unset only if `written` is empty and `open` is false. */
export interface OptionLookupResult {
  /** The possible values. There are several if a condition selects among them. */
  readonly written: readonly WrittenOptionValue[];
  /** An unresolved value, such as a spread parameter, may also set the option. */
  readonly open: boolean;
}

/** For the path `request.retries`, `retries` is a key and `request` is a group. */
export interface OptionKeys {
  readonly keys: ReadonlySet<string>;
  readonly groups: ReadonlySet<string>;
}

const nothing: OptionLookupResult = { written: [], open: false };
const unseen: OptionLookupResult = { written: [], open: true };

/** The values of the option at a dotted path such as `retry.limit`, and where they are set. The empty path gives the options object. */
export function lookUpOption(program: Program, options: Abstract, path: string): OptionLookupResult {
  const steps = path === '' ? [] : path.split('.');
  let found: OptionLookupResult = { written: valuesAssumingDefaults(options).map((value) => ({ value })), open: false };
  for (const step of steps) found = into(program, found, step);
  return { written: found.written.filter(({ value }) => value.is !== 'undefined'), open: found.open };
}

/** Whether {@link lookUpOption} can give a span in this file for one of the `keys`, or for an object under one of the `groups`. */
export function mayWriteOption(program: Program, unit: FileUnit, { keys, groups }: OptionKeys): boolean {
  const isKey = (key: string): boolean => keys.has(key) || groups.has(key);
  const { objects, memberWrites } = unit.index;
  const mayBeKey = (id: ValueId): boolean => {
    const key = program.evaluate({ unit, id });
    return (key.is === 'constant' && isKey(String(key.value))) || dependsOnCaller(unit, id);
  };
  const matches = (member: ObjectMember): boolean =>
    member.kind === 'property'
      ? keys.has(member.key) || (groups.has(member.key) && unit.value(member.value)?.kind !== 'constant')
      : member.kind === 'computed' && mayBeKey(member.key);
  return (
    objects.some(({ members }) => members.some(matches)) ||
    [...memberWrites.values()].some((writes) => writes.some(({ property }) => typeof property === 'string' && isKey(property)))
  );
}

function into(program: Program, { written, open }: OptionLookupResult, step: string): OptionLookupResult {
  const search: Search = { name: step, objects: new Map() };
  const parts = written.flatMap((one) => evaluateAssumingDefaults(program, one).map((value) => memberOf(program, value, search, 0)));
  return { written: parts.flatMap((part) => part.written), open: open || parts.some((part) => part.open) };
}

/** The possible values. An unresolved value with a default counts as that default. */
export function valuesAssumingDefaults(value: Abstract): readonly Abstract[] {
  const options = possibleValuesOf(value);
  if (value.is !== 'choice' || !value.fallback) return options;
  const known = options.filter((option) => !isUnresolvedValue(option));
  return known.length > 0 ? known : options;
}

/** Like {@link valuesAssumingDefaults}, but reads the expression, so it also finds a default in an arm of `a ? (b ?? 3) : 5`. */
export function evaluateAssumingDefaults(program: Program, { ref, value }: WrittenOptionValue): readonly Abstract[] {
  return ref === undefined ? valuesAssumingDefaults(value) : settledAt(program, ref, 0);
}

function settledAt(program: Program, ref: Ref, depth: number): readonly Abstract[] {
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'awaited') return settledAt(program, { ...ref, id: value.value }, depth + 1);
  if (value?.kind !== 'choice' || value.operator === '&&' || depth > limits.retries.alternatives)
    return valuesAssumingDefaults(program.evaluate(ref));
  const [first, second] = value.options.map((id) => settledAt(program, { ...ref, id }, depth + 1)) as [
    readonly Abstract[],
    readonly Abstract[],
  ];
  if (value.operator === '?:') return isDecided(program, ref) ? valuesAssumingDefaults(program.evaluate(ref)) : [...first, ...second];
  return first.every((one) => isUnresolvedValue(one) || one.is === 'undefined') ? second : valuesAssumingDefaults(program.evaluate(ref));
}

function isDecided(program: Program, ref: Ref): boolean {
  const value = ref.unit.value(ref.id);
  const test = value?.kind === 'choice' && value.test !== undefined ? program.evaluate({ ...ref, id: value.test }) : undefined;
  return test !== undefined && truthOf(test) !== undefined;
}

/** Whether the content of the value is unknown, even if its origin or type is known, as for a parameter or an environment variable. */
export function isUnresolvedValue(value: Abstract): boolean {
  return ['unknown', 'parameter', 'environment', 'interface', 'typed', 'external', 'element', 'caught', 'global'].includes(value.is);
}

/** `process.env.BACKOFF_TYPE || 'fixed'`: the deployment decides the value. */
export function mayComeFromEnvironment({ value }: WrittenOptionValue): boolean {
  return possibleValuesOf(value).some((one) => one.is === 'environment');
}

/** The search for one key. It remembers each object's result, since `this.options = { ...this.options, page }` leads back to itself. */
interface Search {
  readonly name: string;
  readonly objects: Map<Ref, { readonly depth: number; readonly result: OptionLookupResult }>;
}

function memberOf(program: Program, value: Abstract, search: Search, depth: number): OptionLookupResult {
  const { name } = search;
  if (depth > limits.retries.optionSources) return unseen;
  if (value.is === 'single' && value.path.split('.')[0] !== name) return nothing;
  switch (value.is) {
    case 'object':
      return rememberedMember(program, value.ref, search, depth);
    case 'merged':
      return firstSuccessfulLookup(
        [...value.parts]
          .reverse()
          .map((part) => () => joint(valuesAssumingDefaults(part).map((one) => memberOf(program, one, search, depth + 1)))),
      );
    case 'choice':
      return joint(valuesAssumingDefaults(value).map((one) => memberOf(program, one, search, depth + 1)));
    case 'single':
    case 'instance':
    case 'class':
    case 'namespace':
      return { written: valuesAssumingDefaults(program.property(value, name)).map((one) => ({ value: one })), open: false };
    case 'library':
      return value.creation === undefined
        ? nothing
        : joint(valuesAssumingDefaults(creationOptions(program, value.creation)).map((one) => memberOf(program, one, search, depth + 1)));
    case 'parameter':
      return isLeftOutByCallers(program, value, (given) => mayHold(program, given, search, depth)) ? nothing : unseen;
    default:
      return isUnresolvedValue(value) ? unseen : nothing;
  }
}

function mayHold(program: Program, given: Abstract, search: Search, depth: number): boolean {
  const { written: found, open } = joint(
    valuesAssumingDefaults(given).map((one) => memberOf(program, one, search, depth + limits.retries.optionCallerCost)),
  );
  return open || found.length > 0;
}

function joint(parts: readonly OptionLookupResult[]): OptionLookupResult {
  return { written: [...new Set(parts.flatMap(({ written }) => written))], open: parts.some(({ open }) => open) };
}

/** The first lookup that finds the option. The result is open if that lookup or an earlier one is. */
function firstSuccessfulLookup(parts: readonly (() => OptionLookupResult)[]): OptionLookupResult {
  let open = false;
  for (const part of parts) {
    const found = part();
    open ||= found.open;
    if (found.written.length > 0) return { written: found.written, open };
  }
  return { written: [], open };
}

function rememberedMember(program: Program, ref: Ref, search: Search, depth: number): OptionLookupResult {
  const known = search.objects.get(ref);
  if (known !== undefined && known.depth <= depth) return known.result;
  search.objects.set(ref, { depth, result: unseen });
  const result = objectMember(program, ref, search, depth);
  search.objects.set(ref, { depth, result });
  return result;
}

function objectMember(program: Program, ref: Ref, search: Search, depth: number): OptionLookupResult {
  const { name } = search;
  const later = lastWriteTo(ref.unit, ref.id, name);
  if (later?.value !== undefined) return { written: [written(program, { ...ref, id: later.value }, later.span)], open: false };
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'rest') {
    return value.except.includes(name)
      ? nothing
      : joint(valuesAssumingDefaults(program.evaluate({ ...ref, id: value.of })).map((one) => memberOf(program, one, search, depth + 1)));
  }
  if (value?.kind !== 'object') return unseen;
  return firstSuccessfulLookup([...membersAsWritten(value)].reverse().map((member) => () => heldBy(program, ref, member, search, depth)));
}

function heldBy(program: Program, ref: Ref, member: ObjectMember, search: Search, depth: number): OptionLookupResult {
  const { name } = search;
  switch (member.kind) {
    case 'property':
      return member.key === name ? { written: [written(program, { ...ref, id: member.value }, member.span)], open: false } : nothing;
    case 'accessor':
      return member.key === name ? unseen : nothing;
    case 'computed': {
      const key = program.evaluate({ ...ref, id: member.key });
      return key.is === 'constant' && String(key.value) === name
        ? { written: [written(program, { ...ref, id: member.value }, member.span)], open: false }
        : nothing;
    }
    case 'spread':
      return joint(
        valuesAssumingDefaults(program.evaluate({ ...ref, id: member.value })).map((one) => memberOf(program, one, search, depth + 1)),
      );
  }
}

function written(program: Program, ref: Ref, span: Span): WrittenOptionValue {
  return { value: program.evaluate(ref), ref, unit: ref.unit, span };
}
