/** The problems that the rules found: one for each kind of risk, in the words of its findings. */
import type { Finding } from '../../rules/shared/core/finding.ts';
import { compareUrgency } from '../../rules/shared/harm/ranking.ts';
import { adviceOf } from '../../src/base/advice.ts';
import { firstOfEach, groupBy } from '../../src/base/group-by.ts';
import { joinLines, labelled } from '../model/labelled-lines.ts';
import { lineKey, placeOf } from '../model/place.ts';
import type { Evidence, PageProblem, ProblemPlace, QuestionPlace, Review, SystemRisk } from '../model/review.ts';
import { placeKey } from '../judge/risks/risk-sites.ts';
import { guidelineOfProblem } from '../judge/sections/contradictions.ts';
import { moneyFirst } from './money-first.ts';
import { isSameCode, SAME_FACT } from './same-fact.ts';

const MAX_FIXES = 5;

/** In the order in which `check` has their worst findings. */
export function problemsOf({ systemRisks, guidelines, findings, pageQuestions }: Review): readonly PageProblem[] {
  const byFingerprint = new Map(findings.map((finding) => [finding.fingerprint, finding]));
  const asked = groupBy(
    pageQuestions.flatMap(({ places }) => places),
    ({ kind }) => kind,
  );
  const fixed: (readonly string[])[] = [];
  return systemRisks
    .filter(({ practice }) => !practice)
    .map((risk) => {
      const sites = failingSites(risk, guidelines);
      const worst = sites
        .filter(({ severity }) => severity === risk.severity)
        .flatMap(({ fingerprint = '' }) => byFingerprint.get(fingerprint) ?? []);
      return { ...risk, risk, sites, rank: worst.sort(compareUrgency)[0]?.rank };
    })
    .sort((a, b) => compareUrgency(a, b) || a.id.localeCompare(b.id, 'en'))
    .map(({ risk, sites }) => {
      let index = fixed.findIndex((lines) => lines[0] === lineKey(risk.at) && sites.every((site) => lines.includes(lineKey(site))));
      if (index < 0 && fixed.length < MAX_FIXES && risk.severity !== 'low') index = fixed.push(sites.map(lineKey)) - 1;
      return {
        id: risk.id,
        guideline: guidelineOfProblem(risk),
        places: placesOf(risk, sites, byFingerprint, asked.get(SAME_FACT[risk.id] ?? '') ?? []),
        ...(index >= 0 && { fixNumber: index + 1 }),
        ...(new Set(sites.map(adviceOf)).size > 1 && { hasOtherFixes: true }),
      };
    });
}

/** `alike` has the places of questions that state the same kind of fact. */
function placesOf(
  risk: SystemRisk,
  sites: readonly Evidence[],
  findings: ReadonlyMap<string, Finding>,
  alike: readonly QuestionPlace[],
): readonly ProblemPlace[] {
  const rows = sites.map((site) => {
    const finding = findings.get(site.fingerprint ?? '');
    return {
      at: placeOf(site),
      text: site.what ?? site.note,
      fix: adviceOf(site),
      finding,
      ...(finding?.suppression && { ignored: true as const }),
    };
  });
  const ordered = moneyFirst(rows, ({ finding }) => (finding?.unused ? undefined : finding?.stakes));
  return [...groupBy(ordered, rowKey).values()].map((same) => {
    const [{ at, text, ignored, fix }] = same;
    const found = same.flatMap(({ finding }) => finding ?? []);
    const related = found.flatMap((finding) => finding.related).map(({ location, message, what = message }) => labelled(location, what));
    const lines = joinLines([labelled(at, 'the problem')], related);
    const repeatedBy = alike.filter((place) => isSameCode({ at, lines }, place)).map(({ id }) => id);
    return {
      at,
      text,
      ...(ignored && { ignored }),
      lines,
      ...(found.length > 0 && { fingerprints: found.map(({ fingerprint }) => fingerprint) }),
      ...(fix !== '' && fix !== risk.fix && { fix }),
      ...(repeatedBy.length > 0 && { repeatedBy }),
    };
  });
}

function rowKey({ at, text, ignored }: ProblemPlace): string {
  return [lineKey(at), text, ignored].join('\n');
}

/** Sites on one line that read alike are printed once. */
export function distinctRows<T extends ProblemPlace>(places: readonly T[]): readonly T[] {
  return firstOfEach(places, rowKey);
}

/** The most harmful first. A place that fails several items counts once, in the words of the rule whose fix is printed. */
export function failingSites(risk: SystemRisk, guidelines: Review['guidelines']): readonly Evidence[] {
  return findingsByPlace(risk, guidelines).map(([shown]) => shown);
}

/** Each of those sites, followed by the other findings at its place. Which of them is shown depends on the problem's other places. */
export function findingsByPlace(
  { id, rule, at, also }: SystemRisk,
  guidelines: Review['guidelines'],
): readonly (readonly [Evidence, ...Evidence[]])[] {
  const evidence = guidelines.flatMap(({ items }) => items.flatMap((item) => item.evidence));
  const own = groupBy(
    evidence.filter(({ verdict, risk }) => verdict === 'breaks' && risk === id),
    placeKey,
  );
  const order = [at, ...also].map(placeKey);
  const rank = (site: Evidence): number => (order.includes(placeKey(site)) ? order.indexOf(placeKey(site)) : order.length);
  return [...own.values()]
    .map((same): readonly [Evidence, ...Evidence[]] => {
      const shown = same.find((site) => site.rule === rule) ?? same.find((site) => site.rule !== undefined) ?? same[0];
      const others = same.filter(({ fingerprint }) => fingerprint !== undefined && fingerprint !== shown.fingerprint);
      return [shown, ...new Map(others.map((site) => [site.fingerprint, site])).values()];
    })
    .sort(([a], [b]) => rank(a) - rank(b));
}
