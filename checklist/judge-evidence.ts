/** Turns evidence into a review. This loads no part of the engine. */
import { buildReview } from './build-review.ts';
import { compareReviews, scopeOf } from './changes/compare-reviews.ts';
import type { AnswersFile, Review, ReviewChanges } from './model/review.ts';
import type { CodeHistory } from './changes/comparable.ts';
import type { ReviewMeta, ReviewRun } from './judge/scope/reviewed.ts';
import { resultOf } from '../src/base/recording.ts';
import { homepage, name, version } from '../src/base/tool.ts';
import { existsIn, type FileSystem } from '../src/discover/index.ts';
import type { Analysis } from '../src/engine/result.ts';
import type { Inventory, World } from '../src/engine/world.ts';
import type { Location } from '../src/link/index.ts';
import { lazySites } from '../src/recognisers/index.ts';
import { openSystem } from '../src/system/index.ts';
import { misplacedAnswers } from './answers/answers-file.ts';
import { citedStakes } from './citations/hotspots/cited-stakes.ts';
import { matchAnswers } from './citations/hotspots/match-answers.ts';
import type { RecordedSites, ReviewEvidence } from './evidence/review-evidence.ts';

/** What is applied to the evidence. */
export interface Judging extends Pick<ReviewMeta, 'repository' | 'date' | 'service'> {
  readonly root: string;
  /** Read in place of the disk. */
  readonly fileSystem?: FileSystem | undefined;
  readonly tool?: ReviewMeta['tool'] | undefined;
  readonly answers: AnswersFile | undefined;
  /** The answers were not read, which differs from having none. */
  readonly ignoresAnswers?: boolean;
  readonly since?: Review | undefined;
  readonly history?: CodeHistory | undefined;
}

/** Only these can hold the name that an earlier release gave a service. */
export function mayUseFormerNames({ answers, service, since }: Pick<Judging, 'answers' | 'service' | 'since'>): boolean {
  return answers !== undefined || service !== undefined || since !== undefined;
}

/** `world` is the linked program that the evidence was gathered from. Without it, a fault or a `NotRecordedError` is thrown. */
export function judgeEvidence(evidence: ReviewEvidence, judging: Judging, world?: World): Review {
  const { root, fileSystem, tool = { name, version, homepage }, repository, date, service, since } = judging;
  const { contexts, artefacts, run } = evidence;
  const analysis: Analysis = { ...evidence.analysis, root, sites: opened(evidence.sites) };
  const system = evidence.system && openSystem(evidence.system);
  const meta: ReviewMeta = { tool, repository, date, contexts, artefacts, service };
  const paths = run?.paths ?? [];
  const contain = <T>(task: string, work: () => T): T | undefined => (world ? world.faults.contain('.', task, work) : work());
  const { answers, hotspots, followPlaces, findingsOf } = matchAnswers(judging.answers, root, evidence, fileSystem);
  const inventory = (): Inventory['rows'] => resultOf(evidence.inventory).rows;
  const callers = (): Inventory['callers'] => resultOf(evidence.inventory).callers;
  const anchorOf = ({ path, start, end }: Location): string => resultOf(evidence.anchors, path, start.offset, end.offset);
  const functionAt: ReviewRun['functionAt'] = ({ path, line, column }) => resultOf(evidence.functions, path, line, column);
  const judged = withLateFaults(analysis, world, (current) =>
    buildReview(current, meta, system, answers, hotspots, {
      paths,
      otherSites: opened(evidence.otherSites),
      rules: run?.rules,
      contain,
      inventory,
      callers,
      anchorOf,
      functionAt,
      digestAt: ({ path, line, column }) => resultOf(evidence.digests, path, line, column),
      followPlaces,
      findingsOf,
      citedStakes,
      listsFormerNames: mayUseFormerNames(judging),
    }),
  );
  const warnings = [...judged.looked.warnings, ...resultOf(evidence.inventory).warnings];
  const notes = [...judged.looked.notes, ...misplacedAnswers(root, judged, paths, fileSystem), ...evidence.notes];
  // A fault that concerns no single file has the path `.`.
  const faulty = warnings.flatMap(({ path, internal }) => (internal && path === '.' ? path : []));
  const notCheckedInFull = [...new Set([...faulty, ...(judged.looked.notCheckedInFull ?? [])])];
  const looked = { ...judged.looked, warnings, notes, ...(notCheckedInFull.length > 0 && { notCheckedInFull }) };
  const review: Review = { ...judged, looked, ...(run && { scope: scopeOf(paths) }) };
  return since === undefined ? review : { ...review, changes: changesSince(since, review, evidence, judging) };
}

function opened(sites: RecordedSites): Analysis['sites'] {
  return sites.map(([path, lists]) => lazySites(path, (list) => resultOf(lists, list)));
}

/** Analyses run on demand, so a fault can occur after the blind spots were listed. The items are then answered again. */
function withLateFaults(analysis: Analysis, world: World | undefined, answer: (analysis: Analysis) => Review): Review {
  const review = answer(analysis);
  const faults = world?.warnings.filter(({ internal }) => internal) ?? [];
  if (faults.length === 0) return review;
  const notCheckedInFull = [...new Set([...(analysis.notCheckedInFull ?? []), ...(world?.incompleteFiles ?? [])])].sort();
  return answer({ ...analysis, notCheckedInFull, warnings: [...analysis.warnings.filter(({ internal }) => !internal), ...faults] });
}

/** Compares a review with an earlier one, given what its analysis checked. */
function changesSince(
  earlier: Review,
  review: Review,
  { analysis, system, run }: ReviewEvidence,
  { root, fileSystem, ignoresAnswers = false, history }: Judging,
): ReviewChanges {
  const service = system?.services.find(({ name }) => name === review.service);
  const judged = analysis.files.filter((file) => file.judged && review.looked.contexts.includes(file.context));
  const reviewed = new Set(judged.map((file) => file.path).filter((file) => service?.files.has(file) ?? true));
  const isEnabled = (file: string, id: string): boolean => run?.rules.get(file)?.includes(id) ?? true;
  return compareReviews(earlier, review, {
    ignoresAnswers,
    history,
    exists: existsIn(root, fileSystem),
    isChecked: (file, rule) => reviewed.has(file) && (rule === undefined || isEnabled(file, rule)),
  });
}
