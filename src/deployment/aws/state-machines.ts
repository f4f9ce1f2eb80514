// The Lambda functions that the task states of a Step Functions state machine invoke.
import type { Trigger } from '../deployment.ts';
import type { Tree } from '../tree.ts';
import { count } from '../units.ts';

export interface StateTask {
  /** The id of the function's resource. */
  readonly target: string;
  readonly trigger: Trigger;
}

/** `MaxAttempts` counts retries: https://docs.aws.amazon.com/step-functions/latest/dg/concepts-error-handling.html */
const RETRIES_BY_DEFAULT = 3;

/** Includes the states of parallel branches and of maps. `substitutions` fill the `${Name}` placeholders. */
export function tasksOf(definition: Tree, substitutions?: Tree): StateTask[] {
  return definition.get('States').entries.flatMap(([name, state]) => {
    const nested = [...state.get('Branches').items, state.get('ItemProcessor'), state.get('Iterator')];
    const written = state.get('Parameters', 'FunctionName').or(state.get('Arguments', 'FunctionName')).or(state.get('Resource'));
    const placeholder = /^\$\{(\w+)\}/.exec(written.partialText)?.[1];
    const target = (placeholder === undefined ? written : substitutions?.get(placeholder))?.content.reference;
    const trigger: Trigger = { kind: 'event', at: state.at, step: { name, attempts: attemptsOf(state.get('Retry')) } };
    return [...(target === undefined ? [] : [{ target, trigger }]), ...nested.flatMap((one) => tasksOf(one, substitutions))];
  });
}

/** Each retrier counts its own errors, so their retries add up. */
function attemptsOf(retriers: Tree): number | undefined {
  const retries = retriers.items.map((retrier) => retrier.get('MaxAttempts').factOr(count, RETRIES_BY_DEFAULT).value);
  if (retriers.isUnresolved || retries.includes(undefined)) return undefined;
  return retries.reduce<number>((sum, one) => sum + (one ?? 0), 1);
}
