/** The remote calls on a Worker's bindings, found by following each binding forward from where it is read. */
import { workerBindings, type WorkerBindingFacts } from '../../catalog/index.ts';
import { callersOf, factsOf, functionEntered } from '../../link/callgraph/index.ts';
import { search } from '../../link/dataflow/index.ts';
import { LOCAL_STUB_METHOD } from '../../link/heuristics/index.ts';
import { fieldParameter, locate, usesOf, type CallEvent, type FileUnit, type Span, type Use, type ValueId } from '../../link/ir/index.ts';
import { effectOfStatement } from '../../link/sql/index.ts';
import { callees, calleeText, sqlOf, type CallRef, type Program } from '../../link/values/index.ts';
import { UNRESOLVED } from './address.ts';
import type { BindingRead } from './binding-reads.ts';
import type { PeerCall } from './facts.ts';
import type { AnchoredCall } from './peer-calls.ts';

/** A value that is the binding, or a statement or stub made from it. */
interface Holder {
  readonly unit: FileUnit;
  readonly id: ValueId;
  /** It is an object that has the binding under this key. */
  readonly key?: string | undefined;
  /** The calls that made the statement or stub. */
  readonly builders: readonly CallRef[];
  /** The calls through which it entered the current function, the innermost last. */
  readonly stack: readonly CallRef[];
}

/** For the reads of one binding: a client for the first read in each file, and the calls. */
export function bindingCallsFrom(program: Program, reads: readonly BindingRead[]): readonly AnchoredCall[] {
  const [first] = reads;
  if (first === undefined) return [];
  const { name, kind } = first.binding;
  const facts = workerBindings[kind];
  const firstReads = [...new Map(reads.toReversed().map((read) => [read.unit, read])).values()];
  const binding = { name, kind, typed: reads.some((read) => read.binding.typed), readIn: firstReads.map(({ unit }) => unit.path) };
  const at = (unit: FileUnit, span: Span): PeerCall => bindingClient(binding, locate(unit, span));
  const { visited } = search<Holder>(
    reads.map(({ unit, id }) => ({ unit, id, builders: [], stack: [] })),
    {
      key: ({ unit, id, key = '' }) => `${unit.path}\n${id}\n${key}`,
      next: (holder) => [
        ...(usesOf(program, holder.unit).get(holder.id) ?? []).flatMap((use) => afterUse(program, holder, use)),
        ...throughFields(holder),
        ...methodCallsOn(program, holder)
          .filter(({ method }) => isBuilder(facts, holder, method))
          .map((ref) => ({ ...holder, id: ref.call.result, builders: [...holder.builders, ref] })),
      ],
    },
  );
  const calls = visited.flatMap((holder) =>
    methodCallsOn(program, holder).flatMap(({ unit, call, method }): AnchoredCall[] => {
      const listed = effectOfMethod(facts, holder, method);
      if (listed === undefined) return [];
      const [sql] = kind === 'd1' ? [...holder.builders, { unit, call }].flatMap((ref) => sqlOf(program, ref) ?? []) : [];
      const effect = sql === undefined ? listed : effectOfStatement(sql);
      return [{ anchor: call, call: { ...at(unit, call.span), role: 'call', callee: calleeText(unit, call), effect } }];
    }),
  );
  return [...firstReads.map(({ unit, id }) => ({ call: at(unit, unit.value(id)?.span ?? [0, 0]) })), ...calls];
}

/** A binding as the client of its resource. */
export function bindingClient(binding: NonNullable<PeerCall['binding']>, location: PeerCall['location']): PeerCall {
  const { title, category } = workerBindings[binding.kind];
  return {
    role: 'client',
    binding,
    location,
    origin: location,
    callee: `env.${binding.name}`,
    category,
    library: { id: `workers-${binding.kind}`, title },
    kind: binding.kind === 'queue' ? 'async' : 'sync',
    effect: 'unknown',
    address: UNRESOLVED,
    tlsOption: 'unknown',
    client: undefined,
    payment: undefined,
  };
}

/** `namespace.get(id)` makes a stub, and `stub.get(key)` is a remote call. */
function isBuilder({ builders, rpc }: WorkerBindingFacts, holder: Holder, method: string): boolean {
  return builders?.includes(method) === true && (rpc !== true || holder.builders.length === 0);
}

/** Undefined for a local method. */
function effectOfMethod({ methods, builders, rpc }: WorkerBindingFacts, holder: Holder, method: string): PeerCall['effect'] | undefined {
  if (rpc !== true) return (['read', 'idempotent', 'write', 'unknown'] as const).find((effect) => methods?.[effect]?.includes(method));
  return (builders === undefined || holder.builders.length > 0) && !LOCAL_STUB_METHOD.test(method) ? 'unknown' : undefined;
}

function methodCallsOn(program: Program, { unit, id, key }: Holder): { unit: FileUnit; call: CallEvent; method: string }[] {
  const uses = usesOf(program, unit);
  const members = key === undefined ? (uses.get(id) ?? []).filter((use) => use.as === 'object') : [];
  return members.flatMap(({ by, property }) =>
    (uses.get(by) ?? []).flatMap((use) => (use.as === 'callee' ? [{ unit, call: use.call, method: String(property) }] : [])),
  );
}

function afterUse(program: Program, holder: Holder, use: Use): readonly Holder[] {
  const { unit, key, stack } = holder;
  if (use.as === 'same') return [{ ...holder, id: use.by }];
  if (use.as === 'property' && key === undefined) return [{ ...holder, id: use.by, key: use.key }];
  if (use.as === 'object' && use.property === key) return [{ ...holder, id: use.by, key: undefined }];
  if (use.as === 'return') {
    const callers = callersOf(program, { is: 'function', unit, function: use.function });
    const entered = callers.filter(({ call }) => call === stack.at(-1)?.call);
    const targets = entered.length > 0 ? entered : callers;
    return targets.map((ref) => ({ ...holder, unit: ref.unit, id: ref.call.result, stack: stack.slice(0, -1) }));
  }
  if (use.as !== 'argument') return [];
  const ref = { unit, call: use.call };
  return callees(program, ref).flatMap((callee) => {
    const fn = functionEntered(callee);
    const id = fn && factsOf(fn)?.parameters[use.index]?.value;
    return fn === undefined || id === undefined ? [] : [{ ...holder, unit: fn.unit, id, stack: [...stack, ref] }];
  });
}

/** `this.db = env.DB` and `constructor(private db)` lead to every `this.db` of the class. */
function throughFields(holder: Holder): readonly Holder[] {
  const { classes } = holder.unit.facts;
  return classes.flatMap((owner) =>
    owner.fields
      .filter(
        (field) =>
          field.initialiser === holder.id ||
          field.writes.some(({ value }) => value === holder.id) ||
          fieldParameter(holder.unit, owner, field)?.value === holder.id,
      )
      .flatMap(({ name }) =>
        holder.unit.facts.values.flatMap((value, id) => {
          const object = value.kind === 'member' && value.property === name ? holder.unit.value(value.object) : undefined;
          return object?.kind === 'this' && object.class === owner.id ? [{ ...holder, id, stack: [] }] : [];
        }),
      ),
  );
}
