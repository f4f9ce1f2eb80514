import { inspect } from 'node:util';
import type { DiskHost } from '../discover/index.ts';
import type { Stage, StageCache } from '../engine/stages.ts';
import type { LayoutEntry } from '../engine/stored-survey.ts';
import { AnalysisLock } from './analysis-lock.ts';
import { buildId } from './build-id.ts';
import { digest } from './digest.ts';
import { Recorder } from './recorder.ts';
import { adoptInputs, toEntry, valueOf, type Computed, type ResultEntry } from './result-entry.ts';
import { Store, type StoreOptions } from './store.ts';
import { StoredFacts } from './stored-facts.ts';

const STORE: StoreOptions = { folder: 'fallacies-results', maxBytes: 200_000_000, maxEntries: 500, maxEntriesPerKey: 4, compression: 1 };

/** The cache for one analysis: call `load`, and on a miss compute through `host` and `save` the result. */
export class ResultCache<Result> implements StageCache {
  readonly host: DiskHost;
  readonly storedFacts: StoredFacts | undefined;
  readonly #recorder: Recorder;
  readonly #store: Store<ResultEntry> | undefined;
  readonly #repository: string;
  readonly #key: string;
  readonly #unwritten: Computed[] = [];
  #problem: string | undefined;
  #sawChange = false;

  /** `disk` must watch for changes. `request` is all that the result depends on besides files, without absolute paths. */
  constructor(directory: string, disk: DiskHost, request: object) {
    // First, because creating the directory may change a listing of the repository.
    this.#store = this.#attempt(() => new Store<ResultEntry>(directory, STORE));
    this.storedFacts = this.#attempt(() => new StoredFacts(directory, disk, (path, text) => this.#recorder.digestOf(path, text)));
    this.#recorder = new Recorder(disk);
    this.host = this.#recorder.host;
    // This only keeps repositories from evicting each other's entries. The inputs decide whether one is valid.
    const repository = [disk.readText('package.json'), disk.directory('')?.directories];
    const inFull = { depth: null, maxArrayLength: null, maxStringLength: null };
    this.#repository = inspect([buildId(), repository], inFull);
    this.#key = digest(inspect([this.#repository, request], inFull));
  }

  /** Why results could not be stored, such as `EACCES`. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /** Whether results were dropped because their inputs changed during the run. */
  get sawChange(): boolean {
    return this.#sawChange;
  }

  /** A lock for this request in this checkout. Another checkout may hold other code. */
  lock(): AnalysisLock | undefined {
    return this.#store && new AnalysisLock(this.#store.lockFile(digest(this.#key + this.host.root)));
  }

  /** The stored result, if none of its inputs has changed. */
  load(): Result | undefined {
    const stored = this.#find(this.#key);
    return stored && (valueOf(stored) as Result);
  }

  /** A stored result of which only `scanned` sources may have changed. The caller must read those through `host`, and check it. */
  loadForRescan(): Result | undefined {
    const stored = this.#store?.find(this.#key, (entry) => adoptInputs(entry, this.#recorder, new Set(entry.scanned)));
    return stored && (valueOf(stored) as Result);
  }

  /** Stores the result, which must be plain data, and the stages that were computed for it. */
  save(value: Result, scanned?: readonly string[]): void {
    this.#unwritten.push({ key: this.#key, inputs: this.#recorder.inputs(), scanned, value });
    this.flush();
  }

  /** A value that was derived from the result and from `given`. It holds as long as all that this cache has read is unchanged. */
  loadDerived(given: unknown): unknown {
    const stored = this.#find(digest(this.#key + JSON.stringify(given)));
    return stored && valueOf(stored);
  }

  saveDerived(given: unknown, value: unknown): void {
    this.#unwritten.push({ key: digest(this.#key + JSON.stringify(given)), inputs: this.#recorder.inputs(), value });
    this.flush();
  }

  flush(): void {
    const entries = this.#unwritten.splice(0);
    this.#attempt(() => {
      if (entries.length === 0) return;
      if (this.#recorder.isConsistent()) this.#store?.add(entries.map(toEntry));
      else this.#sawChange = true;
    });
    // Facts depend on their own text alone, so they are valid even if files changed during the run.
    this.#attempt(() => this.storedFacts?.flush());
  }

  has(given: object): boolean {
    return this.#find(this.#stageKey(given)) !== undefined;
  }

  stage<T>({ given, compute, sources, isComplete }: Stage<T>): T {
    const key = this.#stageKey(given);
    const stored = this.#find(key);
    if (stored !== undefined) return valueOf(stored) as T;
    const value = compute();
    if (isComplete?.(value) === false) return value;
    this.#addStage(key, value, new Set(sources()));
    return value;
  }

  layoutEntry<T>(given: object): LayoutEntry<T> {
    const key = this.#stageKey(given);
    const stored = this.#find(key);
    return {
      value: stored && (valueOf(stored) as T),
      digestOf: (path, text) => this.#recorder.digestOf(path, text),
      save: (value) => {
        this.#addStage(key, value, new Set());
      },
    };
  }

  #addStage(key: string, value: unknown, sources: ReadonlySet<string>): void {
    // Settings and module resolution are memoised, so the stage may depend on any earlier read of a data file.
    const inputs = this.#recorder.inputs().filter(([method, path]) => {
      return method === 'readSource' ? sources.has(path) : method !== 'directory';
    });
    this.#unwritten.push({ key, inputs, value });
  }

  #stageKey(given: object): string {
    return digest(this.#repository + JSON.stringify(given));
  }

  #find(key: string): ResultEntry | undefined {
    return this.#store?.find(key, (entry) => adoptInputs(entry, this.#recorder));
  }

  #attempt<T>(action: () => T): T | undefined {
    try {
      return action();
    } catch (error) {
      this.#problem = (error as NodeJS.ErrnoException).code ?? String(error);
      return undefined;
    }
  }
}
