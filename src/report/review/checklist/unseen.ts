/** What the analysis did not see. */
import type { BlindSpot, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { type Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { spaced, withCodeSpans } from '../prose.ts';

const MAX_NAMED = 4;
const MAX_PACKAGES = 8;
const VISIBLE_GAPS = 2;
const LIMITS = 'Static analysis misses most lock, clock and idempotency bugs, and all calls through libraries that it does not know.';

const CLIENT_PACKAGES: ReadonlySet<string> = new Set(['unknown store package', 'unknown queue package', 'unknown client package']);

/** For the top of the page: the stores, queues, payment providers and unknown client packages whose calls were not followed. Empty if there are none. */
export function mainGaps({ blindSpots = [], serviceDependencies = [] }: Review, markup: Markup): string {
  const { text, code, strong } = markup;
  const nothing = blindSpots.find(({ kind }) => kind === 'nothing judged');
  if (nothing) return strong(nothing.reason);
  const names = new Map<string, string>();
  for (const spot of blindSpots) {
    const peer = serviceDependencies.find(
      ({ at, peerKind, payments = false }) =>
        spot.kind === 'untraced client' &&
        (payments || ['database', 'cache', 'broker'].includes(peerKind)) &&
        at.some(({ path, line }) => path === spot.path && line === spot.line),
    )?.peer;
    const name = CLIENT_PACKAGES.has(spot.kind) ? spot.package && code(spot.package) : peer && text(peer);
    if (name !== undefined && !names.has(name)) names.set(name, `${name} (${where(spot, markup)})`);
  }
  if (names.size === 0) return '';
  return `${strong('Not followed:')} calls through ${firstOf([...names.values()], MAX_NAMED)}. The lists below may lack what runs through them.`;
}

export function unseenBlocks({ blindSpots = [], unseenWork = [], services = [] }: Review, markup: Markup): readonly string[] {
  const { text, code, place, paragraph, list, fold } = markup;
  const packages = [...new Set(blindSpots.flatMap((spot) => spot.package ?? []))];
  const foreign = services.filter(({ analysed }) => !analysed).map(({ name, language }) => `${name} (${language})`);
  const variants = [...new Set(services.flatMap(({ variant }) => variant?.others ?? []))];
  const gaps = [
    ...unseenWork.map(({ at, what }) => spaced(place(at), text(what))),
    ...blindSpots
      // The paragraph names the packages.
      .toSorted((a, b) => Number(a.package !== undefined) - Number(b.package !== undefined) || b.blocks.length - a.blocks.length)
      .map((spot) =>
        spaced(
          spot.path !== '.' && where(spot, markup),
          spot.kind === 'source file' && 'was not fully read:',
          withCodeSpans(spot.reason, markup),
        ),
      ),
  ];
  const items = gaps.map((content) => ({ content }));
  const visible = Math.min(VISIBLE_GAPS, gaps.length - blindSpots.filter((spot) => spot.package !== undefined).length);
  return [
    paragraph(
      spaced(
        LIMITS,
        packages.length > 0 &&
          `Calls through ${count(packages.length, 'package')} may be missed: ${firstOf(packages.map(code), MAX_PACKAGES)}.`,
        foreign.length > 0 && text(`Services that were not read: ${firstOf(foreign, MAX_NAMED)}.`),
        variants.length > 0 && text(`Deployment files that were not judged: ${firstOf(variants, MAX_NAMED)}.`),
      ),
    ),
    list(items.slice(0, visible)),
    items.length > visible ? fold(count(items.length - visible, visible > 0 ? 'more gap' : 'gap'), list(items.slice(visible))) : '',
  ];
}

function where({ path, line }: BlindSpot, { code, place }: Markup): string {
  return line === undefined ? code(path) : place({ path, line });
}
