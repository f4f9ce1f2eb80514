/** Results of calls that resolve when they fail, and whether their status or error is read. */
import { responses } from '../../catalog/index.ts';
import { factsOf, operationsIn, type OperationCallee } from '../../link/callgraph/index.ts';
import { callbackParameters, derivedFrom, forwardSlice, isTested, search, type Derived } from '../../link/dataflow/index.ts';
import { BODY_STATUS_FIELD, VALIDATES_BODY } from '../../link/heuristics/index.ts';
import { chainOf, isAmong, isAwaited, isOnlyJoined, type FileUnit, type Use, type ValueId } from '../../link/ir/index.ts';
import type { ResponseUse } from '../../link/program-facts.ts';
import { sitesAt } from '../../link/query/index.ts';
import {
  absent,
  alwaysReturns,
  argument,
  calleeOf,
  calleeText,
  creationOptions,
  fieldsOf,
  knownPrefix,
  optionAt,
  optionsArgument,
} from '../../link/values/index.ts';
import type { CallRef, Program, Ref } from '../../link/values/index.ts';
import { creationsOf, undecided, usageAt } from '../../models/libraries/index.ts';
import { readsBundledFile } from '../deadlines/index.ts';
import { isLog } from '../errors/index.ts';
import { isIneffectiveCheck } from './ineffective-checks.ts';

/** Methods that give the same response, or a promise of it. */
const KEEPS_RESPONSE = new Set<string | ValueId>(['then', 'catch', 'finally', 'clone']);
const LOCAL_URL = /^(data|blob|file):/;

/** How a call that resolves tells of a failure. */
interface FailureReport {
  readonly members: readonly string[];
  /** 'option': a client that was told not to throw. 'error': an SDK that resolves with `{ data, error }`. */
  readonly by: 'status' | 'option' | 'error';
}

/** One for each such call. */
export function responsesOf(program: Program, unit: FileUnit): readonly ResponseUse[] {
  return sitesAt(unit, operationsIn(program, unit, 'remote-call'), ({ call, callee }) => {
    const ref = { unit, call };
    const report = failureReportOf(program, ref, callee);
    if (report === undefined || readsBundledFile(ref, callee.operation)) return [];
    if (LOCAL_URL.test(knownPrefix(program, argument(program, ref, 0) ?? absent))) return [];
    const state = report.by === 'error' ? stateOfQuery(program, ref, report) : stateOf(program, ref, report);
    return [{ ...usageAt(ref, state), advice: report.members[0] ?? '' }];
  });
}

function failureReportOf(program: Program, ref: CallRef, callee: OperationCallee<'remote-call'>): FailureReport | undefined {
  const {
    library,
    operation: { failureIn, options },
  } = callee;
  if (library.category !== 'http') {
    return failureIn?.[0] === responses.errorMember ? { members: [...failureIn, 'status'], by: 'error' } : undefined;
  }
  if (failureIn !== undefined) return library.traits?.mayRejectStatus === true ? undefined : { members: failureIn, by: 'status' };
  const fact = responses.resolvingOptions.find(({ packages }) => packages.some((name) => library.packages.includes(name)));
  if (fact === undefined) return undefined;
  // The call's own option overrides that of its client.
  const value =
    [optionsArgument(program, ref, options ?? 'any'), ...creationsOf(program, ref).map((one) => creationOptions(program, one))]
      .map((given) => optionAt(program, given, fact.option))
      .find(({ is }) => is !== 'undefined') ?? absent;
  const resolves = value.is === 'constant' ? value.value === false || value.value === null : alwaysReturns(program, value, true);
  return resolves ? { members: fact.failureIn, by: 'option' } : undefined;
}

/** `from('orders').update(row).eq('id', id)` gives its result at the end of the builder chain. */
function stateOfQuery(program: Program, { unit, call }: CallRef, report: FailureReport): ResponseUse['state'] {
  const chain = chainOf(program, unit, call);
  if (chain.some((link) => responses.rejectingOptions.includes(unit.callName(link)))) return 'checked';
  const last = chain.findLast((link) => !KEEPS_RESPONSE.has(unit.callName(link))) ?? call;
  const state = stateOf(program, { unit, call: last }, report);
  if (state !== 'unchecked') return state;
  return isAwaited(last) ? 'errorIgnored' : undecided('the result is not awaited here');
}

function stateOf(program: Program, ref: CallRef, { members: statusMembers, by }: FailureReport): ResponseUse['state'] {
  const { unit, call } = ref;
  const starts = [call.result, ...callbackParameters(program, unit, call, -1)].map((id): Ref => ({ unit, id }));
  const statusReads = (one: Ref): readonly ValueId[] =>
    aliasesOf(program, one).uses.flatMap((use) => (use.as === 'object' && statusMembers.includes(String(use.property)) ? [use.by] : []));
  const aliases = aliasesOf(program, { unit, id: call.result });
  const bodies = aliases.uses.flatMap((use) => (use.as === 'object' && responses.bodyMembers.has(String(use.property)) ? use.by : []));
  // If no body is used, a test that only logs the failure is enough.
  const mustStopBody = by !== 'error' && bodies.length > 0;
  const isCheck = (file: FileUnit, id: ValueId): boolean =>
    !isOnlyLogged(program, file, id) && !(mustStopBody && isIneffectiveCheck(program, file, id));
  const checked = search(starts, {
    key: (one) => `${String(one.id)} ${one.unit.path}`,
    matches: (one) => statusReads(one).some((id) => isCheck(one.unit, id)),
    next: (one) => aliasesOf(program, one).uses.flatMap((use) => receivingParameter(program, one.unit, use) ?? []),
  });
  if (checked.found) return 'checked';
  if (checked.visited.some((one) => statusReads(one).length > 0))
    return undecided('its status is read, but no test of it stops an error response');

  if (escapes(program, unit, aliases)) return undecided('the response is passed on, and may be checked there');
  const body = derivedFrom(program, unit, bodies);
  const isDrained = body.uses.every(({ as }) => as === 'callee' || as === 'same');
  // Such an SDK does not even throw on a network error, so a discarded result hides every failure.
  if (isDrained && by !== 'error') return undecided('the response is not used, so an error status may go unnoticed');
  if (mayReject(program, ref, by === 'option' ? responses.hookOptions : responses.rejectingOptions)) {
    return undecided('an option or middleware may reject an error status');
  }
  return isValidated(unit, body) ? undecided('the body is tested, but the status is not') : 'unchecked';
}

/** `log.info({ status: response.status })`. */
function isOnlyLogged(program: Program, unit: FileUnit, id: ValueId): boolean {
  const edges = ['same', 'part', 'property'] as const;
  const ends = forwardSlice(program, unit, id, { edges }).uses.filter(({ as }) => !edges.some((edge) => edge === as));
  return ends.length > 0 && ends.every((use) => use.as === 'argument' && isLog(program, unit, use.call));
}

function aliasesOf(program: Program, { unit, id }: Ref): Derived {
  return forwardSlice(program, unit, id, {
    edges: ['same'],
    follow: (use) => {
      if (use.as === 'object') return KEEPS_RESPONSE.has(use.property) ? [use.by] : [];
      if (use.as !== 'callee') return undefined;
      return unit.callName(use.call) === 'then' ? callbackParameters(program, unit, use.call, 0) : [use.call.result];
    },
  });
}

function receivingParameter(program: Program, unit: FileUnit, use: Use): Ref | undefined {
  if (use.as !== 'argument') return undefined;
  const callee = calleeOf(program, { unit, call: use.call });
  if (callee.is !== 'function') return undefined;
  const parameter = factsOf(callee.fn)?.parameters[use.index];
  return parameter && { unit: callee.fn.unit, id: parameter.value };
}

function escapes(program: Program, unit: FileUnit, { ids, uses }: Derived): boolean {
  const isStored = [...unit.index.memberWrites.values()].flat().some(({ event }) => isAmong(event.value, ids));
  return (
    isStored ||
    uses
      .filter((use) => !isOnlyJoined(unit, use))
      .some((use) =>
        use.as === 'argument' ? !isLog(program, unit, use.call) : ['return', 'property', 'element', 'spread'].includes(use.as),
      )
  );
}

function mayReject(program: Program, ref: CallRef, optionNames: readonly string[]): boolean {
  const clients = creationsOf(program, ref);
  const options = [ref, ...clients].flatMap(({ unit, call }) => call.arguments.flatMap(({ value: id }) => fieldsOf(program, { unit, id })));
  return (
    options.some(({ key }) => optionNames.includes(key)) ||
    clients.some(({ unit, call }) =>
      derivedFrom(program, unit, [call.result]).uses.some(
        (use) => use.as === 'object' && responses.middleware.includes(String(use.property)),
      ),
    )
  );
}

function isValidated(unit: FileUnit, body: Derived): boolean {
  return (
    isTested(unit, body) ||
    body.uses.some((use) => {
      if (use.as === 'object') return BODY_STATUS_FIELD.test(String(use.property));
      if (use.as !== 'argument' || calleeText(unit, use.call) === 'JSON.parse') return false;
      return VALIDATES_BODY.test(unit.callName(use.call));
    })
  );
}
