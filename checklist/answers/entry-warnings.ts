import type { LookedAt, Place, Review } from '../model/review.ts';

/** One warning for each entry of `design-review.yml` that has a problem, in the order of the file, then one for all drafts. */
export function entryWarnings({ answers = [], hotspotAnswers = [], reviewerRisks = [], triage = [] }: Review): LookedAt['warnings'] {
  const risks = reviewerRisks.filter(({ origin }) => origin === 'risk').map((risk) => ({ ...risk, at: risk.entry, status: undefined }));
  const entries = [...answers, ...hotspotAnswers, ...risks, ...triage].sort((a, b) => a.at.line - b.at.line);
  const problems = entries.flatMap(({ at, problem, proposed, status }) => {
    const isPlainDraft = proposed === true && (status === 'incomplete' || status === 'proposed');
    return problem === undefined || isPlainDraft ? [] : [{ path: at.path, line: at.line, message: problem }];
  });
  return [...problems, ...draftWarning(entries.filter(({ proposed }) => proposed).map(({ at }) => at))];
}

function draftWarning(drafts: readonly Place[]): LookedAt['warnings'] {
  const [first] = drafts;
  if (first === undefined) return [];
  const subject = drafts.length === 1 ? '1 draft does' : `${drafts.length} drafts do`;
  return [{ path: first.path, line: first.line, message: `${subject} not count until confirmed. Run \`fallacies answer --drafts\`.` }];
}
