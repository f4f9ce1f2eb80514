/** Jobs that are added through a class which stands for one queue. */
import { callersOf, operationsIn, type CallEdge } from '../../link/callgraph/index.ts';
import { search } from '../../link/dataflow/index.ts';
import type { Contract } from '../../link/index.ts';
import { classAround, type ClassFacts, type FileUnit } from '../../link/ir/index.ts';
import { argumentRef, callees, lineage, type CallRef, type Program } from '../../link/values/index.ts';
import { contractOf, namesAt, readingsOf, wrapperOf, type ContractTerms } from './contract-names.ts';

interface OwnedQueue {
  readonly terms: ContractTerms;
  /** The class that supplies the name. */
  readonly owner: ClassFacts;
  /** The classes that pass it down to the library, the owner included. */
  readonly layers: readonly ClassFacts[];
}

/**
 * `mail.add(job)` with `class MailQueue extends BaseQueue { constructor() { super('mail'); this.open(); } }`.
 * One method creates the queue and another adds to it, so no single call chain holds both the name and the job.
 */
export function queueClassContractsIn(program: Program, unit: FileUnit): readonly Contract[] {
  return operationsIn(program, unit, 'remote-call')
    .filter(({ callee }) => callee.library.category === 'queue' && callee.operation.delivers !== undefined)
    .flatMap(({ call, callee }) => sendersOf(program, { unit, call }, queuesCreatedBeside(program, { unit, call }, callee.library.id)));
}

function classOf({ unit, call }: CallRef): ClassFacts | undefined {
  return unit.class(classAround(unit, call.function));
}

/** The queues that the class around a publish creates for its callers. */
function queuesCreatedBeside(program: Program, publish: CallRef, library: string): readonly OwnedQueue[] {
  const { unit } = publish;
  const home = classOf(publish);
  if (home === undefined) return [];
  const createsClient = (ref: CallRef): boolean =>
    callees(program, ref).some((one) => one.is === 'operation' && one.operation.is === 'client' && one.library.id === library);
  return unit.facts.calls
    .map((call) => ({ unit, call }))
    .filter((ref) => ref.call.construct && classOf(ref) === home && createsClient(ref))
    .flatMap((ref) => readingsOf(program, ref, (seen) => termsOf(program, seen)))
    .flatMap(({ terms, callers }) => {
      const outermost = callers.at(-1);
      const owner = outermost && classOf(outermost);
      return owner === undefined ? [] : [{ terms, owner, layers: [home, ...callers.flatMap((caller) => classOf(caller) ?? [])] }];
    });
}

function termsOf(program: Program, creation: CallRef): readonly ContractTerms[] {
  const names = namesAt(program, argumentRef(creation, 0));
  return [{ kind: 'queue', side: 'sends', name: names.length === 1 ? names[0] : undefined }];
}

/** Follows the callers of a publish up through the layers, to the calls on an owner. */
function sendersOf(program: Program, publish: CallRef, queues: readonly OwnedQueue[]): readonly Contract[] {
  if (queues.length === 0) return [];
  const layers = new Set<ClassFacts | undefined>(queues.flatMap((queue) => queue.layers));
  const edgesInto = (ref: CallRef): readonly CallEdge[] => callersOf(program, wrapperOf(ref));
  const { visited } = search(edgesInto(publish), {
    next: (edge) => (layers.has(classOf(edge)) && queueOf(program, edge, queues) === undefined ? edgesInto(edge) : []),
  });
  return visited.flatMap((edge) => {
    const terms = queueOf(program, edge, queues);
    return terms?.name === undefined ? [] : [contractOf(publish, { terms, callers: [edge] })];
  });
}

/** The queue of the receiver, unless it has several. */
function queueOf(program: Program, { target: { receiver } }: CallEdge, queues: readonly OwnedQueue[]): ContractTerms | undefined {
  const classes = receiver?.is === 'instance' ? [...lineage(program, receiver)].map(([, facts]) => facts) : [];
  const [first, ...others] = queues.filter(({ owner }) => classes.includes(owner)).map(({ terms }) => terms);
  return others.every(({ name }) => name === first?.name) ? first : undefined;
}
