/** The problems that the rules found: one for each kind of risk, in the words of its findings. */
import { adviceOf } from '../../src/base/advice.ts';
import { lineKey, placeOf } from '../model/place.ts';
import type { Evidence, PageProblem, ProblemPlace, Review, SystemRisk } from '../model/review.ts';
import { severities } from '../model/severity.ts';

const MAX_FIXES = 5;

/** By severity, then by harm. */
export function problemsOf({ systemRisks = [], guidelines, findings }: Review): readonly PageProblem[] {
  const failing = guidelines.flatMap(({ items }) =>
    items.flatMap(({ evidence }) => evidence.filter(({ verdict }) => verdict === 'breaks')),
  );
  const ignored = new Set(findings.flatMap(({ suppression, fingerprint }) => (suppression ? fingerprint : [])));
  const worded = (site: Evidence): ProblemPlace => ({
    at: placeOf(site),
    text: site.what ?? site.note,
    ...(ignored.has(site.fingerprint ?? '') && { ignored: true }),
  });
  const fixed: (readonly string[])[] = [];
  return systemRisks
    .filter(({ practice }) => !practice)
    .sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity) || (a.rank ?? 0) - (b.rank ?? 0))
    .map((risk) => {
      const sites = sitesOf(risk, failing);
      let index = fixed.findIndex((lines) => lines[0] === lineKey(risk.at) && sites.every((site) => lines.includes(lineKey(site))));
      if (index < 0 && fixed.length < MAX_FIXES && risk.severity !== 'low') index = fixed.push(sites.map(lineKey)) - 1;
      return {
        id: risk.id,
        guideline: Number.parseInt(risk.items.at(-1) ?? '', 10),
        places: sites.map(worded),
        ...(index >= 0 && { fixNumber: index + 1 }),
        ...(new Set(sites.map(adviceOf)).size > 1 && { hasOtherFixes: true }),
      };
    });
}

/** A place that fails several items counts once. */
function sitesOf({ id, at, also }: SystemRisk, failing: readonly Evidence[]): readonly Evidence[] {
  const own = new Map(failing.filter(({ risk }) => risk === id).map((site) => [`${lineKey(site)} ${site.what ?? site.note}`, site]));
  const order = [at, ...also].map(lineKey);
  const rank = (site: Evidence): number => (order.includes(lineKey(site)) ? order.indexOf(lineKey(site)) : order.length);
  return [...own.values()].sort((a, b) => rank(a) - rank(b));
}
