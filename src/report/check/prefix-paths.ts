import type { Finding } from '../../../rules/shared/core/finding.ts';
import type { Location } from '../../link/program-facts.ts';
import type { CheckReport } from './check-report.ts';

/** The report with a directory, such as `services/api/`, before the paths of its findings, hotspots, places, unknown sites, risks and warnings. */
export function prefixPaths(report: CheckReport, prefix: string): CheckReport {
  function relocate<T extends { readonly location: Location }>(item: T): T {
    return { ...item, location: { ...item.location, path: prefix + item.location.path } };
  }
  const prefixed = <T extends { readonly path: string }>(item: T): T => ({ ...item, path: prefix + item.path });
  const findings = report.findings.map((finding): Finding => ({
    ...relocate(finding),
    related: finding.related.map(relocate),
    ...(finding.untouched && { untouched: { ...finding.untouched, changed: finding.untouched.changed.map(prefixed) } }),
    ...(finding.suppression && { suppression: relocate(finding.suppression) }),
  }));
  const reviewerRisks = report.reviewerRisks?.map((risk) => ({
    ...risk,
    places: risk.places.map(prefixed),
    ...(risk.lostPlaces && { lostPlaces: risk.lostPlaces.map(prefixed) }),
    entry: prefixed(risk.entry),
  }));
  const places = report.places?.map((place) => ({
    ...place,
    at: prefixed(place.at),
    also: place.also.map(prefixed),
    ...(place.changed && { changed: place.changed.map(prefixed) }),
  }));
  const { incomplete } = report.summary;
  return {
    ...report,
    ...(incomplete && { summary: { ...report.summary, incomplete: { paths: incomplete.paths.map((path) => prefix + path) } } }),
    findings,
    ...(report.carriedOver && {
      carriedOver: report.carriedOver.map((one) => ({ ...one, at: prefixed(one.at), from: prefixed(one.from) })),
    }),
    ...(report.hotspots && { hotspots: report.hotspots.map(relocate) }),
    ...(places && { places }),
    ...(report.unknown && { unknown: report.unknown.map(prefixed) }),
    ...(reviewerRisks && { reviewerRisks }),
    warnings: report.warnings.map(prefixed),
  };
}
