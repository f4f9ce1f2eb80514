/** A reviewer's risk as a SARIF result. */
import type { Location, ReportingDescriptor, Result } from 'sarif';
import type { CitedLines, ListedRisk } from '../../../checklist/index.ts';
import { riskLevel, RISKS_RULE, riskText, shownAt } from './listed-risks.ts';
import { toUri } from '../sarif-location.ts';
import { visible } from '../visible.ts';

const HELP =
  'A reviewer recorded this risk in design-review.yml. "[proposed]" marks a draft, and "[recheck]" a risk whose code has changed. ' +
  'It stays open until it is rejected, accepted, closed as fixed, removed or answered differently.';

export const RISKS_DESCRIPTOR: ReportingDescriptor = {
  id: RISKS_RULE,
  name: RISKS_RULE,
  shortDescription: { text: 'A risk that a reviewer recorded.' },
  fullDescription: { text: HELP },
  help: { text: HELP },
  defaultConfiguration: { level: 'warning' },
};

export function riskResult(risk: ListedRisk, ruleIndex: number): Result {
  const { id, origin, severity, items, places, entry, fingerprint, owner, ticket, proposed = false, stale = false } = risk;
  const related = [
    ...places.slice(1).map((place) => ({ ...locationOf(place), message: { text: 'Also cited.' } })),
    ...(places.length > 0 ? [{ ...locationOf(entry), message: { text: 'Recorded here.' } }] : []),
  ];
  return {
    ruleId: RISKS_RULE,
    ruleIndex,
    level: riskLevel(risk),
    message: { text: literal(riskText(risk)) },
    locations: [locationOf(shownAt(risk))],
    ...(related.length > 0 && { relatedLocations: related.map((location, index) => ({ id: index + 1, ...location })) }),
    partialFingerprints: { 'fallacies/v1': fingerprint },
    properties: {
      id,
      origin,
      severity,
      items,
      proposed,
      stale,
      ...(risk.touched && { touched: true }),
      ...(owner !== undefined && { owner }),
      ...(ticket !== undefined && { ticket }),
    },
  };
}

function locationOf({ path, line, endLine = line }: CitedLines): Location {
  return {
    physicalLocation: {
      artifactLocation: { uri: toUri(path), uriBaseId: 'SRCROOT' },
      region: { startLine: line, startColumn: 1, endLine },
    },
  };
}

/** In a message, `{0}` is a placeholder and `[words](target)` a link, whose words may hold brackets and backslashes. */
function literal(message: string): string {
  const text = visible(message).replace(/[{}]/g, '$&$&');
  return text.includes('](') ? text.replace(/[\\[\]]/g, String.raw`\$&`) : text;
}
