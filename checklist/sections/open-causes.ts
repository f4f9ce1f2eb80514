/** Groups the open items by what they wait on. It changes no verdict. */
import { guidelines } from '../guidelines/index.ts';
import type { Item } from '../guidelines/item.ts';
import { placeOf } from '../model/place.ts';
import type { Evidence, ItemReview, OpenCause, ReviewedAnswer, ReviewedHotspot } from '../model/review.ts';
import { printedId } from '../model/short-id.ts';
import { gapsAffecting } from '../scope/blind-spots.ts';
import type { Gap } from '../scope/gap.ts';
import type { Reviewed } from '../scope/reviewed.ts';

/** Items with equal causes form a group. */
type Cause = Omit<OpenCause, 'items'>;

const ANSWER = '`fallacies answer ITEM --answer yes|no --why REASON`';
/** New evidence can leave an item open for another reason. */
const ANSWER_THE_REST = `Answer what stays open: ${ANSWER}.`;
const KINDS: readonly OpenCause['kind'][] = [
  'hotspot',
  'blind-spot',
  'no-manifest',
  'unknown-site',
  'unrecognised',
  'not-checked',
  'needs-person',
];

/** The causes of two or more items. An item with an answer that does not count waits on that answer, and so stands alone. */
export function openCauses(judged: readonly ItemReview[], answers: readonly ReviewedAnswer[], { gaps }: Reviewed): readonly OpenCause[] {
  const groups = new Map<string, OpenCause>();
  for (const item of guidelines.flatMap(({ items }) => items)) {
    const result = judged.find(({ id }) => id === item.id);
    const cause = result && !answers.some((given) => given.item === item.id) ? causeOf(item, result, gaps) : undefined;
    if (cause === undefined) continue;
    const key = JSON.stringify(cause);
    groups.set(key, { ...cause, items: [...(groups.get(key)?.items ?? []), item.id] });
  }
  return [...groups.values()]
    .filter(({ items }) => items.length > 1)
    .sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || b.items.length - a.items.length);
}

/** Undefined unless one cause explains all of the item's unknown sites and open hotspots. */
function causeOf(item: Item, result: ItemReview, gaps: readonly Gap[]): Cause | undefined {
  const { verdict, evidence, hotspots = [] } = result;
  if (verdict !== 'partial' && verdict !== 'review') return undefined;
  const unknown = evidence.filter((site) => site.verdict === 'unknown');
  const open = hotspots.filter(({ status }) => status === 'open');
  if (open.length > 0) return unknown.every((site) => open.some((hotspot) => isAt(hotspot, site))) ? ofHotspots(open) : undefined;
  if (unknown.length > 0) return ofUnknownSites(unknown);
  return verdict === 'partial' ? ofGaps(gapsAffecting(item, gaps)) : ofUndecided(result);
}

function isAt({ location }: ReviewedHotspot, { path, line }: Evidence): boolean {
  return location.path === path && location.start.line === line;
}

function ofHotspots(open: readonly ReviewedHotspot[]): Cause {
  const [first, ...others] = open;
  const ids = open.map(({ fingerprint }) => printedId(fingerprint));
  const command = `\`fallacies answer ${others.length === 0 ? ids.join('') : 'ID'} --answer yes|no --why REASON\``;
  return {
    kind: 'hotspot',
    what: `${others.length === 0 ? 'An open hotspot' : `${open.length} open hotspots, such as`}: ${first?.question ?? ''}`,
    step: `${others.length === 0 ? 'Answer it' : `Answer each of ${ids.join(', ')}`}: ${command}. ${ANSWER_THE_REST}`,
    places: distinctLines(open.map(({ location }) => placeOf(location))),
  };
}

function ofUnknownSites(sites: readonly Evidence[]): Cause | undefined {
  if (sites.every(({ needsManifest }) => needsManifest)) {
    const services = [...new Set(sites.flatMap((site) => site.services ?? []))].sort();
    const step = `Pass the Kubernetes manifests: \`fallacies review --manifests FILE\`. ${ANSWER_THE_REST}`;
    return { kind: 'no-manifest', what: `No Kubernetes manifest was found for ${services.join(', ')}.`, step, places: [] };
  }
  const [note, ...others] = new Set(sites.map((site) => site.note));
  if (note === undefined || others.length > 0) return undefined;
  const what = note.endsWith('.') ? note : `Unknown: ${note}.`;
  return { kind: 'unknown-site', what, step: `Read the code, then answer each item: ${ANSWER}.`, places: distinctLines(sites) };
}

function ofGaps(gaps: readonly Gap[]): Cause | undefined {
  const [first, ...others] = gaps;
  if (first === undefined) return undefined;
  const names = [...new Set(gaps.map(({ kind, name }) => (name === undefined ? kind : `${kind} ${name}`)))];
  const remedies = [...new Set(gaps.flatMap(({ remedy }) => remedy ?? []))];
  return {
    kind: 'blind-spot',
    what: others.length === 0 ? `A blind spot (${first.kind}): ${first.reason}` : `${gaps.length} blind spots: ${names.join(', ')}.`,
    step:
      remedies.length > 0
        ? [...remedies, ANSWER_THE_REST].join(' ')
        : `Read what the analysis could not, then answer each item: ${ANSWER}.`,
    places: distinctLines(gaps.filter(({ path }) => path !== '.').map(({ path, line = 1 }) => ({ path, line }))),
  };
}

function ofUndecided({ appliesBecause, undecided }: ItemReview): Cause {
  if (appliesBecause !== undefined) {
    const what = `No rule decided the ${appliesBecause.feature}.`;
    const step = `Read that code and others like it, then answer each item: ${ANSWER}.`;
    return { kind: 'unrecognised', what, step, places: distinctLines([appliesBecause.at]) };
  }
  return undecided === 'needs-person'
    ? { kind: 'needs-person', what: 'Only a person can answer.', step: `Ask the team, then answer each item: ${ANSWER}.`, places: [] }
    : {
        kind: 'not-checked',
        what: 'This tool does not check these, or only in part.',
        step: `Read the code, then answer each item: ${ANSWER}.`,
        places: [],
      };
}

function distinctLines(places: OpenCause['places']): OpenCause['places'] {
  return [...new Map(places.map(({ path, line }) => [`${path}:${line}`, { path, line }])).values()];
}
