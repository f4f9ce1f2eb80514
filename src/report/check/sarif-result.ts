import type { CodeFlow, Fix, Location as SarifLocation, Result, Suppression as SarifSuppression } from 'sarif';
import type { Finding, Suppression } from '../../../rules/shared/core/finding.ts';
import type { Suggestion } from '../../link/program-facts.ts';
import { messageLines } from './message-lines.ts';
import { physicalLocation, toUri } from '../sarif-location.ts';
import { levelOf } from './sarif-level.ts';
import { sarifText } from './sarif-text.ts';
import { visible } from '../../base/visible.ts';

export function resultOf(finding: Finding, ruleIndex: number | undefined): Result {
  const { rule, severity, location, related, fingerprint, suppression, fallacy, guideline, item, context } = finding;
  return {
    ruleId: rule,
    ...(ruleIndex !== undefined && { ruleIndex }),
    level: levelOf(severity),
    message: { text: sarifText(...messageLines(finding)) },
    locations: [{ physicalLocation: physicalLocation(location) }],
    ...(related.length > 0 && {
      relatedLocations: related.map((one, index) => ({ id: index + 1, ...noted(one) })),
      codeFlows: [codeFlow(finding)],
    }),
    ...(finding.suggestion && { fixes: [fixOf(finding.suggestion, location.path)] }),
    partialFingerprints: { 'fallacies/v1': fingerprint },
    ...(suppression && { suppressions: [suppressionOf(suppression)] }),
    properties: { severity, fallacy, guideline, item, context },
  };
}

function fixOf({ title, replacements }: Suggestion, path: string): Fix {
  const edits = replacements.map(({ start, end, text }) => ({
    deletedRegion: { charOffset: start, charLength: end - start },
    insertedContent: { text },
  }));
  return {
    description: { text: sarifText(title) },
    artifactChanges: [{ artifactLocation: { uri: toUri(path), uriBaseId: 'SRCROOT' }, replacements: edits }],
  };
}

/** What explains the finding, in its order, and then the finding itself. */
function codeFlow({ related, location, message, what = message }: Finding): CodeFlow {
  const steps = [...related, { location, message: what }];
  return { threadFlows: [{ locations: steps.map((step, index) => ({ location: noted(step), executionOrder: index + 1 })) }] };
}

function noted({ location, message }: Finding['related'][number]): SarifLocation {
  return { physicalLocation: physicalLocation(location), message: { text: sarifText(message) } };
}

function suppressionOf({ by, reason, owner, until, location }: Suppression): SarifSuppression {
  return {
    kind: 'inSource',
    status: 'accepted',
    ...(reason !== undefined && { justification: visible(reason) }),
    location: { physicalLocation: physicalLocation(location) },
    properties: { by, ...(owner !== undefined && { owner }), ...(until !== undefined && { until }) },
  };
}
