/** Matches URL paths against routes. */
import type { GatewayRoute, MeshRoute } from '../deployment/index.ts';
import { GAP } from './endpoints.ts';
import type { EntryModel } from './model.ts';

function segmentsOf(path: string): readonly string[] {
  return path.split('/').filter((segment) => segment !== '');
}

/** The routes that serve a path. A base URL may hold the prefix of a router, so the longest matching ending wins. */
export function routesServing(path: string, entries: readonly EntryModel[]): readonly EntryModel[] {
  const requested = segmentsOf(path);
  const scored = entries
    .filter(({ by }) => by === 'request')
    .map((entry) => ({
      entry,
      score: Math.max(0, ...[...entry.paths, ...entry.ownPaths].map((route) => matchScore(segmentsOf(route), requested))),
    }));
  const best = Math.max(1, ...scored.map(({ score }) => score));
  return scored.filter(({ score }) => score === best).map(({ entry }) => entry);
}

/** 0 for no match. Literal segments count more than parameters. */
function matchScore(route: readonly string[], requested: readonly string[]): number {
  const offset = requested.length - route.length;
  const literals = route.filter((segment) => !isParameter(segment)).length;
  if (offset < 0 || (literals === 0 && (offset > 0 || requested.join('') === GAP))) return 0;
  const matches = route.every((segment, index) => isParameter(segment) || segment === requested[offset + index]);
  return matches ? 1 + route.length + 2 * literals : 0;
}

function isParameter(segment: string): boolean {
  return /^[:*{[]/.test(segment);
}

type RoutingRule = Partial<Pick<MeshRoute, 'at' | 'path' | 'match' | 'methods' | 'conditional'> & Pick<GatewayRoute, 'host'>>;

/** The rules that admit a method, with that condition removed. All of them if the method is unknown. */
export function rulesForMethod<Rule extends RoutingRule>(method: string | undefined, rules: readonly Rule[]): readonly Rule[] {
  if (method === undefined) return rules;
  return rules.flatMap((rule) => {
    if (rule.methods === undefined) return [rule];
    return rule.methods.includes(method) ? [{ ...rule, methods: undefined }] : [];
  });
}

/** The gateway or mesh rules that a request for the path can take. */
export function rulesCovering<Rule extends RoutingRule>(path: string, rules: readonly Rule[]): readonly Rule[] {
  const ordered = rules.filter(({ match }) => match !== undefined);
  const isShadowed = (rule: Rule, index: number): boolean =>
    ordered
      .slice(0, index)
      .some(
        (earlier) =>
          earlier.host === rule.host &&
          earlier.at?.path === rule.at?.path &&
          !earlier.conditional &&
          earlier.methods === undefined &&
          matchesPath(earlier, path) === 'yes',
      );
  return [
    ...ordered.filter((rule, index) => matchesPath(rule, path) !== 'no' && !isShadowed(rule, index)),
    ...withLongestPrefix(
      path,
      rules.filter(({ match }) => match === undefined),
    ),
  ];
}

/** A pattern from a manifest is never run: only its literal start is compared. */
function matchesPath({ path: written = '/', match }: RoutingRule, path: string): 'yes' | 'no' | 'maybe' {
  const [known = '', ...open] = `/${path.replace(/^\//, '')}`.replaceAll(GAP, '*').split(/[:*{[]/);
  const literal = match === 'regex' ? (/^\^?([\w/-]*)(?![?*])/.exec(written)?.[1] ?? '') : written;
  if (!known.startsWith(literal)) return open.length > 0 && known === '/' ? 'maybe' : 'no';
  if (match === 'exact') return known === literal && open.length === 0 ? 'yes' : 'no';
  return match === 'prefix' || written.replace(/^\^/, '') === `${literal}.*` ? 'yes' : 'maybe';
}

function withLongestPrefix<Rule extends RoutingRule>(path: string, rules: readonly Rule[]): readonly Rule[] {
  const prefixOf = (rule: Rule): readonly string[] => segmentsOf(/^\^?([\w/-]*)/.exec(rule.path ?? '')?.[1] ?? '');
  const segments = segmentsOf(path);
  const covering = rules.filter((rule) => prefixOf(rule).every((segment, index) => segment === segments[index]));
  const longest = Math.max(...covering.map((rule) => prefixOf(rule).length));
  return covering.filter((rule) => prefixOf(rule).length === longest);
}
