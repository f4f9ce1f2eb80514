/** Builds reviews for `review`, `answer` and `init`, which share one cached analysis. */
import { judgeEvidence, mayUseFormerNames, type Review, type Judging } from '../../../checklist/index.ts';
import type { FileContext } from '../../../rules/shared/core/finding.ts';
import { readAnswers } from '../../../checklist/answers/index.ts';
import type { RenderedManifests } from '../../api/index.ts';
import { readRepository, type ReviewEvidence } from '../../../checklist/evidence/index.ts';
import { InputError } from '../../base/input-error.ts';
import { resultOf } from '../../base/recording.ts';
import { ResultCache } from '../../cache/index.ts';
import { createFileHost, portablePath, type DiskHost } from '../../discover/index.ts';
import type { Analysis } from '../../engine/result.ts';
import type { ScanRecord } from '../../engine/scan-record.ts';
import { openCacheDirectory, type CacheFlags } from '../cache-directory.ts';
import { progressTo, type ProgressLine } from '../progress.ts';
import type { Selection } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { loadOrCompute, warnIfNotStored } from '../shared-analysis.ts';
import type { FreshEvidence } from './fresh-evidence.ts';
import { ownFilesIn } from './tool-output-files.ts';

export interface ReviewSubject extends Selection {
  readonly contexts: readonly FileContext[];
  readonly manifests?: readonly RenderedManifests[];
  readonly ignoresAnswers?: boolean;
  /** More reviews will follow, with other answers or of one service. */
  readonly isReviewedAgain?: boolean;
}

interface Reviewed {
  readonly review: Review;
  /** Without sites. */
  readonly analysis: Analysis;
  readonly literals: ReviewEvidence['literals'];
}

interface StoredEvidence {
  readonly evidence: ReviewEvidence;
  readonly scan: ScanRecord | undefined;
}

/** Analyses the code at most once. Each review has the answers that are in the file at that time. */
export class Reviewer {
  readonly #subject: ReviewSubject;
  readonly #flags: CacheFlags;
  readonly #session: Session;
  #stored: ReviewEvidence | undefined;
  #fresh: FreshEvidence | undefined;

  constructor(subject: ReviewSubject, flags: CacheFlags, session: Session) {
    this.#flags = flags;
    this.#subject = subject;
    this.#session = session;
  }

  async review(
    { expectsPayments, ...choices }: Pick<Judging, 'date' | 'service' | 'since' | 'history'> & { readonly expectsPayments?: boolean },
    progress: ProgressLine = progressTo(this.#session.io.stderr),
  ): Promise<Reviewed> {
    const { root, ignoresAnswers = false } = this.#subject;
    const { io } = this.#session;
    const judgingNow = (): Judging => ({
      ...choices,
      root,
      repository: readRepository(root),
      ignoresAnswers,
      answers: ignoresAnswers ? undefined : expectsPayments ? { items: [], ...readAnswers(root), expectsPayments } : readAnswers(root),
    });
    if (this.#fresh !== undefined) return reviewOf(this.#fresh, judgingNow());

    const directory = reviewCacheDirectory(this.#subject, this.#flags, this.#session);
    return loadOrCompute(() => {
      const judging = judgingNow();
      const host = createFileHost(root, { watch: true, isHidden: ownFilesIn(root, io) });
      const cache = directory === undefined ? undefined : this.#openCache(directory, host, judging);
      return {
        lock: cache?.lock(),
        load: () => {
          this.#stored ??= cache?.load()?.evidence;
          const cached = this.#stored && reviewOfStored(this.#stored, judging);
          if (cached === undefined) this.#stored = undefined;
          return cached;
        },
        compute: async () => {
          const kept = cache && (await this.#reviewRescanned(cache, judging));
          if (cache !== undefined && directory !== undefined && kept !== undefined) {
            await warnIfNotStored(cache, true, directory, io);
            return kept;
          }
          const { completeForCache, gatherFresh } = await import('./fresh-evidence.ts');
          // Evidence that is kept also serves later reviews, which would otherwise have to analyse everything again.
          const findsFormerNames = cache !== undefined || this.#subject.isReviewedAgain === true || mayUseFormerNames(judging);
          const fresh = (this.#fresh = await gatherFresh(
            this.#subject,
            { ...judging, findsFormerNames },
            cache ?? { host },
            this.#session,
            progress,
          ));
          progress.start('answering the checklist');
          const reviewed = reviewOf(fresh, judging);
          await progress.clear();
          if (cache === undefined || directory === undefined) return reviewed;
          progress.start('storing the results');
          const isComplete = completeForCache(fresh, judging);
          const scan = fresh.scan();
          if (isComplete) cache.save({ evidence: fresh.evidence, scan }, scan?.unlinked);
          else cache.flush();
          await progress.clear();
          await warnIfNotStored(cache, isComplete, directory, io);
          return reviewed;
        },
      };
    }, io);
  }

  /** Reuses evidence that the edits cannot have changed, and stores it for the edited files. */
  async #reviewRescanned(cache: ResultCache<StoredEvidence>, judging: Judging): Promise<Reviewed | undefined> {
    const stored = cache.loadForRescan();
    if (stored?.scan === undefined) return undefined;
    const [{ optionsOf }, { rescanned }] = await Promise.all([import('./fresh-evidence.ts'), import('./rescan.ts')]);
    const evidence = rescanned(stored.evidence, stored.scan, optionsOf(this.#subject, this.#session), cache);
    const reviewed = evidence && reviewOfStored(evidence, judging);
    if (evidence === undefined || reviewed === undefined) return undefined;
    this.#stored = evidence;
    cache.save({ ...stored, evidence }, stored.scan.unlinked);
    return reviewed;
  }

  #openCache(directory: string, host: DiskHost, { repository }: Judging): ResultCache<StoredEvidence> {
    const { root, paths, examples, contexts } = this.#subject;
    const { config } = this.#session;
    return new ResultCache(directory, host, ['review', paths, examples, contexts, config && portablePath(root, config), repository.name]);
  }
}

/** None with rendered manifests: they may hold real secrets, which the evidence would bring to disk. */
export function reviewCacheDirectory({ root, manifests = [] }: ReviewSubject, flags: CacheFlags, { io }: Session): string | undefined {
  return manifests.length === 0 ? openCacheDirectory(root, flags, io) : undefined;
}

function reviewOf({ evidence, world }: Pick<FreshEvidence, 'evidence' | 'world'>, judging: Judging): Reviewed {
  const review = judgeEvidence(evidence, judging, world);
  // A fault in the inventory hides no finding, so it must not fail `--strict-input`.
  const warnings = review.looked.warnings.filter((warning) => !resultOf(evidence.inventory).warnings.includes(warning));
  const { notCheckedInFull = [] } = review.looked;
  return {
    review,
    analysis: { ...evidence.analysis, root: judging.root, sites: [], warnings, notCheckedInFull },
    literals: evidence.literals,
  };
}

/** Undefined if the evidence lacks a result, or the checklist fails. A fresh analysis computes the one and reports the other. */
function reviewOfStored(evidence: ReviewEvidence, judging: Judging): Reviewed | undefined {
  try {
    return reviewOf({ evidence, world: undefined }, judging);
  } catch (error) {
    if (error instanceof InputError) throw error;
    return undefined;
  }
}
