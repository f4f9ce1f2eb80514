/** An entry point, with the facts about how its messages are delivered. */
import type { DeliveryFacts } from '../../catalog/schema.ts';
import type { Span } from '../../link/ir/index.ts';
import type { FunctionValue } from '../../link/values/index.ts';

export interface DeliveredEntry {
  /** The span of the corresponding `Entry`, if there is one. */
  readonly span: Span;
  readonly handlers: readonly FunctionValue[];
  readonly delivery: DeliveryFacts;
}
