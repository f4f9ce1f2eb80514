/** Recognises proxy middleware that may need no timeout option: a hook or agent may limit its request, or it may carry a stream. */
import { search } from '../../../link/dataflow/index.ts';
import { spacedWords, STREAM_WORDS } from '../../../link/heuristics/index.ts';
import { callsWithin, contains } from '../../../link/ir/index.ts';
import {
  argumentsFrom,
  creationOptions,
  knownPrefix,
  optionAt,
  possibleValuesOf,
  projectCallees,
  textOf,
} from '../../../link/values/index.ts';
import type { FunctionValue, Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/summaries/index.ts';
import type { Client } from '../model/client.ts';

const HOOKS: readonly string[] = ['on.proxyReq', 'onProxyReq', 'proxyReqOptDecorator'];
const TIMERS: readonly string[] = ['setTimeout', 'timeout'];

export function mayLimitProxiedRequest(program: Program, { creation, operation }: Client): boolean {
  if (!('forwardsTo' in operation)) return false;
  const options = creationOptions(program, creation);
  const hooks = HOOKS.flatMap((path) => possibleValuesOf(optionAt(program, options, path))).filter((hook) => hook.is === 'function');
  const hasPlugins = lookUpOption(program, options, 'plugins').written.length > 0;
  const agents = lookUpOption(program, options, 'agent').written.flatMap(({ value }) => possibleValuesOf(value));
  const hasOtherAgent = agents.some((one) =>
    one.is === 'library' ? one.library.id !== 'node-http' : one.is !== 'constant' && one.is !== 'undefined',
  );
  return startsTimer(program, hooks) || hasPlugins || hasOtherAgent;
}

function startsTimer(program: Program, hooks: readonly FunctionValue[]): boolean {
  return search(hooks, {
    key: (fn) => fn.unit.function(fn.function) ?? fn.unit,
    matches: ({ unit, function: id }) => callsWithin(unit, id).some((call) => TIMERS.includes(unit.callName(call))),
    next: ({ unit, function: id }) => callsWithin(unit, id).flatMap((call) => projectCallees(program, { unit, call })),
  }).found;
}

/** Its target may be `ws://…`, or its options or mount path have a text such as `text/event-stream`. */
export function mayProxyStream(program: Program, { creation, operation }: Client): boolean {
  if (!('forwardsTo' in operation)) return false;
  const targets = [...argumentsFrom(program, creation, 0), optionAt(program, creationOptions(program, creation), 'target')];
  if (targets.flatMap(possibleValuesOf).some((target) => /^wss?:\/\//.test(knownPrefix(program, target)))) return true;
  const { unit, call } = creation;
  const mount = unit.callsIn(call.function).find((one) => one.arguments.some(({ value }) => value === call.result)) ?? call;
  return unit.facts.values.some((value) => contains(mount.span, value.span) && STREAM_WORDS.test(spacedWords(textOf(value) ?? '')));
}
