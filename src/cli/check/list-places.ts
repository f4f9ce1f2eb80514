/** `--show places`. The answers are read after the analysis, so the result cache never holds them. */
import { placesAdded, type AnswersFile, type NewPlace, type PlaceFacts } from '../../../checklist/index.ts';
import { readAnswers } from '../../api/answers-file.ts';
import { InputError } from '../../base/input-error.ts';
import { existsIn } from '../../discover/index.ts';
import type { Io } from '../io.ts';
import { reviewDate } from '../review/review-date.ts';
import type { Filters } from './filter-findings.ts';
import type { Preexisting } from './new-since.ts';
import type { SourcedAnalysis } from './snapshot-engine.ts';

interface ListedPlaces {
  readonly places: readonly NewPlace[];
  readonly notes: readonly string[];
}

interface Answering {
  readonly date: string;
  readonly answersFor: (places: PlaceFacts['rows']) => Pick<AnswersFile, 'hotspots' | 'risks'>;
  readonly notes: readonly string[];
}

/** Places never change the exit code, so whatever goes wrong is a note. */
export async function newPlaces(
  analysis: SourcedAnalysis,
  { bases, damaged }: Preexisting,
  filters: Filters,
  io: Io,
): Promise<ListedPlaces> {
  const { root, fileSystem, places: current } = analysis;
  const earlier = bases.flatMap((base) => base.analysis.places ?? []);
  const faults = [current, ...earlier]
    .flatMap((search) => search?.warnings ?? [])
    .map(({ path, message }) => `${path}: ${message} (the list of new places may be wrong)`);
  if (current?.facts === undefined) return { places: [], notes: faults };
  const { notes, ...answers } = await answering(analysis, current.facts, io);
  const before = earlier.flatMap(({ facts }) => facts ?? []);
  const places = placesAdded(current.facts, before, { ...answers, exists: existsIn(root, fileSystem) }).filter(
    ({ at }) => filters.isChanged?.(at.path) ?? true,
  );
  const unsure = places
    .filter(({ at }) => damaged.has(at.path))
    .map(({ at }) => `${at.path}: not fully analysed at the merge base, so its places may not be new`);
  return { places, notes: [...new Set([...faults, ...notes, ...unsure])] };
}

async function answering({ root, fileSystem }: SourcedAnalysis, facts: PlaceFacts, io: Io): Promise<Answering> {
  try {
    const { hotspots = [], risks = [] } = readAnswers(root, fileSystem) ?? {};
    const date = reviewDate(undefined, io);
    if (hotspots.length === 0) return { date, answersFor: () => ({}), notes: [] };
    // Citations need the compiler, which a cached run otherwise never loads.
    const { openCitations } = await import('../../api/citations.ts');
    const { resolveAnswers, subjectOfPlace } = await import('../../citations/index.ts');
    const answersFor: Answering['answersFor'] = (places) => {
      const subjects = [...facts.hotspots, ...places.map(subjectOfPlace)];
      return { ...resolveAnswers({ items: [], hotspots }, openCitations(root, fileSystem), { hotspots: subjects }), risks };
    };
    return { date, answersFor, notes: [] };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const notes = error.message.split('\n').map((problem) => `${problem} (places are listed without their answers)`);
    return { date: io.today(), answersFor: () => ({}), notes };
  }
}
