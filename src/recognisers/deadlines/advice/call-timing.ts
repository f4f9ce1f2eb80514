/** Finds what a timeout must allow for besides a reply: the client's attempts, a timer that starts late, and a long poll. */
import type { DeadlineFacts, LongPoll } from '../../../catalog/schema.ts';
import type { CallTiming } from '../../../link/program-facts.ts';
import { absent, argument, asNumber, creationOptions, libraryCalleeOf, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { usesOfClient } from '../clients/uses.ts';
import { clientCreatedAt, clientOf, type Client } from '../model/client.ts';
import { adviceAt } from './advice.ts';

/** `ref` is a client's construction, or a request on that client. */
export function callTimingAt(program: Program, facts: DeadlineFacts, ref: CallRef): CallTiming {
  const limitsWholeCall = facts.forWrites !== undefined && adviceAt(program, facts, ref) === facts.forWrites;
  const ofReads = facts.withoutVerb !== undefined && adviceAt(program, facts, ref) === facts.withoutVerb ? facts.withoutVerb : undefined;
  const { attempts, lateTimer, longPoll } = limitsWholeCall ? { ...facts, attempts: 1, lateTimer: undefined } : { ...facts, ...ofReads };
  const callee = attempts === undefined && longPoll === undefined ? undefined : libraryCalleeOf(program, ref);
  const client = callee && (clientCreatedAt(ref, callee) ?? clientOf(program, callee.on));
  const count = attempts === 'configured' ? client && attemptsOf(program, client) : attempts;
  const waitMs = client && longPoll ? longestWaitMs(program, client, longPoll) : 0;
  return { ...(count !== undefined && { attempts: count }), ...(lateTimer && { lateTimer }), ...(waitMs > 0 && { waitMs }) };
}

/** Undefined if the client's option could not be resolved. */
function attemptsOf(program: Program, { creation, operation, value }: Client): number | undefined {
  const facts = operation.is === 'client' ? value.library.retries?.[operation.retry ?? '']?.attempts : undefined;
  if (facts === undefined) return undefined;
  const options = creationOptions(program, creation);
  const given = facts.paths.map((path) => optionAt(program, options, path)).find(({ is }) => is !== 'undefined');
  const count = given === undefined ? facts.byDefault : asNumber(given);
  return typeof count === 'number' ? Math.max(1, count + (facts.counts === 'retries' ? 1 : 0)) : undefined;
}

/** A poll whose wait is absent or unresolved gets the longest that the server allows, since a setting on the server may supply it. */
function longestWaitMs(program: Program, { creation }: Client, poll: LongPoll): number {
  const waits = usesOfClient(program, creation.unit, creation.call)
    .flatMap(({ ref }) => pollParameters(program, ref, poll))
    .flatMap((parameters) => possibleValuesOf(optionAt(program, parameters, poll.option)))
    .map((seconds) => asNumber(seconds) ?? poll.mostSeconds);
  return Math.max(0, ...waits) * 1000;
}

/** The parameters of `sqs.receiveMessage(parameters)` or `sqs.send(new ReceiveMessageCommand(parameters))`. Empty for another request. */
function pollParameters(program: Program, request: CallRef, { method, command }: LongPoll): readonly Abstract[] {
  const first = argument(program, request, 0) ?? absent;
  if (libraryCalleeOf(program, request)?.name === method) return [first];
  return possibleValuesOf(first).flatMap((sent) =>
    sent.is === 'library' && sent.kind === command ? [(sent.creation && argument(program, sent.creation, 0)) ?? absent] : [],
  );
}
