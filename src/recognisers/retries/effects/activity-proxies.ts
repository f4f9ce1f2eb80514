/** Which activities are called through a Temporal proxy? Its type argument has the functions, and its uses select among them. */
import { unitsInScope } from '../../../link/callgraph/index.ts';
import { append, usesOfValue, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery, defineQuery } from '../../../link/query/index.ts';
import { possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, FunctionValue, OperationCallee, Program } from '../../../link/values/index.ts';

export interface ProxiedActivity {
  readonly fn: FunctionValue;
  /** Its member of the proxy, which an export may have renamed. */
  readonly name: string;
  /** Where the file that makes the proxy first takes the activity from it. Undefined if only other files do. */
  readonly span: Span | undefined;
}

/** Matches Temporal's `proxyActivities<T>(options)`, whose type argument names the handlers. */
export function isActivityProxy({ operation }: OperationCallee): boolean {
  return operation.is === 'client' && operation.runsTyped === true;
}

/** `charge` in `const { charge } = proxyActivities<typeof activities>(…)`, also if the proxy is exported or returned by a helper. */
export const proxiedActivities = defineQuery(
  (program: Program, ref: CallRef): readonly ProxiedActivity[] => {
    const { unit, call } = ref;
    const owners = ownersOf(program, ref);
    const functionsNamed = (name: string): readonly FunctionValue[] => owners.flatMap((owner) => memberFunctions(program, owner, name));
    const isProxy = (from: FileUnit, id: ValueId): boolean =>
      possibleValuesOf(program.evaluate({ unit: from, id })).some((value) => value.is === 'library' && value.creation?.call === call);
    const used = new Map<string, Span | undefined>();
    for (const from of owners.length === 0 ? [] : new Set([unit, ...(leavesFile(ref) ? unitsInScope(program, unit) : [])])) {
      for (const [name, reads] of memberReads(from)) {
        if (used.has(name) || (from !== unit && functionsNamed(name).length === 0)) continue;
        const read = reads.find(({ object }) => isProxy(from, object));
        if (read !== undefined) used.set(name, from === unit ? read.span : undefined);
      }
    }
    return [...used].flatMap(([name, span]) => functionsNamed(name).map((fn) => ({ fn, name, span })));
  },
  { initial: [], key: (_program, { call }) => call },
);

/** `typeof activities`, a class, or `ReturnType<typeof createActivities>`. */
function ownersOf(program: Program, { unit, call }: CallRef): readonly Abstract[] {
  const [type] = call.typeArguments;
  const [id] = type?.references ?? [];
  if (type === undefined || id === undefined) return [];
  const [factory] = type.text.startsWith('ReturnType<') ? (type.arguments[0]?.references ?? []) : [];
  const value = program.evaluate({ unit, id: factory ?? id });
  if (factory !== undefined) return value.is === 'function' ? possibleValuesOf(program.returns(value, undefined)) : [];
  return possibleValuesOf(value);
}

/** The proxy is exported, or is used in another way than by reading its members. */
function leavesFile({ unit, call: { result } }: CallRef): boolean {
  const isExported = unit.facts.exports.some((one) => 'value' in one && one.value === result);
  return isExported || usesOfValue(unit, result).some(({ as }) => as !== 'object');
}

interface MemberRead {
  readonly object: ValueId;
  readonly span: Span;
}

/** By the member's name. */
const memberReads = defineLocalQuery((unit: FileUnit): ReadonlyMap<string, readonly MemberRead[]> => {
  const reads = new Map<string, MemberRead[]>();
  for (const value of unit.facts.values) {
    if (value.kind === 'member' && typeof value.property === 'string') append<string, MemberRead>(reads, value.property, value);
  }
  return reads;
});

/** The functions with this name in a module or object, or among the methods and fields of a class. */
function memberFunctions(program: Program, owner: Abstract, name: string): readonly FunctionValue[] {
  if (owner.is !== 'class') return possibleValuesOf(program.property(owner, name)).filter((value) => value.is === 'function');
  const { unit } = owner;
  const { methods = [], fields = [] } = unit.class(owner.class) ?? {};
  return unit.facts.functions
    .filter((fn) => fn.name === name)
    .filter((fn) => methods.some((method) => method.function === fn.id) || fields.some(({ initialiser }) => initialiser === fn.value))
    .map((fn) => ({ is: 'function', unit, function: fn.id }));
}
