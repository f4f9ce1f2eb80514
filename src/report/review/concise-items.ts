/** The items of the checklist for a report that states each finding and hotspot once, and refers to it afterwards. */
import type { Evidence, ItemReview, Place, Review, ReviewedHotspot } from '../../../checklist/index.ts';
import { sentencesOf } from '../sentences.ts';
import { groupBy } from './group-by.ts';
import { byCause } from './hotspots.ts';
import { failureLabel, idOf, reviewerRiskAt } from './item-evidence.ts';
import type { ListItem, Markup } from './markup.ts';
import { firstOf, placeLabel, printedId } from './phrases.ts';

const EXAMPLES = 3;

/** Reasons that say no more than the verdict `review` does. */
const PLAIN_REASONS: ReadonlySet<string> = new Set(['Not checked by this tool.', 'Only a person can answer.']);

/** What is said about one place. */
interface Statement {
  readonly label: string;
  readonly message: string;
  readonly at: Pick<Place, 'path' | 'line'>;
  readonly id?: string | undefined;
  readonly rule?: string | undefined;
  /** The risk or question above the checklist that says it, as markup. */
  readonly statedIn?: string | undefined;
}

interface Description extends Pick<ItemReview, 'verdict'> {
  readonly titles: readonly string[];
  readonly grounds: string;
  readonly lines: readonly string[];
}

/** The result remembers what it has stated, so it must get the items in the order of the report. */
export function conciseItems(review: Review, markup: Markup): (items: readonly ItemReview[]) => readonly ListItem[] {
  const { text, strong, place, limits } = markup;
  const firstItems = new Map<string, string>();
  const keyOf = ({ label, message, at, id }: Statement): string => [label, message, placeLabel(at), id].join('\n');
  const referenceTo = (statement: Statement): string | undefined => statement.statedIn ?? firstItems.get(keyOf(statement));

  const describe = (item: ItemReview): Description => {
    const { id, title, verdict, evidence, hotspots = [], lean } = item;
    const lists = [
      failures(item, review, markup),
      unknowns(item),
      ...['open', 'settled'].map((wanted) =>
        byCause(hotspots.filter(({ status }) => status === wanted)).flatMap((same) =>
          same.map((one) => ofHotspot({ ...one, question: same[0].question }, review)),
        ),
      ),
    ];
    const references = new Set(lists.flat().flatMap((statement) => referenceTo(statement) ?? []));
    const lines = lists.flatMap((statements) => {
      const unstated = statements.filter((statement) => referenceTo(statement) === undefined);
      const groups = groupAlike(unstated).slice(0, limits.evidence);
      for (const statement of groups.flatMap((group) => group.slice(0, limits.evidence)))
        firstItems.set(keyOf(statement), `item ${text(id)}`);
      const omitted = unstated.length - groups.flat().length;
      const listed = groups.map((group, index) => groupLine(group, groups[index - 1]?.[0], markup));
      return omitted > 0 ? [...listed, `${omitted} more in the JSON review.`] : listed;
    });
    const passing = new Set(verdict === 'pass' ? evidence.filter((site) => site.verdict === 'holds').map(place) : []);
    const parts = [
      ...[...reasonAndQuestion(item), ...(lean?.because ?? [])].map(text),
      references.size > 0 && `See ${[...references].join(', ')}.`,
      firstOf([...passing], EXAMPLES),
    ];
    return { verdict, titles: [`${id} ${title}.`], grounds: parts.filter(Boolean).join(' '), lines };
  };
  return (items) =>
    joinNeighbours(items.map(describe)).map(({ verdict, titles, grounds, lines }) => ({
      content: [markup.verdict(verdict), ...titles.map(strong), grounds].join(' '),
      children: lines.map((content) => ({ content })),
    }));
}

/** Consecutive items share a line if everything that is said of them is equal. */
function joinNeighbours(descriptions: readonly Description[]): readonly Description[] {
  return descriptions.reduce<readonly Description[]>((joined, next) => {
    const last = joined.at(-1);
    const isEqual = last?.verdict === next.verdict && last.grounds === next.grounds && last.lines.length + next.lines.length === 0;
    return isEqual ? joined.with(-1, { ...last, titles: [...last.titles, ...next.titles] }) : [...joined, next];
  }, []);
}

/** An item's own question restates its title, so only a further one is asked, and not once the item has failed. */
function reasonAndQuestion({ verdict, because, question, open }: ItemReview): readonly string[] {
  if (open === undefined || verdict === 'fail') return [because];
  if (PLAIN_REASONS.has(because)) return [open.question];
  return open.question === question ? [because] : [because, open.question];
}

function failures(item: ItemReview, review: Review, { code }: Markup): readonly Statement[] {
  const { systemRisks = [] } = review;
  const riskThatStates = (site: Evidence): string | undefined => {
    if (site.verdict !== 'breaks') return undefined;
    // A finding has an id and advice that its risk lacks.
    const candidates = site.fingerprint === undefined ? systemRisks : [];
    const own = candidates.find(({ what, at }) => what === site.note && placeLabel(at) === placeLabel(site));
    const risk = reviewerRiskAt(site, item, review) ?? own;
    return risk && `risk ${code(risk.id)}`;
  };
  return item.evidence
    .filter(({ verdict }) => verdict === 'breaks' || verdict === 'accepted')
    .map((site) => ({
      label: failureLabel(site, review),
      message: site.note,
      at: site,
      id: idOf(site),
      rule: site.rule,
      statedIn: riskThatStates(site),
    }));
}

/** An open hotspot says what its rule could not decide at that line. */
function unknowns({ evidence, hotspots = [] }: ItemReview): readonly Statement[] {
  const isAsked = (site: Evidence): boolean =>
    hotspots.some(
      ({ status, rule, location }) =>
        status === 'open' && rule === site.rule && location.path === site.path && location.start.line === site.line,
    );
  return evidence
    .filter((site) => site.verdict === 'unknown' && !isAsked(site))
    .map((site) => ({ label: 'Unknown', message: site.note, at: site }));
}

/** A question gives the place of its first hotspot only, and no note. */
function ofHotspot({ status, question, note, location, fingerprint }: ReviewedHotspot, { questions = [] }: Review): Statement {
  const index = questions.findIndex(({ hotspots = [] }) => hotspots.includes(fingerprint));
  const asked = `question ${index + 1}`;
  return {
    label: status === 'open' ? 'Hotspot' : 'Settled hotspot',
    message: [index < 0 ? question : `See ${asked}.`, note].filter(Boolean).join(' '),
    at: { path: location.path, line: location.start.line },
    id: printedId(fingerprint),
    statedIn: note === undefined && questions[index]?.hotspots?.[0] === fingerprint ? asked : undefined,
  };
}

type Group = readonly [Statement, ...Statement[]];

/** Equal statements form a group. Groups that differ only in their first sentence are neighbours. */
function groupAlike(statements: readonly Statement[]): readonly Group[] {
  const related = [...groupBy(statements, explanationOf).values()].flat();
  return [...groupBy(related, ({ label, message, rule }) => [label, message, rule].join('\n')).values()];
}

function explanationOf(statement: Statement): string {
  return sentencesOf(statement).slice(1).join(' ');
}

function groupLine(group: Group, previous: Statement | undefined, markup: Markup): string {
  const { text, code, strong, place, limits } = markup;
  const [first] = group;
  const places = new Set(group.map(({ at, id }) => (id === undefined ? place(at) : `${place(at)} (id ${code(id)})`)));
  const where = firstOf([...places], first.id === undefined ? EXAMPLES : limits.evidence);
  const rule = first.rule === undefined ? '' : ` ${markup.rule(first.rule)}`;
  return `${strong(first.label)} ${where}: ${text(withoutRepetition(first, previous))}${rule}`;
}

/** Leaves out the consequence or the fix that the line above has given. */
function withoutRepetition(statement: Statement, previous: Statement | undefined): string {
  const [fault = '', consequence, ...fix] = sentencesOf(statement);
  if (previous === undefined || consequence === undefined) return statement.message;
  if (explanationOf(statement) === explanationOf(previous)) return `${fault} As above.`;
  if (statement.rule === undefined || fix.length === 0) return statement.message;
  const [, consequenceAbove, ...fixAbove] = sentencesOf(previous);
  if (consequence === consequenceAbove) return [fault, ...fix].join(' ');
  return fix.join() === fixAbove.join() ? `${fault} ${consequence} Fix as above.` : statement.message;
}
