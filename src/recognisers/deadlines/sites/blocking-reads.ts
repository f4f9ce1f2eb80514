/** Finds a blocking read whose finite wait has no limit on the client. The server times the wait, so on a dead connection it never ends. */
import { blockingLimit, blockingReadNote, type RemoteCallOperation } from '../../../catalog/index.ts';
import { contains, locate, type Span } from '../../../link/ir/index.ts';
import type { DeadlineSite } from '../../../link/program-facts.ts';
import {
  absent,
  argument,
  argumentsFrom,
  callees,
  calleeText,
  creationOptions,
  optionAt,
  optionsArgument,
  possibleValuesOf,
  projectCallees,
} from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { callOutcome } from '../clients/call-outcome.ts';
import type { ClientUse } from '../clients/uses.ts';
import { isRacedByCallers } from '../exemptions/raced-by-callers.ts';
import { hasPingWatchdog } from '../exemptions/watchdogs.ts';
import { isRemote, type RemoteCallee } from '../model/callees.ts';
import { clientOf, type Client } from '../model/client.ts';
import { toDeadline } from '../model/deadline.ts';
import { durationOutcome } from '../model/duration.ts';
import type { Outcome } from '../model/outcome.ts';
import { boundAround } from '../timers/bounds.ts';
import { timerCalls } from '../timers/timer-promises.ts';

type Wait = NonNullable<RemoteCallOperation['wait']>;

/** A duration in ms, or undefined if it is unresolved. */
type Duration = number | undefined;

interface Read {
  readonly ref: CallRef;
  readonly waitMs: Duration;
  readonly isCut: boolean;
}

/** Records the read with the longest wait among those that lack a fitting limit. A finding's advice then says what that read needs. */
export function withBlockingRead(program: Program, site: DeadlineSite, uses: readonly ClientUse[]): DeadlineSite {
  const [read] = uses
    .flatMap((use) => (use.blocksConnection ? (readWithoutLimit(program, use) ?? []) : []))
    .sort((a, b) => (b.waitMs ?? Number.MAX_VALUE) - (a.waitMs ?? Number.MAX_VALUE));
  if (read === undefined) return site;
  const { ref, waitMs, isCut } = read;
  const callee = calleeText(ref.unit, ref.call);
  return {
    ...site,
    blockingRead: { callee, location: locate(ref.unit, ref.call.span), needs: blockingLimit(waitMs), isCut },
    remedy: { ...site.remedy, notes: [blockingReadNote(`\`${callee}\``, waitMs), ...(site.remedy.notes ?? [])] },
  };
}

function readWithoutLimit(program: Program, use: ClientUse): Read | undefined {
  const { ref } = use;
  const callee = callees(program, ref).find(isRemote);
  const wait = callee?.operation.wait;
  const client = callee && clientOf(program, callee.on);
  if (callee === undefined || wait === undefined || client === undefined) return undefined;
  const waitMs = longestMs(waitArgument(program, ref, callee, wait), wait.unit);
  if (waitMs === 0) return undefined;
  const limits = limitsOf(program, ref, callee, client);
  if (waitMs !== undefined && limits.some((ms) => ms !== undefined && ms > 0 && ms <= waitMs)) return { ref, waitMs, isCut: true };
  const mayBeLimited =
    limits.length > 0 || use.bounded || use.mayBeBounded || isRacedByCallers(program, ref) || hasPingWatchdog(program, client.creation);
  return mayBeLimited ? undefined : { ref, waitMs, isCut: false };
}

function waitArgument(program: Program, ref: CallRef, { operation }: RemoteCallee, wait: Wait): Abstract | undefined {
  if ('option' in wait) return program.property(optionsArgument(program, ref, operation.options ?? 'any'), wait.option);
  if ('after' in wait) {
    const given = argumentsFrom(program, ref, 0);
    return given[given.findIndex((value) => value.is === 'constant' && String(value.value).toUpperCase() === wait.after) + 1];
  }
  const endsInCallback = wait.argument < 0 && argument(program, ref, -1)?.is === 'function';
  return argument(program, ref, endsInCallback ? wait.argument - 1 : wait.argument);
}

/** 0 if the read always waits without a limit, or does not block. */
function longestMs(value: Abstract | undefined, unit: Wait['unit']): Duration {
  const amounts = possibleValuesOf(value ?? absent).map((one) => {
    if (one.is === 'undefined') return 0;
    return one.is === 'constant' ? Number(one.value) : Number.NaN;
  });
  const longest = Math.max(0, ...amounts);
  return Number.isFinite(longest) ? Math.ceil(longest * (unit === 's' ? 1000 : 1)) : undefined;
}

/** The timeouts that may end the read: a race around it, that of the call or its client, and one that replaces a silent connection. */
function limitsOf(program: Program, ref: CallRef, callee: RemoteCallee, { facts, creation }: Client): readonly Duration[] {
  if (facts === undefined) return [undefined];
  const ofSocket = facts.options
    .filter(({ endsBlockingRead }) => endsBlockingRead)
    .map((row) => durationOutcome(optionAt(program, creationOptions(program, creation), row.path), { ...row, coverage: 'attempt' }));
  const ofCall = facts.sparesBlocking ? [] : [callOutcome(program, ref, callee)];
  const outcomes = [raceAround(program, ref) ?? [], ofCall, ofSocket].flat();
  return outcomes.flatMap((outcome) => {
    const deadline = toDeadline(outcome, facts);
    if (deadline.kind === 'unknown') return [undefined];
    return (deadline.kind === 'set' || deadline.kind === 'default') && deadline.coverage !== 'connect' ? [deadline.ms] : [];
  });
}

/** The bound around the call, with the duration that a helper gives its one timer: `race([read, late(5000)])`, `within(read, 5000)`. */
function raceAround(program: Program, { unit, call }: CallRef): Outcome | undefined {
  const bound = boundAround(program, unit, call);
  if (bound?.kind !== 'set' || bound.ms !== undefined || bound.at === undefined) return bound;
  const race: Span = [bound.at.start.offset, bound.at.end.offset];
  const [timer, ...others] = unit.facts.calls
    .filter(({ span }) => contains(race, span))
    .flatMap((inner) => timersOfHelper(program, { unit, call: inner }));
  return timer === undefined || others.length > 0 ? bound : { ...bound, ms: longestMs(argument(program, timer, 1), 'ms') };
}

function timersOfHelper(program: Program, ref: CallRef): readonly CallRef[] {
  return projectCallees(program, ref).flatMap((fn) =>
    timerCalls(program, fn.unit, fn.function).map((call) => ({ unit: fn.unit, call, frame: program.frame(fn, ref) })),
  );
}
