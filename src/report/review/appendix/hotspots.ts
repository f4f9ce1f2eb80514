/** The hotspots of a review. */
import type { ItemReview, Review, ReviewedHotspot } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import type { ListItem, Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';

const MAX_ITEMS = 3;

const TITLES: Readonly<Record<ReviewedHotspot['source'], string>> = {
  'keyless-payment': 'payments without a key',
  'expiring-lock': 'Expiring locks with unknown fencing',
  'leader-deadline': 'leaders without a deadline',
  'lock-write': 'possible locks',
  'lock-delete': 'possible lock releases',
  'session-lock': 'session locks on an unknown connection',
  'unguarded-schedule': 'unguarded schedules',
  'status-claim': 'claims by status',
  'write-back': 'values read and written back',
  'clock-order': 'ordering by timestamp',
  'clock-key': 'clock readings in keys',
  'retried-write': 'retried writes',
  'consumer-write': 'writes in consumers',
  'retried-post': 'retried requests',
  'transaction-await': 'awaits in transactions',
  'unfiltered-instances': 'lookups that list failing instances',
  'kept-instances': 'addresses kept from start-up',
  'untraced-removal': 'registrations with no proved removal',
  'endless-default': 'activities with no retry limit',
  'failure-pause': 'possible retries',
  'url-timeout': 'timeouts left to a database URL',
  'uncatalogued-client': 'clients outside the catalog',
  'unseen-client': 'clients created elsewhere',
  'unknown-fanout': 'fan-outs of unknown size',
  'unused-code': 'code that seems unused',
};

const isOpen = ({ status }: ReviewedHotspot): boolean => status === 'open';

/** One sentence for the opening page. A hotspot under several items counts once. */
export function hotspotNotes({ guidelines }: Review): readonly string[] {
  const items = guidelines.flatMap((guideline) => guideline.items).filter(({ hotspots = [] }) => hotspots.some(isOpen));
  const open = new Set(items.flatMap(({ hotspots = [] }) => hotspots.filter(isOpen)).map(({ fingerprint }) => fingerprint));
  return open.size === 0
    ? []
    : [
        `${count(open.size, 'open hotspot')} (${items.length === 1 ? 'item' : 'items'} ${firstOf(
          items.map(({ id }) => id),
          MAX_ITEMS,
        )}).`,
      ];
}

/** The open hotspots of an item by source, then the settled ones. Confirmed and accepted ones are listed as evidence. */
export function listHotspots({ hotspots = [] }: ItemReview, markup: Markup): readonly ListItem[] {
  const settled = hotspots.filter(({ status }) => status === 'settled');
  const open = [...groupBy(hotspots.filter(isOpen), ({ source }) => TITLES[source])].map(([title, group]) =>
    listGroup(`Hotspots: ${title}`, group, markup),
  );
  return settled.length === 0 ? open : [...open, listGroup('Settled hotspots', settled, markup)];
}

/** Hotspots with one cause share the question of the first, unless their answers differ. */
export function byCause(hotspots: readonly ReviewedHotspot[]): readonly (readonly [ReviewedHotspot, ...ReviewedHotspot[]])[] {
  return [...groupBy(hotspots, ({ cause, fingerprint, note }) => [cause ?? fingerprint, note].join('\n')).values()];
}

function listGroup(title: string, group: readonly ReviewedHotspot[], markup: Markup): ListItem {
  const { text, code, strong, place, rule, limits } = markup;
  const shown = group.slice(0, limits.evidence);
  const placeOf = ({ location }: ReviewedHotspot): string => place({ path: location.path, line: location.start.line });
  const listed = byCause(shown).map((same) => {
    const [first, ...others] = same;
    const said = text([first.question, first.note].filter(Boolean).join(' '));
    return {
      services: same.flatMap(({ services = [] }) => services),
      content: `${placeOf(first)}: ${said} ${rule(first.rule)} ${code(first.fingerprint)}`,
      children: others.map((other) => ({ content: `Also at ${placeOf(other)} ${code(other.fingerprint)}` })),
    };
  });
  const omitted = group.length - shown.length;
  return {
    content: strong(`${title} (${group.length})`),
    children: omitted > 0 ? [...listed, { content: `${omitted} more in the JSON review.` }] : listed,
  };
}
