/** Which requests name a retrying client in their options, as `request(url, { dispatcher })` names undici's `RetryAgent`? */
import { operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import { append, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { RepeatedEffect } from '../../../link/program-facts.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { effectOf, optionAt, optionsArgument, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { effectsOfClient } from '../effects/client-uses.ts';
import type { Effects } from '../effects/effects.ts';
import { listedMethods, writeMethodOf } from './http-methods.ts';
import type { OptionSite } from './site.ts';

interface DispatchedRequest {
  readonly ref: CallRef;
  readonly callee: OperationCallee;
  /** It may get another dispatcher instead. */
  readonly isChoice: boolean;
  /** False if a second attempt may fail before it is sent, because its body is used up. */
  readonly canBeResent: boolean;
}

/** The effects of the requests on a client, and of those that name it. */
export function effectsWithDispatched(program: Program, { ref, facts, options }: OptionSite): Effects {
  if (facts.passedAs === undefined) return effectsOfClient(program, ref);
  const requests = requestsByDispatcher(program, ref.unit).get(ref.call) ?? [];
  const resent = requests.filter(({ canBeResent }) => canBeResent).map((request) => request.ref);
  const effects = effectsOfClient(program, ref, resent);
  const listed = listedMethods(program, facts, options);
  const isDecided = resent.length === requests.length && listed !== 'unresolved';
  const runs = effects.runs.flatMap((run): readonly RepeatedEffect[] => {
    const request = run.effect === 'write' ? requests.find((one) => isSentBy(run, one.ref)) : undefined;
    if (request === undefined) return [run];
    const isUnlisted = Array.isArray(listed) && !listed.includes(writeMethodOf(program, request.ref, request.callee));
    if (isUnlisted && effectOf(program, request.ref, request.callee) === 'write') return [];
    return [(isUnlisted || request.isChoice) && run.key !== 'stable' ? { ...run, key: 'unknown' } : run];
  });
  return { ...effects, runs, runsKnown: effects.runsKnown && isDecided };
}

function isSentBy({ location }: RepeatedEffect, { unit, call }: CallRef): boolean {
  return location.path === unit.path && location.start.offset === call.span[0];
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
        const clients = possibleValuesOf(optionAt(program, options, passedAs.option));
        const request = { ref, callee, canBeResent, isChoice: clients.length > 1 };
        for (const client of clients) {
          if (client.is === 'library' && client.creation !== undefined) append(index, client.creation.call, request);
        }
      }
    }
    return index;
  },
  { key: programOrFile },
);
