/** Whose name a changed risk carries. */
import type { EntryValues } from '../index.ts';
import { entryOf, type Entry } from './entries.ts';
import { joinNames, namesIn } from './names.ts';
import { changedKeys, type Request } from './request.ts';

interface Signing {
  readonly author: string | undefined;
  readonly date: string;
}

export function peopleOf({ by, confirmedBy, outcomeBy, alsoBy }: EntryValues): readonly string[] {
  return [by, confirmedBy, outcomeBy, ...namesIn(alsoBy)].filter((name): name is string => Boolean(name));
}

/** Whoever changes the judgement becomes its author. `alsoBy` keeps the names that would be lost. */
export function signedRisk(risk: Entry, before: readonly Entry[], request: Request, { author, date }: Signing): Entry {
  const earlier = before.find(({ section, id }) => section === 'risks' && id === risk.id)?.values;
  const signer = request.by ?? author;
  const onlyCorrectsAuthor = changedKeys(request).length === 0 && !request.confirm;
  if (earlier === undefined || signer === undefined || onlyCorrectsAuthor) return risk;
  const isJudged = changesJudgement(earlier, risk.values, request);
  // Only the risk of a chair can be withdrawn by an import, which must know who else worked on it.
  const isOfChair = before.some(({ section, values }) => section === 'imports' && values.by === earlier.by);
  if (!isJudged && !isOfChair) return risk;
  const signed: EntryValues = { ...risk.values, alsoBy: '', ...(isJudged && { by: signer, on: date, confirmedBy: '' }) };
  const others = new Set([...peopleOf(earlier), signer].filter((name) => !peopleOf(signed).includes(name)));
  return entryOf('risks', risk.id, { ...signed, alsoBy: joinNames(others) });
}

/** A draft is signed when it is confirmed, and `--confirm` signs as `confirmedBy`. */
function changesJudgement(earlier: EntryValues, { severity, title }: EntryValues, { seen, confirm }: Request): boolean {
  return (severity !== earlier.severity || title !== earlier.title) && (seen !== undefined || !(earlier.proposed ?? confirm));
}
