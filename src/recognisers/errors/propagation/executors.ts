/** Finds the code whose failure rejects a `new Promise((resolve, reject) => …)`. */
import { Mentions } from '../../../link/dataflow/index.ts';
import { argumentId, callsInBlock, callsWithin, functionBody, functionLiteral, functionsWithin, nodesIn } from '../../../link/ir/index.ts';
import type { Block, CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { callees, type CallRef, type Program } from '../../../link/values/index.ts';
import { settlesAwaitedPromise } from '../../../models/calls/index.ts';
import { uncaughtLinks } from './promise-chains.ts';
import { containsLog } from './reporting.ts';

interface RejectionSources {
  /** `client.get(key, (error, row) => (error ? reject(error) : resolve(row)))`, `fetch(url).then(resolve, reject)` */
  readonly calls: readonly CallEvent[];
  /** `try { … } catch (error) { reject(error); }` */
  readonly tryBlocks: readonly Block[];
}

export function rejectionSources(program: Program, { unit, call: construction }: CallRef): RejectionSources {
  const executor = functionLiteral(unit, argumentId(construction, 0));
  const reject = executor?.parameters[1]?.value;
  if (executor === undefined || reject === undefined) return { calls: [], tryBlocks: [] };

  // Only library calls count: a project function may handle the error before it calls back.
  const withCallback = unit
    .callsIn(executor.id)
    .filter((call) => settlesAwaitedPromise(unit, call) && callees(program, { unit, call }).every(({ is }) => is === 'operation'));

  const usesOfReject = new Mentions(unit, [reject]);
  const rejectsWithoutLog = (block: Block = []): boolean =>
    callsInBlock(block).some(({ callee }) => usesOfReject.in(callee)) && !containsLog(program, unit, block);
  const chained = callsWithin(unit, executor.id).flatMap((call) => {
    const onError = rejectionArgument(unit, call);
    const forwards = onError === reject || rejectsWithoutLog(functionLiteral(unit, onError)?.body);
    const promise = unit.receiverId(call);
    return forwards && promise !== undefined ? uncaughtLinks(program, unit, promise) : [];
  });
  const nodes = functionsWithin(unit, executor.id).flatMap((id) => nodesIn(functionBody(unit, id)));
  const tryBlocks = nodes.flatMap((node) => (node.kind === 'try' && rejectsWithoutLog(node.catch?.body) ? [node.block] : []));
  return { calls: [...withCallback, ...chained], tryBlocks };
}

/** `onError` of `.catch(onError)` and `.then(onSuccess, onError)`. */
function rejectionArgument(unit: FileUnit, call: CallEvent): ValueId | undefined {
  const name = unit.callName(call);
  if (name === 'catch') return argumentId(call, 0);
  return name === 'then' ? argumentId(call, 1) : undefined;
}
