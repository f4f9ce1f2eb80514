import { findFiles } from '../../engine/index.ts';
import type { Question } from '../question.ts';
import { workspaceAt } from '../workspaces.ts';

/** Files that are judged ahead of the linter at most: enough to make up for one that reads half the repository. */
const LEAD = 300;
/** The lead grows by so many files with each one after the first, so that a short run reads little in vain. */
const GROWTH = 8;

/**
 * The questions that the linter will ask next in one repository: it goes through directories in order, and mostly with the
 * same rules. A wrong guess costs time on another core, and no answer depends on it.
 */
export class Forecast {
  readonly #done = new Set<string>();
  #last: Question;
  #at: string;
  #lead = 0;
  /** The directory that holds all files so far, as the beginning of their paths: the linter may have been given no more. */
  #scope: string;
  #order: Order | undefined;

  constructor(first: Question) {
    this.#last = first;
    this.#at = first.file.path;
    this.#scope = prefixOf(this.#at);
    this.#done.add(this.#at);
  }

  /** The forecast once this question has been asked. */
  after(question: Question): Forecast {
    if (question.file.root !== this.#last.file.root) return new Forecast(question);
    this.#last = question;
    this.reached(question.file.path);
    return this;
  }

  reached(path: string): void {
    this.#at = path;
    this.#done.add(path);
    this.#lead = Math.min(LEAD, this.#lead + GROWTH);
    while (!path.startsWith(this.#scope)) this.#scope = prefixOf(this.#scope.slice(0, -1));
  }

  /** Undefined: far enough ahead. */
  next(): Question | undefined {
    if (this.#lead === 0) return undefined;
    const { file: { root }, setup } = this.#last;
    const { repository } = workspaceAt(root);
    const { paths, places } = (this.#order ??= orderOf(findFiles(repository, { root, contexts: [] }).files));
    const from = places.get(this.#at) ?? paths.length;
    const path = paths.slice(from, from + this.#lead).find((one) => !this.#done.has(one));
    if (path?.startsWith(this.#scope) !== true) return undefined;
    this.#done.add(path);
    return { file: { root, path, buffer: { text: repository.host.readSource(path).text ?? '' } }, setup };
  }
}

function prefixOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

interface Order {
  readonly paths: readonly string[];
  readonly places: ReadonlyMap<string, number>;
}

function orderOf(paths: readonly string[]): Order {
  return { paths, places: new Map(paths.map((path, place) => [path, place])) };
}
