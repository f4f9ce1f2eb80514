/** The traits by which a finding is recognised after its code was moved, renamed or edited. */
import { createHash } from 'node:crypto';
import type { Finding, Judgement, Traits } from '../../rules/shared/core/finding.ts';
import { gainsWrites } from '../../rules/shared/core/one-cause.ts';
import { groupBy } from '../base/group-by.ts';
import { remembering } from '../base/memoise-by-key.ts';
import { MAX_CLEARED, significantTokens, siteOf } from '../baseline/index.ts';
import type { CallEvent } from '../extract/file-facts.ts';
import { spansAround } from '../extract/index.ts';
import type { Location, Related } from '../link/index.ts';
import { callTarget, looseTarget, endpointOf, methodOptionOf, shapeOf, UNKNOWN_METHOD, writeTarget } from './call-target.ts';
import type { SourceFile } from './facts-cache.ts';
import { declarationAt } from './fingerprint.ts';

export type FileAt = (path: string) => SourceFile | undefined;
export type Reported = Pick<Judgement, 'rule' | 'location' | 'related' | 'severity' | 'onlyCall' | 'messageId'> & Pick<Finding, 'stakes'>;

interface CallSite {
  readonly scope: string;
  readonly route: string;
  /** The text of its loose target, since a fix may also change the API version. */
  readonly text: string;
}

/** Describes the calls that are like a given one, and that a rule does not report. */
type Cleared<T> = (rule: string, call: CallEvent) => readonly T[];

const HASH_LENGTH = 12;
const MAX_OPENING = 200;

/** Gives the traits of the findings of one file. `open` are those that no comment suppresses. */
export function traitsIn(file: SourceFile, open: readonly Reported[], fileAt: FileAt): (finding: Reported) => Traits {
  const siteAt = (call: CallEvent): CallSite => ({
    scope: scopeAt(file, call.span[0]),
    route: routeAt(file, call.span[0]),
    text: looseTarget(file, call),
  });
  const cleared = clearedCallsIn(file, open);
  const scopesWithTarget = cleared(
    (call) => callTarget(file, call).text,
    ({ span }) => scopeAt(file, span[0]),
  );
  const sitesWithTarget = cleared((call) => looseTarget(file, call), siteAt);
  const sitesWithText = cleared((call) => openingOf(file, call), siteAt);
  const sitesWithEndpoint = cleared(
    (call) => endpointOf(file, call),
    (call) => ({ ...siteAt(call), text: endpointOf(file, call) }),
  );
  return (finding) => {
    const { start, end } = finding.location;
    const tokens = significantTokens(file.text.slice(start.offset, end.offset));
    const scope = scopeAt(file, start.offset);
    const call = callAt(file, finding.location);
    const calls = callsOf(file, finding);
    const targets = calls.map((one) => callTarget(file, one));
    const head = call ? [] : headOf(tokens);
    const target = hash([...head, ...targets.map(({ text }) => text)]);
    const loose = hash([...head, ...calls.map((one) => looseTarget(file, one))]);
    const endpoint = hash([...head, ...calls.map((one) => endpointOf(file, one))]);
    const innermost = calls.at(-1);
    const reaches = call && awaitedBy(file, call, finding, fileAt);
    const clearedIn = innermost ? scopesWithTarget(finding.rule, innermost).filter((other) => other !== scope) : [];
    const indexes = [sitesWithTarget, sitesWithText, ...(endpoint === loose ? [] : [sitesWithEndpoint])];
    const sites = innermost ? indexes.flatMap((sitesLike) => sitesLike(finding.rule, innermost)) : [];
    // Each gets the target that it would have in this finding's loop or `catch`.
    const around = [...head, ...calls.slice(0, -1).map((one) => looseTarget(file, one))];
    const clearedSites = [...new Set(sites.flatMap((site) => siteOf({ ...site, target: hash([...around, site.text]) }) ?? []))].slice(
      0,
      MAX_CLEARED,
    );
    return {
      scope,
      code: hash(tokens),
      target,
      route: routeAt(file, start.offset),
      ...(loose !== target && { loose }),
      ...(endpoint !== loose && { endpoint }),
      ...(call && helperTraits(file, call, finding, fileAt)),
      ...(reaches !== undefined && { reaches }),
      ...(targets.at(-1)?.generic !== false && { generic: true }),
      ...(clearedIn.length > 0 && { clearedIn }),
      ...(clearedSites.length > 0 && { clearedSites }),
      ...writeTraits(finding, (path) => (path === finding.location.path ? file : fileAt(path))),
    };
  };
}

function writeTraits(finding: Reported, fileAt: FileAt): Pick<Traits, 'writes' | 'money'> {
  const writes = writesOf(finding).map(({ location, call: name = '' }) => {
    const file = fileAt(location.path);
    const call = file && callAt(file, location);
    return hash([call ? writeTarget(file, call) : name]);
  });
  if (writes.length === 0) return gainsWrites(finding.rule) ? { writes } : {};
  // A lock's finding is critical exactly if it guards money.
  const money = finding.stakes === 'money' || finding.severity === 'critical';
  return { writes: writes.sort(), ...(money && { money }) };
}

/** The writes that a fault repeats or leaves unguarded. One that is reached on several paths counts once. */
export function writesOf({ related }: Pick<Reported, 'related'>): readonly Related[] {
  const writes = related.filter(({ call }) => call !== undefined);
  return [...new Map(writes.map((write) => [spanKey(write.location), write])).values()];
}

function spanKey({ path, start, end }: Location): string {
  return [path, start.offset, end.offset].join('\n');
}

/** The reported call, then the call that a reported loop, `catch` or `Promise.all(…)` is about. */
export function callsOf(file: SourceFile, { location, related }: Reported): readonly CallEvent[] {
  const own = callAt(file, location);
  const inner = related
    .flatMap((one) => (one.location.path === location.path ? (callAt(file, one.location) ?? []) : []))
    .find(({ span }) =>
      own ? own.span[0] < span[0] && span[1] < own.span[1] : scopeAt(file, span[0]) === scopeAt(file, location.start.offset),
    );
  return [own, inner].filter((call) => call !== undefined);
}

/** For `charge(order)`: its arguments, and the call inside `charge` that the evidence names. Neither has the name `charge`. */
function awaitedBy(file: SourceFile, call: CallEvent, { related }: Reported, fileAt: FileAt): string | undefined {
  const name = significantTokens(file.text.slice(...call.calleeSpan)).at(-1) ?? '';
  const inCallee = related
    .flatMap(({ location }) => {
      const other = /\.[cm]?[jt]sx?$/.test(location.path) ? fileAt(location.path) : undefined;
      const inner = other && callAt(other, location);
      return other && inner && inner !== call && scopeAt(other, inner.span[0]) === hash([name]) ? [callTarget(other, inner)] : [];
    })
    .at(-1);
  if (inCallee === undefined || inCallee.generic) return undefined;
  const receiver = significantTokens(file.text.slice(...call.calleeSpan)).slice(0, -1);
  return hash([inCallee.text, ...receiver, ...significantTokens(file.text.slice(call.calleeSpan[1], call.span[1]))]);
}

/** What pairs a remote call with the call of a helper into which it has moved, if that helper makes no other. */
function helperTraits(
  file: SourceFile,
  call: CallEvent,
  { location, onlyCall }: Reported,
  fileAt: FileAt,
): Pick<Traits, 'shape' | 'through'> {
  if (onlyCall === undefined) return {};
  const other = onlyCall.path === location.path ? file : fileAt(onlyCall.path);
  const remote = other && callAt(other, onlyCall);
  if (other === undefined || remote === undefined) return {};
  const method = methodOptionOf(other, remote);
  if (method === UNKNOWN_METHOD) return {};
  const parts = [shapeOf(other, remote), ...(method === undefined ? [] : [method])];
  const [target, looped] = [hash([callTarget(other, remote).text]), hash([...parts, 'in a loop'])];
  const shape = onlyCall.inLoop ? looped : hash(parts);
  if (remote === call) return shape === target ? {} : { shape };
  // A target shows neither a method nor a loop. A call that loses its loop is no worse.
  const isPlain = method === undefined && !onlyCall.inLoop;
  return { through: [...new Set([shape, looped, ...(isPlain ? [target] : [])])] };
}

/** Makes indexes of the unreported calls of a file. Calls with equal keys are alike, and equal descriptions count once. */
function clearedCallsIn(
  file: SourceFile,
  open: readonly Reported[],
): <T>(keyOf: (call: CallEvent) => string, describe: (call: CallEvent) => T) => Cleared<T> {
  const reported = new Set(open.flatMap((finding) => callsOf(file, finding).map(({ id }) => `${finding.rule} ${id}`)));
  return (keyOf, describe) => {
    let alike: ReadonlyMap<string, readonly CallEvent[]> | undefined;
    const ofRule = remembering((rule) =>
      remembering((key) => {
        alike ??= groupBy(open.length === 0 ? [] : file.facts.calls, keyOf);
        const described = (alike.get(key) ?? []).filter(({ id }) => !reported.has(`${rule} ${id}`)).map(describe);
        return [...new Map(described.map((one) => [JSON.stringify(one), one])).values()].slice(0, MAX_CLEARED);
      }),
    );
    return (rule, call) => ofRule(rule)(keyOf(call));
  };
}

/** `fetch(url` for `fetch(url, { signal })`, `axios` for `axios({ url })`: the part of a call that a fix leaves alone. */
export function openingOf({ text }: SourceFile, { span }: CallEvent): string {
  const code = text.slice(span[0], Math.min(span[1], span[0] + MAX_OPENING)).replace(/\s+/g, '');
  return code.split(/,|\([{)]|\)/, 1).join('');
}

/** Hashes `get` and `/rates` within `app.get('/rates', () => …)`, whose handler has no name. */
function routeAt({ facts }: SourceFile, offset: number): string {
  return hash(
    spansAround(facts.calls, offset).flatMap(({ callee, calleeSpan, arguments: [first] }) => {
      const name = first && calleeSpan[1] <= offset ? facts.values[first.value] : undefined;
      if (name?.kind !== 'constant' || typeof name.value !== 'string') return [];
      const method = facts.values[callee];
      return method?.kind === 'member' && typeof method.property === 'string' ? [method.property, name.value] : [name.value];
    }),
  );
}

/** `catch` for a whole clause, `retries :` for `retries: 3`. */
function headOf(tokens: readonly string[]): readonly string[] {
  if (tokens[0] === 'catch') return ['catch'];
  const body = tokens.indexOf('{');
  return (body > 0 ? tokens.slice(0, body) : tokens).filter((token) => !/^\d+$/.test(token));
}

function callAt({ facts }: SourceFile, { start, end }: Location): CallEvent | undefined {
  return spansAround(facts.calls, start.offset).find(({ span }) => span[0] === start.offset && span[1] === end.offset);
}

/** Only the innermost name counts, so that a class can be renamed together with its file. */
export function scopeAt({ facts }: SourceFile, offset: number): string {
  return hash(declarationAt(facts, offset).split('.').slice(-1));
}

function hash(parts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, HASH_LENGTH);
}
