/** Which requests does the retry option of `ky.create`, `got.extend` or `ofetch.create` repeat? Nearer options may override it. */
import { operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import { append, literalProperty, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { RepeatedEffect, Unknown } from '../../../link/program-facts.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { argument, effectOf, libraryCalleeOf, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { keyFromClient, spreadsOf } from '../../../models/side-effects/index.ts';
import { effectsOfRequests, requestsInCallees } from '../effects/client-uses.ts';
import { mergeEffects, NO_EFFECTS, UNKNOWN_EFFECTS, type Effects } from '../effects/effects.ts';
import { hooksMayProtectWrite } from './client-hooks.ts';
import { unsplitOptionValues, type RetrySchedule } from './config.ts';
import { configuredDelay } from './effective-delay.ts';
import { listsOnlySafeFailures, optionsRetryOnlySafeFailures } from './error-filters.ts';
import { listedMethods, writeMethodOf } from './http-methods.ts';
import { bypassesMethodRules } from './library-rules.ts';
import { optionSources } from './option-sources.ts';
import { reportedRetryOption } from './report-location.ts';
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

/**
 * The delays of a client or a request are not judged if each request is sent once, or gets its delay or jitter from other options.
 * Jitter that no options set is missed at the nearest retry option only.
 */
export function unusedClientDelay(program: Program, site: OptionSite): Partial<RetrySchedule> | undefined {
  const own = requestAt(program, site.ref, site.callee);
  const requests = isDerivedClient(site) ? requestsOf(program, site) : [own].filter((request) => request !== undefined);
  if (requests.length === 0) return undefined;
  const { delay, jitter } = site.facts;
  const isSkippedWrite = (request: Request): boolean =>
    effectOf(program, request.ref, request.callee) === 'write' && retriesWrite(program, site, request) === 'no';
  const retried = requests.filter((request) => countApplies(program, site, request) !== 'no' && !isSkippedWrite(request));
  const setterOf = (request: Request, path: string | undefined): OptionSource | undefined =>
    sourcesInForce(program, site, request).find(({ options }) => unsplitOptionValues(program, options, path).length > 0);
  const jitterSource = (request: Request): OptionSource | undefined =>
    setterOf(request, jitter.path) ?? setterOf(request, delay.computed) ?? request.sources.find((source) => isSite(program, site, source));
  const isElsewhere = (source: OptionSource | undefined): boolean => source !== undefined && source.ref.call !== site.ref.call;
  // In ofetch, a request's count is a retry of its own, so the delay that it inherits is judged there.
  const inherited = own && setterOf(own, delay.computed);
  if (inherited !== undefined && site.facts.methods === undefined && isElsewhere(inherited))
    return configuredDelay({ program, facts: site.facts, options: inherited.options });
  if (retried.every((request) => isElsewhere(setterOf(request, delay.computed)))) return { delay: UNUSED, jitter: UNUSED };
  return retried.every((request) => isElsewhere(jitterSource(request))) ? { jitter: UNUSED } : undefined;
}

function effectsOfRequest(program: Program, site: OptionSite, request: Request): Effects {
  const applies = countApplies(program, site, request);
  if (applies !== 'yes') return applies === 'no' ? NO_EFFECTS : UNKNOWN_EFFECTS;
  const { runs, ...rest } = effectsOfRequests(program, [request.ref]);
  const others = runs.filter(({ effect }) => effect !== 'write');
  const repeatsWrite = retriesWrite(program, site, request);
  if (repeatsWrite !== 'yes' || isReportedNearer(program, site, request)) {
    const isDecided = repeatsWrite === 'no' || others.length === runs.length;
    return { ...rest, runs: others, runsKnown: rest.runsKnown && isDecided };
  }
  const clients = request.sources.slice(1).map(({ ref }) => ref);
  const key = keyFromClient(program, clients) ?? (mayBeSafe(program, site, request) ? 'unknown' : undefined);
  const withKey = (run: RepeatedEffect): RepeatedEffect =>
    key !== undefined && run.effect === 'write' && run.key !== 'stable' ? { ...run, key } : run;
  return { ...rest, runs: runs.map(withKey) };
}

/** Whether a filter, a hook or an override that cannot be read may keep the write from being duplicated. */
function mayBeSafe(program: Program, site: OptionSite, request: Request): boolean {
  const mayProtect = ({ options }: OptionSource): boolean =>
    hooksMayProtectWrite(program, site.facts, options) || optionsRetryOnlySafeFailures(program, { ...site, options });
  return (
    request.sources.some(mayProtect) ||
    listsOnlySafeFailures(program, site, request.sources) ||
    nearerSources(site, request).some((source) => mayHideCount(program, site, source))
  );
}

/** `extend(() => options)` or `{ json, ...options }`. A parameter counts even if it has a default. */
function mayHideCount(program: Program, { facts }: OptionSite, { ref, options }: OptionSource): boolean {
  const parts = [options, ...spreadsOf(options).map((spread) => program.evaluate(spread))].flatMap((part) => possibleValuesOf(part));
  const isOpen = (path: string): boolean => parts.some((part) => lookUpOption(program, part, path).open);
  return argument(program, ref, 0)?.is === 'function' || facts.attempts.paths.some(isOpen);
}

/** The sources that override the options of the site. */
function nearerSources({ ref }: OptionSite, { sources }: Request): readonly OptionSource[] {
  const own = sources.findIndex((source) => source.ref.call === ref.call);
  return sources.slice(0, own);
}

/** The sources whose retry options reach the request. In ky, `retry: undefined` discards those behind it, and in ky 1 so does `retry: 2`. */
function sourcesInForce(program: Program, { facts: { methods } }: OptionSite, { sources }: Request): readonly OptionSource[] {
  const group = methods?.accumulates === true ? methods.path?.split('.')[0] : undefined;
  const isBareCount = ({ options }: OptionSource): boolean =>
    methods?.resetByCount === true && unsplitOptionValues(program, options, group).some(({ is }) => is === 'constant');
  const last = sources.findIndex((source) => isBareCount(source) || writesUndefined(program, source, group));
  return last === -1 ? sources : sources.slice(0, last + 1);
}

/** `{ retry: { methods: undefined } }` for the path `retry.methods`. */
function writesUndefined(program: Program, { options }: OptionSource, path: string | undefined): boolean {
  const keys = path?.split('.') ?? [];
  return unsplitOptionValues(program, options, keys.slice(0, -1).join('.')).some(
    (owner) =>
      owner.is === 'object' && owner.ref.unit.value(literalProperty(owner.ref.unit, owner.ref.id, keys.at(-1) ?? ''))?.kind === 'undefined',
  );
}

function isSite(program: Program, { facts }: OptionSite, { options }: OptionSource): boolean {
  return reportedRetryOption(program, { facts, options }) !== undefined;
}

/** A nearer client with a retry option reports the write. The request's own option does so only if it lists the method. */
function isReportedNearer(program: Program, site: OptionSite, request: Request): boolean {
  const { ref, callee } = request;
  const listsMethod = ({ options }: OptionSource): boolean => {
    const listed = listedMethods(program, site.facts, options);
    return listed !== 'unresolved' && listed?.includes(writeMethodOf(program, ref, callee)) === true;
  };
  // Only the client's site looks at the callers of a wrapper that takes the method.
  const reportsOwnWrite = (source: OptionSource): boolean => effectOf(program, ref, callee) === 'write' && listsMethod(source);
  return nearerSources(site, request).some(
    (source) => isSite(program, site, source) && (source.ref.call !== ref.call || reportsOwnWrite(source)),
  );
}

/** 'no' if the nearest count turns the retry off. Without a list of methods, any nearer count is a whole retry of its own. */
function countApplies(program: Program, site: OptionSite, request: Request): Answer {
  const { facts } = site;
  const nearer = nearerSources(site, request);
  for (const source of request.sources) {
    const { options } = source;
    const counts = facts.attempts.paths
      .flatMap((path) => lookUpOption(program, options, path).written)
      .map(({ value }) => value)
      .filter(({ is }) => is !== 'object' && is !== 'merged');
    if (counts.length === 0) continue;
    const isOff = counts.every((count) => count.is === 'constant' && !(Number(count.value) > 0));
    if (!nearer.includes(source)) return isOff && source.ref.call !== site.ref.call ? 'no' : 'yes';
    if (counts.some(({ is }) => is !== 'constant')) return 'unknown';
    return facts.methods === undefined || isOff ? 'no' : 'yes';
  }
  return 'yes';
}

/** Whether the request is retried if it is a POST or PATCH. */
function retriesWrite(program: Program, site: OptionSite, request: Request): Answer {
  const { ref, callee, sources } = request;
  const { facts } = site;
  const { methods, attempts } = facts;
  if (methods === undefined) {
    const counts = sources.flatMap(({ options }) => attempts.paths.map((path) => lookUpOption(program, options, path)));
    if (attempts.defaultOnlyForReads !== true || counts.some(({ written }) => written.length > 0)) return 'yes';
    return counts.some(({ open }) => open) ? 'unknown' : 'no';
  }
  if (bypassesMethodRules(program, site)) return 'yes';
  const method = writeMethodOf(program, ref, callee);
  let otherwise: Answer = 'no';
  for (const source of sourcesInForce(program, site, request)) {
    const listed = listedMethods(program, facts, source.options);
    // A list that cannot be read may replace those behind it, as ky's `replaceOption(['get'])` does.
    if (listed === 'unresolved' && unsplitOptionValues(program, source.options, methods.path).length > 0) return 'unknown';
    if (listed === 'unresolved') otherwise = 'unknown';
    else if (listed?.includes(method) === true) return 'yes';
    const replacesList = methods.accumulates === true ? writesUndefined(program, source, methods.path) : Array.isArray(listed);
    if (replacesList) break;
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
