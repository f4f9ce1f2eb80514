/** Which requests name a retrying client in their options, as `request(url, { dispatcher })` names undici's `RetryAgent`? */
import { operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import { append, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { optionAt, optionsArgument, possibleValuesOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { effectsOfClient } from '../effects/client-uses.ts';
import type { Effects } from '../effects/effects.ts';
import { listedMethods } from './http-methods.ts';
import type { OptionSite } from './site.ts';

interface DispatchedRequest {
  readonly ref: CallRef;
  /** False if a second attempt may fail before it is sent, because its body is used up. */
  readonly canBeResent: boolean;
}

/** The effects of the requests on a client, and of those that name it. */
export function effectsWithDispatched(program: Program, { ref, facts, options }: OptionSite): Effects {
  if (facts.passedAs === undefined) return effectsOfClient(program, ref);
  const requests = requestsByDispatcher(program, ref.unit).get(ref.call) ?? [];
  const resent = requests.filter(({ canBeResent }) => canBeResent).map((request) => request.ref);
  const effects = effectsOfClient(program, ref, resent);
  const isDecided = resent.length === requests.length && listedMethods(program, facts, options) !== 'unresolved';
  return { ...effects, runsKnown: effects.runsKnown && isDecided };
}

const requestsByDispatcher = defineQuery(
  (program: Program, from: FileUnit): ReadonlyMap<CallEvent, readonly DispatchedRequest[]> => {
    const index = new Map<CallEvent, DispatchedRequest[]>();
    for (const unit of unitsInScope(program, from)) {
      for (const { call, callee } of operationsIn(program, unit, 'remote-call')) {
        const passedAs = Object.values(callee.library.retries ?? {}).find((facts) => facts.passedAs !== undefined)?.passedAs;
        if (passedAs === undefined) continue;
        const ref = { unit, call };
        const options = optionsArgument(program, ref, callee.operation.options ?? []);
        const canBeResent = !passedAs.streamsBody.includes(callee.name) || optionAt(program, options, 'body').is === 'undefined';
        for (const client of possibleValuesOf(optionAt(program, options, passedAs.option))) {
          if (client.is === 'library' && client.creation !== undefined) append(index, client.creation.call, { ref, canBeResent });
        }
      }
    }
    return index;
  },
  { key: programOrFile },
);
