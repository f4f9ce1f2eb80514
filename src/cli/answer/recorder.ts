/** Records requests in the answers file of one repository. It analyses the code at most once, and only if that is needed. */
import { isDeepStrictEqual } from 'node:util';
import { missingFromConclusion, type AnswersFile, type Review, isLost } from '../../../checklist/index.ts';
import type { FileContext } from '../../../rules/shared/core/finding.ts';
import { formatPlace, storedEntries, readAnswers, type Section } from '../../../checklist/answers/index.ts';
import {
  belongsToScope,
  changeRecord,
  inScope,
  isDraft,
  needsAnalysis,
  outcomeText,
  recordedIds,
  type Change,
  type CodeBase,
  type Context,
  type Entry,
  type Malformed,
  type Plan,
  type Request,
} from '../../../checklist/answers/record/index.ts';
import { printedId } from '../../base/short-id.ts';
import { openCitations } from '../../../checklist/citations/index.ts';
import { writeAnswers } from './write-answers.ts';
import { visible } from '../../base/visible.ts';
import { toWarnings } from '../../report/index.ts';
import type { CacheFlags } from '../cache-directory.ts';
import { gitValue } from '../check/git.ts';
import { locateFile } from '../path-spelling.ts';
import { reviewDate } from '../review/review-date.ts';
import type { Reviewer } from '../review/reviewer.ts';
import type { Selection } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { entryDiff } from './diff-command.ts';
import { openEntries, type OpenEntry } from './open-entries.ts';

/** What happened to one entry. `--format json` prints all but `section`, `name` and `contestable`. */
export interface Outcome {
  readonly section: Section;
  /** What people call it: its label, a dependency's name, or else its ids. */
  readonly name: string;
  readonly action: Change['action'];
  readonly ids: readonly string[];
  /** The one service for which it holds. */
  readonly service?: string;
  /** Such as R1. */
  readonly label?: string;
  /** A risk was recorded or marked as an exposure. */
  readonly exposure?: boolean;
  readonly proposed: boolean;
  readonly places: readonly string[];
  /** Those of `places` whose code is not found. */
  readonly lostPlaces?: readonly string[];
  /** Of a reviewer's risk: `fixed`, `accepted until 2027-01-31`, `rejected` or `rejected as a duplicate of ID`. */
  readonly outcome?: string;
  /** What the change means for other entries, and which risks cite the same lines. */
  readonly notes?: readonly string[];
  /** The checklist item, if the code could contradict this answer to it. */
  readonly contestable?: string;
  /** Why the answer does not count. `withProblems` adds it. */
  readonly problem?: string;
}

interface RecorderOptions extends CacheFlags {
  readonly context: readonly FileContext[];
}

export class Recorder {
  readonly code: CodeBase;
  readonly date: string;
  readonly #session: Session;
  readonly #selection: Selection;
  readonly #options: RecorderOptions;
  #reviewer: Reviewer | undefined;
  #review: Review | undefined;
  #serviceReview: Review | undefined;
  #reviewedEntries: readonly Entry[] = [];
  #expectsPayments = false;
  #author: string | undefined;

  constructor(selection: Selection, options: RecorderOptions, session: Session) {
    const { root } = selection;
    this.code = { root, locate: (typed) => locateFile(root, session.io.cwd, typed), citations: openCitations(root) };
    this.date = reviewDate(undefined, session.io);
    this.#session = session;
    this.#selection = selection;
    this.#options = options;
  }

  file(): AnswersFile {
    return readAnswers(this.code.root) ?? { items: [] };
  }

  /** Who signs an entry that names nobody. */
  author(): string | undefined {
    return (this.#author ??= this.file().by ?? gitValue(this.code.root, ['config', '--get', 'user.name'], this.#session.io));
  }

  signAs(author: string): void {
    this.#author = author;
  }

  /** Makes one service the subject of the meeting. Returns its name, for which `service` may be an alias or a development copy's. */
  async narrowTo(service: string): Promise<string> {
    await this.repositoryReview();
    this.#serviceReview = await this.#reviewOf(service);
    const {
      service: name = service,
      services: [row],
    } = this.#serviceReview;
    const isCopy = name !== service && row?.aliases?.includes(service) !== true;
    if (isCopy)
      await this.#session.io.stderr.write(
        visible(`note: ${service} is a development copy of ${name}, so the answers are for ${name}.`) + '\n',
      );
    return name;
  }

  /** Makes the whole repository the subject again. */
  widen(): void {
    this.#serviceReview = undefined;
  }

  /** The entries as this meeting sees them. */
  entries(): readonly Entry[] {
    return inScope(storedEntries(this.file()), this.#serviceReview?.service);
  }

  /** The review of the meeting's subject, with everything recorded so far. */
  async review(): Promise<Review> {
    const whole = await this.repositoryReview();
    return this.#serviceReview ?? whole;
  }

  async repositoryReview(): Promise<Review> {
    if (this.#review && isDeepStrictEqual(storedEntries(this.file()), this.#reviewedEntries)) return this.#review;
    this.#reviewedEntries = storedEntries(this.file());
    const review = await this.#reviewOf(undefined);
    if (this.#review === undefined) await this.#session.io.stderr.write(toWarnings(review.looked.warnings, []));
    this.#review = review;
    this.#serviceReview &&= await this.#reviewOf(this.#serviceReview.service);
    return review;
  }

  async #reviewOf(service: string | undefined): Promise<Review> {
    const { Reviewer } = await import('../review/reviewer.ts');
    this.#reviewer ??= new Reviewer(
      { ...this.#selection, paths: [], contexts: this.#options.context, isReviewedAgain: true },
      this.#options,
      this.#session,
    );
    return (
      await this.#reviewer.review({ date: this.date, expectsPayments: this.#expectsPayments, ...(service !== undefined && { service }) })
    ).review;
  }

  async open(): Promise<readonly OpenEntry[]> {
    const whole = await this.repositoryReview();
    const { service } = this.#serviceReview ?? {};
    const entries = openEntries(this.#serviceReview ?? whole, inScope(this.#reviewedEntries, service)).map((entry) =>
      entry.change ? { ...entry, diff: entryDiff(entry, whole, this.code, this.#session.io) } : entry,
    );
    if (service === undefined) return entries;
    // A service's review keeps the answers and dismissals of other services' code, but none of its items has that code.
    const isOfOthers = ({ section, ids: [id = ''], items = [], stored }: OpenEntry): boolean =>
      items.length === 0 && (section === 'hotspots' || (section === 'triage' && !(stored && belongsToScope({ section, id }))));
    return entries.filter((entry) => !isOfOthers(entry));
  }

  /** What the conclusion lacks. Undefined while nobody writes one: a team's ratings and outcome only fill in the page. */
  async missing(hasDrafts: boolean): Promise<readonly string[] | undefined> {
    const { conclusion, decisions, actions, dependencies } = this.file();
    const hasDraftRating = this.entries().some((entry) => entry.section === 'guidelines' && belongsToScope(entry) && entry.values.proposed);
    return hasDrafts || hasDraftRating || (conclusion ?? decisions ?? actions ?? dependencies) !== undefined
      ? missingFromConclusion(await this.review())
      : undefined;
  }

  context(): Context {
    const head = (): string | undefined => gitValue(this.code.root, ['rev-parse', '--verify', '--quiet', 'HEAD'], this.#session.io);
    return { ...this.code, head, review: this.#review, serviceReview: this.#serviceReview, author: this.author(), date: this.date };
  }

  /** Up to 0.12.0 every payment with no key was a problem. Entries that name it, as saved pages do, can still be recorded. */
  async prepareFor(entries: unknown): Promise<void> {
    if (this.#expectsPayments || !JSON.stringify(entries).includes('"double-payment"')) return;
    this.#expectsPayments = true;
    this.#review &&= await this.#reviewOf(undefined);
    this.#serviceReview &&= await this.#reviewOf(this.#serviceReview.service);
  }

  /** Writes all of the requests, or throws and writes none. */
  async record(requests: readonly (Request | Malformed)[]): Promise<readonly Outcome[]> {
    await this.prepareFor(requests);
    const known = this.entries();
    if (this.#review === undefined && requests.some((request) => !('error' in request) && needsAnalysis(request, known)))
      await this.review();
    return this.recordPlanned(() => ({ requests }));
  }

  /** The same for requests that depend on what the file has when it is written. */
  async recordPlanned(planFor: (entries: readonly Entry[], context: Context) => Plan): Promise<readonly Outcome[]> {
    const context = this.context();
    let requests: Plan['requests'] = [];
    let changes: readonly Change[] = [];
    // The edits are planned under the lock, since another run may have changed the file during the analysis.
    await writeAnswers(this.code.root, (current) => {
      const changed = changeRecord(current, (entries) => planFor(entries, context), context);
      ({ requests, changes } = changed);
      return changed.edits;
    });
    this.#expectsPayments = false;
    const marksExposure = requests.some((request) => 'exposure' in request);
    const service = context.serviceReview?.service;
    return changes.map((change) => ({
      ...outcomeOf(change, marksExposure, this.code),
      ...(service !== undefined && belongsToScope(change.entry) && { service }),
    }));
  }

  /** Adds what contradicts each saved answer. That can take a whole review, so tell the user first that they are saved. */
  async withProblems(outcomes: readonly Outcome[]): Promise<readonly Outcome[]> {
    if (outcomes.every(({ contestable }) => contestable === undefined)) return outcomes;
    const { answers = [] } = await this.repositoryReview();
    return outcomes.map((outcome) => {
      const problem = answers.find(({ item }) => item === outcome.contestable)?.problem;
      return problem ? { ...outcome, problem } : outcome;
    });
  }
}

function canBeContradicted({ action, entry: { section, values } }: Change): boolean {
  return action !== 'removed' && section === 'answers' && values.answer !== 'no' && !values.proposed;
}

function outcomeOf(change: Change, marksExposure: boolean, { citations }: CodeBase): Outcome {
  const { action, entry, label, notes = [] } = change;
  const { outcome, exposure, places = [] } = entry.values;
  const lostPlaces = places.filter((place) => place.digest !== undefined && isLost(citations.resolve(place))).map(formatPlace);
  const ids = recordedIds(entry).map(printedId);
  return {
    section: entry.section,
    name: label ?? entry.values.name ?? ids.join(', '),
    action,
    ids,
    ...(label && { label }),
    ...(exposure && marksExposure && { exposure }),
    proposed: isDraft(entry.values),
    places: places.map(formatPlace),
    ...(lostPlaces.length > 0 && { lostPlaces }),
    ...(outcome && { outcome: outcomeText(entry.values) }),
    ...(notes.length > 0 && { notes }),
    ...(canBeContradicted(change) && { contestable: entry.id }),
  };
}
