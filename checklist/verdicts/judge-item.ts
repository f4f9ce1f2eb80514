import type { Item } from '../guidelines/item.ts';
import type { Evidence, ItemReview, ReviewedHotspot, SiteCount } from '../model/review.ts';
import { gapsAffecting } from '../scope/blind-spots.ts';
import type { Reviewed } from '../scope/reviewed.ts';
import { sitesOf } from './item-sites.ts';
import { leanOf } from './leans.ts';
import { concernsBackgroundWork, countSubjects, nothingSeen } from './subjects.ts';

/** Answers one item from the sites that speak for it, and any `further` evidence. */
export function judgeItem(item: Item, reviewed: Reviewed, further: readonly Evidence[] = []): ItemReview {
  const { id, title, question } = item;
  const failing = further.filter(({ verdict }) => verdict === 'breaks');
  const evidence = [...failing, ...sitesOf(item, reviewed), ...further.filter((site) => !failing.includes(site))];
  const sites = countSites(evidence);
  const hotspots = reviewed.hotspots.filter(({ items }) => items.includes(id));
  const found = withHotspots(item, answer(item, sites, reviewed), hotspots);
  const because = found.because + dismissalNote(evidence);
  const judged = { id, title, question, sites, evidence, ...found, because, ...(hotspots.length > 0 && { hotspots }) };
  const lean = judged.verdict === 'n/a' || judged.verdict === 'pass' ? undefined : leanOf(item, reviewed);
  return lean ? { ...judged, lean } : judged;
}

function dismissalNote(evidence: readonly Evidence[]): string {
  const dismissed = evidence.filter(({ dismissedBy }) => dismissedBy !== undefined).length;
  return dismissed === 0 ? '' : ` A reviewer dismissed ${dismissed}.`;
}

type Answer = Pick<ItemReview, 'verdict' | 'because' | 'open' | 'undecided'>;

function answer(item: Item, sites: SiteCount, reviewed: Reviewed): Answer {
  if (sites.breaks > 0) return withOpen(item, 'fail', `${sites.breaks} of ${sites.total} ${sites.breaks === 1 ? 'fails' : 'fail'}.`);
  const off = (item.rules ?? []).map(({ rule }) => rule).filter((rule) => !reviewed.rules.includes(rule));
  if (off.length > 0) return notChecked(item, `Not checked: ${off.join(' and ')} did not run.`);
  if (item.check && !reviewed.hasSystem) return notChecked(item, 'Not checked: this analysis has no model of the system.');
  const found = sites.total === 0 ? withoutEvidence(item, reviewed) : withoutFailure(item, sites);
  const gaps = gapsAffecting(item, reviewed.gaps);
  const packages = gaps.flatMap(({ name }) => name ?? []);
  const named = packages.length === 0 ? '' : ` Not in the catalog: ${packages.join(', ')}.`;
  const [gap, ...more] = found.verdict === 'review' || found.verdict === 'partial' ? [] : gaps;
  if (gap === undefined) return { ...found, because: found.because + named };
  const where = `${gap.path === '.' ? gap.kind : gap.path}${more.length > 0 ? ` and ${more.length} more` : ''}`;
  return withOpen(item, 'partial', `${found.because} A blind spot could change that: ${where}.${named}`);
}

function withHotspots(item: Item, found: Answer, hotspots: readonly ReviewedHotspot[]): Answer {
  const open = hotspots.filter(({ status }) => status === 'open').length;
  if (open === 0 || found.verdict === 'fail') return found;
  const note = `${open === 1 ? '1 hotspot is' : `${open} hotspots are`} open.`;
  const because = found.verdict === 'n/a' ? note : `${found.because} ${note}`;
  return found.verdict === 'review' ? { ...found, because } : withOpen(item, 'partial', because);
}

function withoutFailure(item: Item, sites: SiteCount): Answer {
  const proven = `${sites.holds} of ${sites.total} ${sites.holds === 1 ? 'passes' : 'pass'}`;
  if (sites.unknown > 0) return withOpen(item, 'partial', `${proven}; ${sites.unknown === 1 ? '1 is' : `${sites.unknown} are`} unknown.`);
  const because =
    sites.accepted > 0
      ? `${sites.accepted} of ${sites.total} ${sites.accepted === 1 ? 'fails and is' : 'fail and are'} accepted.`
      : `${proven}.`;
  if (item.open) return leftOpen(item, `${because} The rest ${item.needsPerson ? 'needs a person' : 'is not checked by this tool'}.`);
  return { verdict: sites.accepted > 0 ? 'accepted' : 'pass', because: because + basisOfPass(item, sites) };
}

/** Clocks, locks and retries are often hand-written, in forms that no rule recognises. */
function basisOfPass({ subject }: Item, { total }: SiteCount): string {
  if (subject === undefined || subject === 'dependency') return '';
  return ` This rests on ${total} ${total === 1 ? 'site' : 'sites'}; others may be unrecognised.`;
}

function withoutEvidence(item: Item, reviewed: Reviewed): Answer {
  const { subject, open, check, whenEmpty } = item;
  const inBackground = concernsBackgroundWork(item, reviewed);
  if (inBackground && !open) return notChecked(item, 'Not checked for the background work that was seen.', 'The table of background work.');
  if (!inBackground && subject && countSubjects(reviewed)[subject] === 0) return { verdict: 'n/a', because: nothingSeen[subject] };
  if (open) return leftOpen(item, item.needsPerson ? 'Only a person can answer.' : 'Not checked by this tool.');
  if (subject === 'dependency' && reviewed.sites.every(({ deadlines }) => deadlines.length === 0)) {
    return notChecked(item, 'Other systems are called through clients that were not found.');
  }
  if (item.whenUnrecognised !== undefined) return notChecked(item, item.whenUnrecognised);
  if (whenEmpty !== undefined) return { verdict: 'n/a', because: whenEmpty };
  if (check && subject) return notChecked(item, `Not checked for the kinds of ${subject} that were seen.`);
  return { verdict: 'n/a', because: item.suppressions ? 'No suppression was seen.' : 'No code of that kind was seen.' };
}

function withOpen({ open }: Item, verdict: ItemReview['verdict'], because: string): Answer {
  return open ? { verdict, because, open } : { verdict, because };
}

function leftOpen(item: Item, because: string): Answer {
  return { ...withOpen(item, 'review', because), undecided: item.needsPerson ? 'needs-person' : 'not-checked' };
}

function notChecked({ open, question, subject }: Item, because: string, place?: string): Answer {
  const lookAt = subject === 'clock' ? 'Code that sorts or compares timestamps.' : 'The code behind the rows of the dependency table.';
  return {
    verdict: 'review',
    because,
    open: open ?? { question, lookAt: place ?? lookAt },
    undecided: 'not-checked',
  };
}

/** Counts evidence by verdict. */
export function countSites(evidence: readonly Evidence[]): SiteCount {
  const count = (verdict: Evidence['verdict']): number => evidence.filter((site) => site.verdict === verdict).length;
  return { total: evidence.length, breaks: count('breaks'), accepted: count('accepted'), unknown: count('unknown'), holds: count('holds') };
}
