/** Reads the timeout of a database client from its connection URL. No text of the URL reaches the result. */
import { otherUrlTimeouts, type UrlTimeouts } from '../../../catalog/index.ts';
import { parseDuration, type Program } from '../../../link/values/index.ts';
import { environmentValues, HOLE } from '../../../models/settings/index.ts';
import type { Client } from '../model/client.ts';
import { combineAlternativeOutcomes, type Outcome } from '../model/outcome.ts';
import type { UrlText } from './url-texts.ts';

/** A database in a file needs no timeout, but a deployment may give the client another URL. */
export function unknownIfLocal(urls: readonly UrlText[]): Outcome | undefined {
  return urls.every(({ text }) => /^(?:file|sqlite|:memory):/.test(text))
    ? { kind: 'unknown', reason: 'its URL names a local file' }
    : undefined;
}

/** Combines the timeouts of all URLs that the client may use. Undefined if any of them cannot be read. */
export function timeoutInUrls(program: Program, { value, creation, operation }: Client, urls: readonly UrlText[]): Outcome | undefined {
  const local = unknownIfLocal(urls);
  if (local !== undefined) return local;
  const { urlTimeouts } = value.library;
  const facts = (operation.is === 'client' ? urlTimeouts?.byDriver?.[operation.deadline ?? ''] : undefined) ?? urlTimeouts;
  if (facts === undefined) return undefined;
  const outcomes = urls.map((url) => timeoutIn(url, facts));
  if (!outcomes.every((outcome) => outcome !== undefined)) return undefined;
  const withoutTimeout = outcomes.find((outcome) => outcome.kind === 'absent');
  if (withoutTimeout === undefined) return combineAlternativeOutcomes(outcomes);
  const withTimeout = outcomes.find((outcome) => outcome.kind === 'set');
  if (withTimeout !== undefined)
    return { kind: 'unknown', reason: `there is ${withTimeout.how}, but ${withoutTimeout.evidence ?? ''}`, open: 'url' };
  // An environment variable such as PGOPTIONS can set the timeout too.
  const { session } = facts;
  const isSetByVariable =
    session !== undefined &&
    environmentValues(program, creation.unit.path, session.variable).some(({ text }) => text?.includes(session.setting) ?? true);
  return isSetByVariable ? undefined : withoutTimeout;
}

/** `postgres://db/shop?statement_timeout=5000`. */
function timeoutIn({ text, origin, file }: UrlText, facts: UrlTimeouts): Outcome | undefined {
  const [address = '', query = '', ...more] = text.split('?');
  const isSupported = address === HOLE || facts.schemes.some((scheme) => address.startsWith(`${scheme}://`));
  if (!isSupported || more.length > 0 || text.includes('#')) return undefined;
  const parameters = parametersOf(query, facts);
  for (const { name, unit, coverage } of facts.parameters) {
    const value = parameters.get(name) ?? '';
    if (!/^\d+$/.test(value)) continue;
    const ms = Number(value) * (unit === 's' ? 1000 : 1);
    if (ms > 0) return { kind: 'set', ms, coverage, how: `${name} in ${origin}` };
  }
  const mayHideTimeout = [...parameters].some(([name, value]) => {
    if (name.includes(HOLE) || value === '' || (name === facts.session?.parameter && value.includes(HOLE))) return true;
    return /timeout/i.test(name + value) && !otherUrlTimeouts.has(name) && value !== '0';
  });
  if (mayHideTimeout || !isComplete(address)) return undefined;
  const disabled = facts.parameters.find(({ name }) => parameters.get(name) === '0');
  return { kind: 'absent', file, evidence: disabled ? `${origin} sets ${disabled.name} to 0` : `${origin} sets no query timeout` };
}

/** The query parameters. `options=-c statement_timeout=5s` is expanded to `statement_timeout=5000`. */
function parametersOf(query: string, { session }: UrlTimeouts): ReadonlyMap<string, string> {
  const parameters = new Map(new URLSearchParams(query));
  if (session === undefined || parameters.has(session.setting)) return parameters;
  const duration = parameters.get(session.parameter)?.split(`${session.setting}=`)[1]?.split(' ')[0];
  return duration === undefined ? parameters : parameters.set(session.setting, String(parseDuration(duration) ?? duration));
}

/** Whether the address cannot hide a query string, as `postgres://...` and `postgres://db/shop${extra}` can. */
function isComplete(address: string): boolean {
  const [, , host = '', database] = address.split('/');
  const last = database ?? host;
  return host + last !== '' && (database === HOLE || ![HOLE, '...', '…'].some((gap) => last.endsWith(gap)));
}
