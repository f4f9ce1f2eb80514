import type { InputWarning } from './result.ts';
import type { FileContext } from '../../rules/shared/core/finding.ts';
import { directoryOf } from '../base/directory-of.ts';
import {
  ImportFacts,
  reclassifiesAlike,
  movesOf,
  readPackages,
  readText,
  type Classification,
  type Classifier,
  type Move,
  type Package,
  type TextSignals,
} from '../contexts/index.ts';
import type { ModuleBinder } from '../link/index.ts';
import { computedSpecifiersOf } from '../reachability/index.ts';
import type { FoundFiles } from './find-files.ts';
import { readWarning } from './input-warnings.ts';
import type { Repository } from './repository.ts';
import type { AnalysisRequest } from './request.ts';
import { serverManifestWarnings } from './server-manifests.ts';
import type { StoredSurvey } from './stored-survey.ts';

/** One file, as far as it is known without being parsed. */
export interface SurveyedFile {
  readonly path: string;
  readonly context: FileContext;
  readonly contextCertain: boolean;
  readonly contextReason: string;
  readonly isLoadedByPath: boolean;
  readonly lines: number;
  /** Set only for files that will be parsed. */
  readonly text?: string;
  readonly source: ScannedText;
}

/** A text with what was scanned from it. Surveys share this object while the text is unchanged, so it can key a weak cache. */
export interface ScannedText {
  readonly path: string;
  readonly text: string;
  readonly lines: number;
  readonly signals: TextSignals;
  readonly importFacts: ImportFacts;
}

export interface Survey {
  readonly files: readonly SurveyedFile[];
  /** Vue, Svelte and Astro components. */
  readonly components: readonly ScannedText[];
  /** Warnings for files that could not be read or decoded, and for manifests that contexts depend on. */
  readonly warnings: readonly InputWarning[];
  /** The files that were too large or could not be opened, with their likely contexts. */
  readonly unread: readonly { readonly path: string; readonly context: FileContext }[];
  readonly project: Project;
  /** The files before reclassification by imports. */
  readonly classified: ReadonlyMap<string, Classified>;
  /** Surveys share this object only while all their paths, contexts and imports are the same, so it can key a weak cache. */
  readonly moves: ReadonlyMap<string, Move>;
}

/** What depends on settings, project files and directory listings, but on no source text. */
interface Project {
  readonly paths: readonly string[];
  readonly classify: Classifier;
  readonly binder: ModuleBinder;
  readonly packageOf: (path: string) => Package;
}

interface Classified extends Classification, Pick<ScannedText, 'path' | 'importFacts'> {
  readonly classification: Classification;
  readonly source: ScannedText;
}

/**
 * Reads and classifies every file. Its importers decide if the file itself has no evidence.
 *
 * Texts that equal those of `previous` are not scanned again. Their contexts are reused too if the classifier, the binder and the paths
 * are the same: open a new repository and binder when settings, project files or directory listings change.
 * `stored` does the same for the survey of an earlier process.
 */
export function surveyFiles(
  repository: Repository & Pick<AnalysisRequest, 'onActivity'>,
  found: FoundFiles,
  wanted: ReadonlySet<FileContext>,
  binder: ModuleBinder,
  previous?: Survey,
  stored?: StoredSurvey,
): Survey {
  const { host, classify, onActivity } = repository;
  const reusable = previous && isCurrent(previous.project, classify, binder, found) ? previous : undefined;
  const project = reusable?.project ?? openProject(repository, binder, found);
  const classified = new Map<string, Classified>();
  const warnings: InputWarning[] = [];
  const unreadPaths = new Set<string>();
  for (const [done, path] of found.files.entries()) {
    onActivity?.({ step: 'classifying files', done, total: found.files.length });
    const answer = host.readSource(path);
    if (answer.warning !== undefined) warnings.push(readWarning(answer.warning));
    if (answer.text === undefined && answer.isNoCode === true) continue;
    // A file that cannot be read is classified too, by its path, its start and its importers, to tell whether it should be judged.
    if (answer.text === undefined) unreadPaths.add(path);
    const text = answer.text ?? answer.start ?? '';
    const before = previous?.classified.get(path);
    const source = scan(path, text, before?.source, stored);
    classified.set(path, reusable && before?.source === source ? before : classifyText(classify, source, stored));
  }
  onActivity?.({ step: 'following imports', done: 0, total: 0 });
  const oldComponents = new Map(previous?.components.map((source) => [source.path, source]));
  const components = found.components.map((path) => scan(path, host.readSource(path).text ?? '', oldComponents.get(path), stored));
  const read = [...classified.values()];
  const computeMoves = (): Survey['moves'] => movesOf({ host, binder, packageOf: project.packageOf }, read, components);
  const moves =
    reusable && allEqual([...reusable.classified.values(), ...reusable.components], [...read, ...components], reclassifiesAlike)
      ? reusable.moves
      : (stored?.moves([...read, ...components.map((source) => ({ source }))], computeMoves) ?? computeMoves());
  const all = read.map((file) => surveyed(file, moves.get(file.path), wanted));
  const files = all.filter(({ path }) => !unreadPaths.has(path));
  const unread = all.filter(({ path }) => unreadPaths.has(path));
  const browserFiles = files.filter(({ context }) => context === 'browser').map(({ path }) => path);
  warnings.push(...serverManifestWarnings(repository, browserFiles));
  return { files, components, warnings, unread, project, classified, moves };
}

function openProject({ host, classify }: Repository, binder: ModuleBinder, { files, components }: FoundFiles): Project {
  const packages = readPackages(host);
  return { paths: [...files, ...components], classify, binder, packageOf: (path) => packages(directoryOf(path)) };
}

function isCurrent(project: Project, classify: Classifier, binder: ModuleBinder, { files, components }: FoundFiles): boolean {
  return project.classify === classify && project.binder === binder && allEqual(project.paths, [...files, ...components], Object.is);
}

function allEqual<T>(a: readonly T[], b: readonly T[], equals: (a: T, b: T) => boolean): boolean {
  return a.length === b.length && a.every((one, at) => b[at] !== undefined && equals(one, b[at]));
}

function scan(path: string, text: string, before: ScannedText | undefined, stored: StoredSurvey | undefined): ScannedText {
  if (before?.text === text) return before;
  const signals = readText(text);
  const record = stored?.file(path, text);
  return {
    path,
    text,
    lines: record?.lines ?? countLines(text),
    signals,
    importFacts: new ImportFacts(path, signals, () => computedSpecifiersOf({ path, text }), record?.importFacts),
  };
}

function classifyText(classify: Classifier, source: ScannedText, stored: StoredSurvey | undefined): Classified {
  const { path, text, signals, importFacts } = source;
  const classification = stored?.file(path, text)?.classification ?? classify(path, text, signals);
  return { path, source, importFacts, classification, ...classification };
}

function surveyed(file: Classified, move: Move | undefined, wanted: ReadonlySet<FileContext>): SurveyedFile {
  const { path, source } = file;
  const { context, because } = move ?? file;
  const contextCertain = file.certain || move !== undefined;
  const { text, lines } = source;
  const isLoadedByPath = file.isLoadedByPath === true;
  return { path, context, contextCertain, contextReason: because, isLoadedByPath, lines, source, ...(wanted.has(context) && { text }) };
}

function countLines(text: string): number {
  let lines = text === '' || text.endsWith('\n') ? 0 : 1;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines += 1;
  return lines;
}
