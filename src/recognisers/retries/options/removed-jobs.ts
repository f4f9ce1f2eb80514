/** Whether options delete a job as soon as its last attempt has failed: `removeOnFail: true`. */
import { absent, libraryCalleeOf, optionsArgument, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { equalsConstant, optionValues, type RetryConfig } from './config.ts';

/** The name of the option, if it is set and not known to keep some failed jobs. */
export function removingOption(config: RetryConfig): string | undefined {
  const { program, facts, inherited } = config;
  const values = optionValues(config, facts.removesFailed);
  if (values.length === 0) return inherited && removingOption({ program, facts: inherited.facts, options: inherited.options ?? absent });
  return values.every((value) => keepsSome(program, value)) ? undefined : facts.removesFailed?.split('.').at(-1);
}

/** A worker takes the same option as a job. */
export function removingOptionOfWorker(program: Program, registration: CallRef): string | undefined {
  const callee = libraryCalleeOf(program, registration);
  const facts = callee?.library.retries?.job;
  const positions = callee?.operation.options;
  return facts && positions && removingOption({ program, facts, options: optionsArgument(program, registration, positions) });
}

function keepsSome(program: Program, value: Abstract): boolean {
  if (value.is === 'constant') return value.value !== true && value.value !== 0;
  return value.is === 'object' && !equalsConstant(program.property(value, 'count'), 0);
}
