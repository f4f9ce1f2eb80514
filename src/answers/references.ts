/** What an entry refers to: risks, and the code that its texts cite. */
import { numbersOf, type AnswersFile, type Citation } from '../../checklist/index.ts';
import { inlineCitations } from '../base/reviewer-text.ts';
import type { EntryValues } from './entry-edit.ts';
import { PROSE_KEYS } from './keys.ts';
import { formatLabel } from './labels.ts';
import { parsePlace } from './places.ts';

type RiskReferences = Pick<EntryValues, 'risk' | 'risks' | 'duplicateOf'>;

export function mapRiskIds<Values extends RiskReferences>(values: Values, map: (id: string) => string): Values {
  const { risk, risks, duplicateOf } = values;
  return {
    ...values,
    ...(risk && { risk: map(risk) }),
    ...(risks && { risks: [...new Set(risks.map(map))] }),
    ...(duplicateOf && { duplicateOf: map(duplicateOf) }),
  };
}

/** The distinct citations in the texts of an entry, as they are spelled there. */
export function citedSpellings(values: Pick<EntryValues, (typeof PROSE_KEYS)[number]>): readonly string[] {
  return [...new Set(PROSE_KEYS.flatMap((key) => inlineCitations(values[key] ?? '')))];
}

/** Reads what was typed by hand: a label becomes the id of its risk, and a citation in a text becomes a place without a digest. */
export function resolveReferences(file: AnswersFile): AnswersFile {
  const numbers = numbersOf(file.risks ?? []);
  const ids = new Map([...numbers].map(([id, number]) => [formatLabel('risks', number), id]));
  const withIds = <Entry extends EntryValues>(entry: Entry): Entry =>
    mapRiskIds(entry, (typed) => (numbers.has(typed) ? typed : (ids.get(typed.toUpperCase()) ?? typed)));
  const resolved = <Entry extends EntryValues>(entry: Entry): Entry => withTypedPlaces(withIds(entry));
  return {
    ...file,
    // The places of answers and dismissals decide verdicts, so their texts add none.
    ...(file.hotspots && { hotspots: file.hotspots.map(withIds) }),
    ...(file.triage && { triage: file.triage.map(withIds) }),
    ...(file.risks && { risks: file.risks.map(resolved) }),
    ...(file.conclusion && { conclusion: file.conclusion.map(resolved) }),
    ...(file.meeting && { meeting: resolved(file.meeting) }),
    ...(file.decisions && { decisions: file.decisions.map(resolved) }),
    ...(file.actions && { actions: file.actions.map(resolved) }),
    ...(file.dependencies && { dependencies: file.dependencies.map(resolved) }),
    ...(file.guidelines && { guidelines: file.guidelines.map(resolved) }),
  };
}

function withTypedPlaces<Entry extends EntryValues>(entry: Entry): Entry {
  const { places = [] } = entry;
  const cited = citedSpellings(entry).flatMap((inline): readonly Citation[] => {
    const place = places.find((one) => one.inline === inline) ?? parsePlace(inline);
    return typeof place === 'string' ? [] : [{ ...place, inline }];
  });
  return places.length + cited.length === 0 ? entry : { ...entry, places: [...explicitPlaces(places), ...cited] };
}

/** The places that no text put there. */
export function explicitPlaces(places: readonly Citation[] = []): readonly Citation[] {
  return places.filter(({ inline }) => inline === undefined);
}
