/** Shows an open entry with its code. */
import type { Citation } from '../../../../checklist/index.ts';
import { formatPlace } from '../../../answers/index.ts';
import { redactedLines } from '../../../report/index.ts';
import { sourceReader } from '../../check/source-reader.ts';
import { isLost, type CodeBase } from '../cited-places.ts';
import { describeMember, type OpenEntry } from '../open-entries.ts';
import type { Dialog } from './dialog.ts';

const LABELS: Readonly<Record<OpenEntry['kind'], string>> = {
  draft: 'Draft',
  stale: 'Recheck',
  invalid: 'Problem with',
  hotspot: 'Hotspot',
  item: 'Item',
  risk: 'Risk',
};

/** Lines on each side of a place. The first view has to fit on a screen with its menu. */
const CONTEXT = { first: 3, more: 15 };
const LISTED_PLACES = 5;

export function showEntry(entry: OpenEntry, progress: string, dialog: Dialog, code: CodeBase): void {
  const { kind, ids, title, details, places, members = [] } = entry;
  const name = ids.length > 1 ? `group of ${ids.length}` : ids.join('');
  dialog.say('step', [`${LABELS[kind]} ${name} (${progress})`, title, ...details]);
  const [first, ...others] = places;
  if (first) showCode(first, CONTEXT.first, dialog, code);
  const isGroup = kind === 'hotspot' && members.length > 1;
  dialog.say('message', isGroup ? members.map((member) => describeMember(entry, member)) : otherPlaces(others));
}

function otherPlaces(others: readonly Citation[]): readonly string[] {
  const unlisted = others.length - LISTED_PLACES;
  const listed = others.slice(0, LISTED_PLACES).map((place) => `also ${formatPlace(place)}`);
  return unlisted > 0 ? [...listed, `and ${unlisted} more`] : listed;
}

export function showMoreCode({ places }: OpenEntry, dialog: Dialog, code: CodeBase): void {
  for (const place of places) showCode(place, CONTEXT.more, dialog, code);
}

function showCode(place: Citation, context: number, dialog: Dialog, { root }: CodeBase): void {
  const { line, endLine = line } = place;
  const first = Math.max(1, line - context);
  const last = Math.min(endLine, line + 2 * context) + context;
  const lines = linesOf(place, root)
    .slice(first - 1, last)
    .map((one) => one.replaceAll('\t', '  '));
  const indent = Math.min(...lines.map((one) => one.search(/\S/)).filter((column) => column !== -1));
  const rows = lines.map((one, index) => {
    const number = first + index;
    return `${number >= line && number <= endLine ? '>' : ' '} ${String(number).padStart(String(last).length)}  ${one.slice(indent)}`;
  });
  dialog.code(formatPlace(place), rows);
}

/** As in `check`, code keeps its strings and comments. A kind of file that reports never quote, such as .env, is not shown. */
function linesOf(place: Citation, root: string): readonly string[] {
  const text = isLost(place) ? undefined : sourceReader(root)(place.path);
  if (text === undefined || redactedLines(place.path, text) === undefined) return [];
  return text.trimEnd().split(/\r\n|[\n\r\u2028\u2029]/);
}
