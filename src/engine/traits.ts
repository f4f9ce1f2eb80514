/** The traits by which a finding is recognised after its code was moved, renamed or edited. */
import { createHash } from 'node:crypto';
import type { Judgement, Traits } from '../../rules/shared/core/finding.ts';
import { significantTokens } from '../baseline/index.ts';
import type { CallEvent } from '../extract/file-facts.ts';
import { spansAround } from '../extract/index.ts';
import type { Location } from '../link/index.ts';
import { callTarget } from './call-target.ts';
import type { SourceFile } from './facts-cache.ts';
import { declarationAt } from './fingerprint.ts';

export type FileAt = (path: string) => SourceFile | undefined;
export type Reported = Pick<Judgement, 'rule' | 'location' | 'related'>;

const HASH_LENGTH = 12;
/** Keeps the size of a report linear in the number of findings. */
const MAX_CLEARED = 32;

/** Gives the traits of the findings of one file. `open` are those that no comment suppresses. */
export function traitsIn(file: SourceFile, open: readonly Reported[], fileAt: FileAt): (finding: Reported) => Traits {
  const clearedScopes = clearedScopesIn(file, open);
  return (finding) => {
    const { start, end } = finding.location;
    const tokens = significantTokens(file.text.slice(start.offset, end.offset));
    const scope = scopeAt(file, start.offset);
    const call = callAt(file, finding.location);
    const targets = callsOf(file, finding).map((one) => callTarget(file, one));
    const innermost = targets.at(-1);
    const reaches = call && awaitedBy(file, call, finding, fileAt);
    const clearedIn = innermost ? clearedScopes(finding.rule, innermost.text).filter((other) => other !== scope) : [];
    return {
      scope,
      code: hash(tokens),
      target: hash([...(call ? [] : headOf(tokens)), ...targets.map(({ text }) => text)]),
      ...(reaches !== undefined && { reaches }),
      ...(innermost?.generic !== false && { generic: true }),
      ...(clearedIn.length > 0 && { clearedIn }),
    };
  };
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

/** The scopes with a call to a target that a rule does not report. */
function clearedScopesIn(file: SourceFile, open: readonly Reported[]): (rule: string, target: string) => readonly string[] {
  const reported = new Set(open.flatMap((finding) => callsOf(file, finding).map(({ id }) => `${finding.rule} ${id}`)));
  const byTarget = new Map<string, Set<CallEvent>>();
  for (const call of open.length === 0 ? [] : file.facts.calls) {
    const { text } = callTarget(file, call);
    byTarget.set(text, (byTarget.get(text) ?? new Set<CallEvent>()).add(call));
  }
  const known = new Map<string, readonly string[]>();
  return (rule, target) => {
    const scopes =
      known.get(`${rule} ${target}`) ??
      [
        ...new Set(
          [...(byTarget.get(target) ?? [])].filter(({ id }) => !reported.has(`${rule} ${id}`)).map(({ span }) => scopeAt(file, span[0])),
        ),
      ].slice(0, MAX_CLEARED);
    known.set(`${rule} ${target}`, scopes);
    return scopes;
  };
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
