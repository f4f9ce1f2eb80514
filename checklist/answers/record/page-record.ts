/** What a page needs of the answers file, to tell a browser's answers that were recorded from those that are in conflict. */
import { groupBy } from '../../../src/base/group-by.ts';
import { namesFingerprint } from '../../../src/base/short-id.ts';
import { openCitations, type Citations } from '../../citations/index.ts';
import { BOX_OF_OUTCOME, type Obstacles, type PageRecord, type Statement } from '../../model/page-record.ts';
import type { Review } from '../../model/review.ts';
import { formatPlace, GUIDELINE_IDS, namesFinding, type EntryValues } from '../index.ts';
import { Authors, type Part } from './authored-parts.ts';
import { lineToday } from './dismissed-lines.ts';
import { recordedIds, type Entry } from './entries.ts';
import { obstacleTo } from './obstacles.ts';
import { currentId } from './page-places.ts';
import { receiptsIn } from './save-history.ts';
import { hasOnlyPageTexts } from './saved-risks.ts';
import { entriesOf, readToken } from './seen-tokens.ts';
import { hashOfAnswer, storedAnswer } from './seen.ts';

export function pageRecord(review: Review, root: string, citations: Citations = openCitations(root)): PageRecord {
  const entries = entriesOf(review, root);
  const obstacles = (id: string, token: string): Obstacles | undefined => {
    const seen = readToken(id, token);
    const entry = seen && storedAnswer(seen.section, seen.ids[0], entries, review);
    if (seen === undefined || entry === undefined) return undefined;
    const [giving, withdrawing] = [false, true].map((remove) =>
      obstacleTo({ ids: [id], seen, remove }, entry, { review, citations, date: review.date }),
    );
    return (giving ?? withdrawing) === undefined ? undefined : { giving, withdrawing };
  };
  const endsWithPlaces = (id: string): boolean =>
    entries.some((entry) => entry.section === 'risks' && entry.id === id && hasOnlyPageTexts(entry, entries, review));
  return { receipts: receiptsIn(entries, review.service), statements: statementsOf(entries, review, citations), obstacles, endsWithPlaces };
}

function statementsOf(entries: readonly Entry[], review: Review, citations: Citations): readonly Statement[] {
  const authors = new Authors(entries, review.service);
  const sitesOf = siteFinder(review, citations);
  return entries.filter(listedIn(review)).flatMap((entry) => {
    const ids = recordedIds(entry).flatMap((id) => [id, currentId(id, review)]);
    const state = hashOfAnswer(entry, entries);
    return authors.partsOf(entry).map((part): Statement => {
      const { said, place, by, on } = part;
      const isAboutCode = entry.section === 'triage' && (said.dismissed ?? said.risk) !== undefined;
      const about = [...new Set([...ids, ...(isAboutCode ? sitesOf(currentId(entry.id, review), part) : [])])];
      return { about, values: inputsOf(said, entry), where: place && formatPlace(place), by, on, state };
    });
  });
}

/** The page of one service has no words of the others. */
function listedIn(review: Review): (entry: Entry) => boolean {
  const { triage = [], reviewerRisks = [], closedRisks = [], hotspotAnswers = [] } = review;
  const listed = new Set([
    ...[...triage, ...reviewerRisks, ...closedRisks].map(({ id }) => id),
    ...hotspotAnswers.map(({ fingerprint }) => fingerprint),
    ...GUIDELINE_IDS,
    'meeting',
  ]);
  return ({ id }) => listed.has(id) || listed.has(currentId(id, review));
}

/** Gives the problem that a dismissal or cover is about, and each of its places in both forms that a page uses. */
function siteFinder({ guidelines }: Review, citations: Citations): (id: string, part: Part) => readonly string[] {
  const sites = guidelines.flatMap(({ items }) => items.flatMap(({ evidence }) => evidence.filter(({ risk }) => risk !== undefined)));
  const byLine = groupBy(sites, ({ risk = '', path, line }) => `${risk}@${path}:${line}`);
  return (id, { place }) => {
    const own = place
      ? (byLine.get(`${id}@${lineToday(place, citations).key}`) ?? [])
      : sites.filter(({ risk, fingerprint = '' }) => (namesFinding(id) ? namesFingerprint(id, fingerprint) : risk === id));
    return own.flatMap(({ risk = '', path, line, fingerprint }) => [
      risk,
      `${risk}@${path}:${line}`,
      ...(fingerprint === undefined ? [] : [`${risk}@${fingerprint}`]),
    ]);
  };
}

function inputsOf(said: EntryValues, { section }: Entry): Statement['values'] {
  const { dismissed, risk, outcome, rating, verdict, answer, why = dismissed, title, severity, owner, due, expires } = said;
  const ofDismissal = dismissed && (section === 'triage' ? 'dismiss' : 'fine');
  const ofAnswer = answer === 'no' ? 'risk' : answer;
  const choice = ofDismissal ?? (outcome && BOX_OF_OUTCOME[outcome]) ?? rating ?? verdict ?? ofAnswer ?? (risk && `covered by ${risk}`);
  return { choice, why, title, severity, owner, due, expires };
}
