/** Migrates an edit that 0.19.0 or earlier saved. It notes only its first file, whose receipt a later import has often replaced. */
import { isWithdrawal, type Edit } from './edit.ts';
import { data, receiptsFrom } from './page-data.ts';
import { givenNames, textOf } from './values.ts';

/** Gives it the later files of its browser that must have had it. `lastSaved` may not have been imported yet. */
export function withLaterSaves(edit: Edit, browser: string | undefined, lastSaved: string | undefined): Edit {
  const { savedAt, savedAgain } = edit;
  if (savedAt === undefined || savedAgain !== undefined) return edit;
  const since = browser === undefined ? [] : receiptsFrom(browser).filter(({ saved }) => saved >= savedAt);
  const isCertain = wasNeverSetAside(edit) && since.every(({ refused }) => refused?.length === 0);
  return { ...edit, savedAgain: isCertain ? [...since.map(({ saved }) => saved), lastSaved ?? savedAt] : [] };
}

/**
 * A file left out what its page listed as a conflict, and the receipt of that refusal may be gone too.
 * Those releases never listed an added risk, the withdrawal of the chair's own answer, or a dismissal whose reason is in the record.
 */
function wasNeverSetAside(edit: Edit): boolean {
  const { kind, id, values, removes } = edit;
  if (kind === 'added' || (isWithdrawal(edit) && !removes)) return true;
  const [, subject] = /^dismiss(?:al)?:(.*)/s.exec(id) ?? [];
  if (subject === undefined || !givenNames(kind, values).includes('why')) return false;
  // The entry is named after the problem or the finding, and joins the reasons of its places.
  const reasons = subject.split('@').map((name) => textOf(data.recorded[`dismissal dismissal:${name}`]?.values ?? {}, 'why'));
  return `; ${reasons.join('; ')}; `.includes(`; ${textOf(values, 'why')}; `);
}
