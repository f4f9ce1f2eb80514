/** Recognises a dispatcher that a call gets on some paths only. On the others, its options bound nothing. */
import { fetchDispatcher, type DeadlineFacts, type DeadlineOption } from '../../../catalog/index.ts';
import { optionAt, possibleValuesOf, type Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import type { Outcome } from '../model/outcome.ts';
import { maySetDispatcher } from './defaults.ts';
import { optionsOutcome, type PassedOptions } from './options.ts';

/**
 * Like `optionsOutcome`, but judges `dispatcher: proxy ? new ProxyAgent(proxy) : undefined` by the path without one, if the agent's
 * options are unresolved. That path has the global dispatcher, so this is done only if nothing sets one.
 */
export function outcomeWithOptionalDispatcher(program: Program, facts: DeadlineFacts, passed: PassedOptions): Outcome {
  const outcome = optionsOutcome(program, facts, passed);
  if (outcome.kind !== 'unknown' || !facts.options.some(isOfDispatcher) || !hasOptionalAgent(program, passed)) return outcome;
  // A timeout that is written in the agent may be optional by design: `ms ? new Agent({ headersTimeout: ms }) : undefined`.
  const namesTimeout = facts.options
    .filter(isOfDispatcher)
    .some(({ path }) => lookUpOption(program, passed.options, path).written.some(({ span }) => span !== undefined));
  if (namesTimeout || maySetDispatcher(program, passed.call.unit)) return outcome;
  return optionsOutcome(program, { ...facts, options: facts.options.filter((row) => !isOfDispatcher(row)) }, passed);
}

function isOfDispatcher({ path }: DeadlineOption): boolean {
  return path.startsWith(`${fetchDispatcher.option}.`);
}

function hasOptionalAgent(program: Program, { options }: PassedOptions): boolean {
  const dispatchers = possibleValuesOf(optionAt(program, options, fetchDispatcher.option));
  const given = dispatchers.filter(({ is }) => is !== 'undefined');
  return given.length > 0 && given.length < dispatchers.length && given.every((one) => one.is === 'library' && one.creation !== undefined);
}
