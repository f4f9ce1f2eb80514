/** Reads a jitter option that a plugin takes from its client: `client.defaults.raxConfig = { jitter: 'equal' }`. */
import { versionSatisfies } from '../../../link/bind/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { valuesOfKey } from './http-methods.ts';
import { configuredJitter } from './jitter-options.ts';
import type { OptionSite } from './site.ts';

/** The objects of the file are not matched to its clients, so they must agree. */
export function separateJitter(program: Program, { facts, ref: { unit } }: OptionSite): Partial<Pick<RetryConstruct, 'jitter'>> {
  const { apart, since } = facts.jitter;
  if (apart === undefined) return {};
  if (since && versionSatisfies(program.binder.packageVersion(unit.path, since.package), `>=${since.version}`) === 'no') return {};
  const assigned = [...unit.index.memberWrites.values()]
    .flat()
    .flatMap(({ property, event }) => (property === apart.object ? (event.value ?? []) : []));
  const withPath = { ...facts, jitter: { ...facts.jitter, path: apart.path } };
  const [jitter, ...others] = [...assigned, ...valuesOfKey(unit, apart.object)].map((id) =>
    configuredJitter({ program, facts: withPath, options: program.evaluate({ unit, id }) }),
  );
  if (jitter === undefined) return {};
  const agree = others.every(({ kind }) => kind === jitter.kind);
  return { jitter: agree ? jitter : { kind: 'unknown', reason: `the file has several \`${apart.object}\` objects that differ` } };
}
