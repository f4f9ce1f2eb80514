/** Queue consumers of Cloudflare Workers. */
import { workerQueue } from '../../catalog/index.ts';
import { ancestors, directoryOf } from '../../link/bind/index.ts';
import { factsOf } from '../../link/callgraph/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import { instanceOf, type FunctionValue, type Program } from '../../link/values/index.ts';
import type { QueueHandler } from './lambda-handlers.ts';

/** `export default { async queue(batch) {} }`, or that method of a class. The parameter's type or its `messages` confirms it. */
export function workerQueueHandlers(program: Program, unit: FileUnit): readonly QueueHandler[] {
  const exported = unit.facts.exports.find((one) => one.kind === 'value' && one.name === 'default');
  if (exported?.kind !== 'value') return [];
  // `export default withTracing(options, { queue })`.
  const candidates = unit.callOf(exported.value)?.arguments.map(({ value }) => value) ?? [exported.value];
  return candidates.flatMap((id) => {
    const value = unit.value(id);
    if (value?.kind !== 'object' && value?.kind !== 'class') return [];
    const worker = value.kind === 'class' ? instanceOf(program, unit, value.class) : program.evaluate({ unit, id });
    const fn = program.property(worker, workerQueue.method);
    if (fn.is !== 'function' || !takesBatch(fn)) return [];
    return [{ name: workerQueue.method, span: (fn.unit === unit ? factsOf(fn)?.nameSpan : undefined) ?? value.span, fn }];
  });
}

/** What the nearest Wrangler files do with a failed message. `on` unless every consumer in them has `max_retries = 0`. */
export function workerRetries(program: Program, unit: FileUnit): 'on' | 'off' | 'dead-letter' {
  for (const directory of ancestors(directoryOf(unit.path))) {
    const consumers = program.wranglerConsumers?.(directory) ?? [];
    if (consumers.length === 0) continue;
    // A Worker that consumes its own dead-letter queue gets the message a second time.
    const isOff = consumers.every(
      ({ maxRetries, deadLetterQueue }) => maxRetries === 0 && !consumers.some(({ queue }) => queue === deadLetterQueue),
    );
    if (!isOff) return 'on';
    return consumers.some(({ deadLetterQueue }) => deadLetterQueue !== undefined) ? 'dead-letter' : 'off';
  }
  return 'on';
}

function takesBatch(fn: FunctionValue): boolean {
  const batch = factsOf(fn)?.parameters[0];
  return (
    batch?.type?.references.some((id) => fn.unit.identifier(id) === workerQueue.type) === true ||
    fn.unit.facts.values.some(
      (value) => value.kind === 'member' && value.object === batch?.value && value.property === workerQueue.messages,
    )
  );
}
