/** Keeps `data-state` and `data-edited` current on the elements that show a field's state. */
import type { Statement } from '../../../../model/page-record.ts';
import { all } from '../dom.ts';
import { lackOf } from './edit.ts';
import { fields, prefilled } from './page-data.ts';
import { edits } from './storage.ts';
import { isSame } from './values.ts';

interface Mark {
  readonly element: HTMLElement;
  readonly key: string;
  readonly recorded: string;
}

const STATES: Readonly<Record<string, string>> = { fine: 'settled', risk: 'risk', dismiss: 'dismissed' };
let marks: readonly Mark[] | undefined;

/** The box that ends a recorded risk, once that answer is complete. */
export function endOfRisk(key: string): string | undefined {
  const edit = edits.get(key);
  return edit?.kind === 'risk' && edit.values.choice && !lackOf(edit) ? edit.values.choice : undefined;
}

/** A dismissal that the chair keeps after someone reopened it closes its places again. */
function isDismissedAgain(key: string): boolean {
  if (!key.startsWith('dismiss ')) return false;
  const isAbout = ({ about }: Pick<Statement, 'about'>): boolean => about.some((id) => id.includes('@') && key === `dismiss dismiss:${id}`);
  return [...edits.values()].some(({ kind, replaces, shown = [] }) => kind === 'dismissal' && replaces && shown.some(isAbout));
}

/** Undefined if the input says what the record says. A problem is dismissed once all its places are. So is a risk that ends in any way. */
export function editedState(key: string): string | undefined {
  const sites = fields.get(key)?.sites ?? [];
  if (sites.length > 0 && sites.every((site) => editedState(site) === 'dismissed')) return 'dismissed';
  const edit = edits.get(key);
  const raisedAt = fields.get(key)?.raisedAt ?? [];
  const losesPlaces = raisedAt.length > 0 && raisedAt.every((place) => ['settled', 'open'].includes(editedState(place) ?? ''));
  if (losesPlaces || endOfRisk(key) !== undefined || isDismissedAgain(key)) return 'dismissed';
  if (edit === undefined || isSame(edit.kind, edit.values, prefilled(key))) return undefined;
  const { choice = '' } = edit.values;
  if (edit.kind === 'rating' || edit.kind === 'outcome') return lackOf(edit) ? undefined : choice;
  return lackOf(edit) ? 'waiting' : (STATES[choice] ?? 'open');
}

/** A place is asked again once its risk is fixed, or is withdrawn together with its places. Any other end of the risk settles it. */
function stateAfterRisk(place: string, risk: string | undefined): string | undefined {
  const end = risk === undefined ? undefined : endOfRisk(`risk ${risk}`);
  if (end === undefined) return undefined;
  const goesWithRisk = end === 'withdraw' && fields.get(`risk ${risk ?? ''}`)?.raisedAt?.includes(place) === true;
  return end === 'fixed' || goesWithRisk ? 'open' : 'settled';
}

function findMarks(): readonly Mark[] {
  const keys = new Map([...fields].flatMap(([key, { shownBy = [key] }]) => shownBy.map((name) => [name, key] as const)));
  return all('[data-of]').map((element) => ({
    element,
    key: keys.get(element.dataset.of ?? '') ?? '',
    recorded: element.dataset.state ?? '',
  }));
}

export function showStates(): void {
  marks ??= findMarks();
  for (const { element, key, recorded } of marks) {
    const edited = editedState(key) ?? stateAfterRisk(key, element.dataset.risk);
    if (element.dataset.state !== (edited ?? recorded)) element.dataset.state = edited ?? recorded;
    element.toggleAttribute('data-edited', edited !== undefined);
  }
}
