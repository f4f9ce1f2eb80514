import { buildReview as answerChecklist, scopeOf, type Review, type ReviewMeta } from '../../checklist/index.ts';
import type { RenderedManifests } from '../deployment/index.ts';
import type { Analysis } from '../engine/result.ts';
import { analyseSync } from '../engine/analyse.ts';
import { provenanceOf } from '../engine/provenance.ts';
import { reviewContexts } from '../engine/request.ts';
import { homepage, name, version } from '../base/tool.ts';
import { misplacedAnswers, readAnswers } from './answers-file.ts';
import { findArtefacts } from './artefacts.ts';
import { changesSince } from './changes-since.ts';
import { undeployedServices } from './deployment-options.ts';
import { matchAnswers } from './match-answers.ts';
import { readRepository } from './repository.ts';
import { systemOf } from './system-of.ts';

interface ReviewOptions extends Partial<ReviewMeta> {
  /** An earlier review to compare with; the result then has `changes`. */
  readonly since?: Review | undefined;
  /** Judged in place of the repository's Kubernetes, Helm, kustomize and compose files. */
  readonly manifests?: readonly RenderedManifests[] | undefined;
}

/**
 * Builds the design review of an analysis, with the answers in `design-review.yml`. What the options leave out is read from
 * the repository; the date defaults to today.
 */
export function buildReview(given: Analysis, { since, manifests = [], ...meta }: ReviewOptions = {}): Review {
  const written = readAnswers(given.root);
  const analysis = meta.contexts === undefined ? withAllRules(given) : given;
  const complete: ReviewMeta = {
    ...meta,
    tool: meta.tool ?? { name, version, homepage },
    repository: meta.repository ?? readRepository(analysis.root),
    date: meta.date ?? new Date().toISOString().slice(0, 10),
    contexts: meta.contexts ?? ['server'],
    artefacts: meta.artefacts ?? findArtefacts(analysis.root),
  };
  const { options, world } = provenanceOf(analysis) ?? {};
  const paths = options?.paths ?? [];
  const contain = <T>(task: string, work: () => T): T | undefined => (world ? world.faults.contain('.', task, work) : work());
  const model = (): ReturnType<typeof systemOf> => systemOf(analysis, complete, manifests);
  // One service cannot be selected without the model.
  const system = meta.service === undefined ? contain('building the system model', model) : model();
  const { answers, hotspots } = matchAnswers(written, analysis);
  const judged = withLateFaults(analysis, (current) => answerChecklist(current, complete, system, answers, hotspots, { paths, contain }));
  const notes = [...judged.looked.notes, ...misplacedAnswers(analysis.root, judged, paths), ...undeployedServices(system, manifests)];
  const review: Review = {
    ...judged,
    looked: { ...judged.looked, notes },
    ...(options && { scope: scopeOf(paths) }),
  };
  return since === undefined ? review : { ...review, changes: changesSince(since, review, analysis, system) };
}

/** Analyses run on demand, so a fault can occur after the blind spots were listed. The items are then answered again. */
function withLateFaults(analysis: Analysis, answer: (analysis: Analysis) => Review): Review {
  const faults = (): Analysis['warnings'] => provenanceOf(analysis)?.world.warnings.filter(({ internal }) => internal) ?? [];
  const review = answer(analysis);
  if (faults().length === 0) return review;
  // A copy of an analysis has only the warnings from the time when it was made.
  return answer({ ...analysis, warnings: [...analysis.warnings.filter(({ internal }) => !internal), ...faults()] });
}

/** The `review` command runs every rule and counts browser code apart. A caller who chose no rules gets the same. */
function withAllRules(analysis: Analysis): Analysis {
  const { options, disk } = provenanceOf(analysis) ?? {};
  if (options === undefined || disk === undefined || options.preset !== undefined || options.rules !== undefined) return analysis;
  return analyseSync({ ...options, preset: 'all', ...reviewContexts(options.contexts) }, disk);
}
