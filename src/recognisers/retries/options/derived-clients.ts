/** Which requests does the retry option of `ky.create`, `got.extend` or `ofetch.create` repeat? Nearer options may override it. */
import { operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import { append, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { RepeatedEffect, Unknown } from '../../../link/program-facts.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { effectOf, isPatch, libraryCalleeOf, type CallRef, type OperationCallee, type Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { keyFromClient } from '../../../models/side-effects/index.ts';
import { effectsOfRequests, requestsInCallees } from '../effects/client-uses.ts';
import { mergeEffects, NO_EFFECTS, UNKNOWN_EFFECTS, type Effects } from '../effects/effects.ts';
import type { RetrySchedule } from './config.ts';
import { listedMethods } from './http-methods.ts';
import { bypassesMethodRules } from './library-rules.ts';
import { optionSources } from './option-sources.ts';
import type { OptionSource } from './retry-switch.ts';
import type { OptionSite } from './site.ts';

interface Request {
  readonly ref: CallRef;
  readonly callee: OperationCallee;
  /** Its own options and those that it inherits, nearest first. */
  readonly sources: readonly OptionSource[];
}

type Answer = 'yes' | 'no' | 'unknown';

export function isDerivedClient({ callee: { operation, library } }: OptionSite): boolean {
  return operation.is === 'value' && library.category === 'http';
}

export function effectsOfDerivedClient(program: Program, site: OptionSite): Effects {
  const requests = requestsOf(program, site);
  if (requests.length === 0) return UNKNOWN_EFFECTS;
  return mergeEffects(requests.map((request) => effectsOfRequest(program, site, request)));
}

const UNUSED: Unknown = { kind: 'unknown', reason: 'no known request waits as these options say' };

/** The client's delays are not judged if each request is sent once, or gets its delay or jitter from other options. */
export function unusedClientDelay(program: Program, site: OptionSite): Partial<RetrySchedule> | undefined {
  const requests = isDerivedClient(site) ? requestsOf(program, site) : [];
  if (requests.length === 0) return undefined;
  const { delay, jitter } = site.facts;
  const isSkippedWrite = (request: Request): boolean =>
    effectOf(program, request.ref, request.callee) === 'write' && retriesWrite(program, site, request) === 'no';
  const retried = requests.filter((request) => countApplies(program, site, request) !== 'no' && !isSkippedWrite(request));
  const isWrittenIn = ({ options }: OptionSource, path: string | undefined): boolean =>
    path !== undefined && lookUpOption(program, options, path).written.length > 0;
  // A client's own option beats the one that it inherits.
  const isSetElsewhere = ({ sources }: Request, path: string | undefined): boolean => {
    const nearest = sources.find((source) => isWrittenIn(source, path));
    return nearest !== undefined && nearest.ref.call !== site.ref.call;
  };
  if (retried.every((request) => isSetElsewhere(request, delay.computed))) return { delay: UNUSED, jitter: UNUSED };
  return retried.every((request) => isSetElsewhere(request, jitter.path)) ? { jitter: UNUSED } : undefined;
}

function effectsOfRequest(program: Program, site: OptionSite, request: Request): Effects {
  const applies = countApplies(program, site, request);
  if (applies !== 'yes') return applies === 'no' ? NO_EFFECTS : UNKNOWN_EFFECTS;
  const { runs, ...rest } = effectsOfRequests(program, [request.ref]);
  const others = runs.filter(({ effect }) => effect !== 'write');
  const repeatsWrite = retriesWrite(program, site, request);
  if (repeatsWrite !== 'yes') {
    const isDecided = repeatsWrite === 'no' || others.length === runs.length;
    return { ...rest, runs: others, runsKnown: rest.runsKnown && isDecided };
  }
  const clients = request.sources.slice(1).map(({ ref }) => ref);
  const key = keyFromClient(program, clients);
  const withKey = (run: RepeatedEffect): RepeatedEffect =>
    key !== undefined && run.effect === 'write' && run.key !== 'stable' ? { ...run, key } : run;
  return { ...rest, runs: runs.map(withKey) };
}

/** 'no' if a nearer count turns the retry off. Without a list of methods, any nearer count is a whole retry of its own. */
function countApplies(program: Program, { ref, facts }: OptionSite, { sources }: Request): Answer {
  const own = sources.findIndex((source) => source.ref.call === ref.call);
  for (const { options } of sources.slice(0, own)) {
    const counts = facts.attempts.paths
      .flatMap((path) => lookUpOption(program, options, path).written)
      .map(({ value }) => value)
      .filter(({ is }) => is !== 'object' && is !== 'merged');
    if (counts.length === 0) continue;
    if (counts.some(({ is }) => is !== 'constant')) return 'unknown';
    return facts.methods !== undefined && counts.some((count) => count.is === 'constant' && Number(count.value) > 0) ? 'yes' : 'no';
  }
  return 'yes';
}

/** Whether the request is retried if it is a POST or PATCH. */
function retriesWrite(program: Program, site: OptionSite, { ref, callee, sources }: Request): Answer {
  const { facts } = site;
  const { methods, attempts } = facts;
  if (methods === undefined) {
    const counts = sources.flatMap(({ options }) => attempts.paths.map((path) => lookUpOption(program, options, path)));
    if (attempts.defaultOnlyForReads !== true || counts.some(({ written }) => written.length > 0)) return 'yes';
    return counts.some(({ open }) => open) ? 'unknown' : 'no';
  }
  if (bypassesMethodRules(program, site)) return 'yes';
  const method = isPatch(program, ref, callee) ? 'PATCH' : 'POST';
  let otherwise: Answer = 'no';
  for (const { options } of sources) {
    const listed = listedMethods(program, facts, options);
    if (listed === 'unresolved') otherwise = 'unknown';
    else if (listed?.includes(method) === true) return 'yes';
    const replacesList = Array.isArray(listed) && methods.accumulates !== true;
    const group = lookUpOption(program, options, methods.path?.split('.')[0] ?? '').written;
    const discardsList = methods.resetByCount === true && group.some(({ value }) => value.is === 'constant');
    if (replacesList || discardsList) break;
  }
  return otherwise;
}

function requestsOf(program: Program, { ref: creation }: OptionSite): readonly Request[] {
  const direct = requestsByClient(program, creation.unit).get(creation.call) ?? [];
  const handedOn = requestsInCallees(program, creation).filter(({ call }) => !direct.some(({ ref }) => ref.call === call));
  return [...direct, ...handedOn.flatMap((ref) => requestAt(program, ref, libraryCalleeOf(program, ref)) ?? [])];
}

/** Each request is listed under every client whose options it inherits. */
const requestsByClient = defineQuery(
  (program: Program, from: FileUnit): ReadonlyMap<CallEvent, readonly Request[]> => {
    const index = new Map<CallEvent, Request[]>();
    for (const unit of unitsInScope(program, from)) {
      for (const { call, callee } of operationsIn(program, unit, 'remote-call')) {
        const request = requestAt(program, { unit, call }, callee);
        if (request !== undefined) for (const client of request.sources.slice(1)) append(index, client.ref.call, request);
      }
    }
    return index;
  },
  { key: programOrFile },
);

/** Undefined for a request that no retry option reaches, such as a stream or `ofetch.native(url)`. */
function requestAt(program: Program, ref: CallRef, callee: OperationCallee | undefined): Request | undefined {
  if (callee?.library.category !== 'http' || callee.on?.creation === undefined) return undefined;
  const { operation } = callee;
  if (operation.is !== 'remote-call' || operation.retry === undefined || operation.stream === true) return undefined;
  const sources = optionSources(program, ref, callee);
  const root = sources.findIndex((source) => startsAfresh(program, source.ref));
  return { ref, callee, sources: root === -1 ? sources : sources.slice(0, root + 1) };
}

/** `client.create()` of ky keeps none of the client's options. */
function startsAfresh(program: Program, creation: CallRef): boolean {
  const operation = libraryCalleeOf(program, creation)?.operation;
  return operation?.is === 'value' && operation.inherits !== true;
}
