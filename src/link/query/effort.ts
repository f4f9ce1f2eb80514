import { limits } from './limits.ts';

class Exhausted extends Error {}

const STEPS_PER_CHECKPOINT = 4096;

/**
 * The work budget for one list of sites in one file. It stops a traversal that is neither memoised nor bounded for a
 * program of an unforeseen shape. It counts steps instead of time, so that two runs agree.
 */
export class Effort {
  readonly #budget: number;
  readonly #exhausted = new Map<string, number>();
  readonly #spentByKind = new Map<string, number>();
  readonly #checkpoint: (() => void) | undefined;
  #nextCheckpoint = STEPS_PER_CHECKPOINT;
  #spent = 0;
  #left = Infinity;
  #cancellation: unknown;

  constructor(budget: number = limits.query.steps, checkpoint?: () => void) {
    this.#checkpoint = checkpoint;
    this.#budget = budget;
  }

  /** The steps so far. A memoised result counts for the kind of search that needed it first. */
  get spent(): { readonly total: number; readonly byKind: ReadonlyMap<string, number> } {
    return { total: this.#spent, byKind: this.#spentByKind };
  }

  step(steps = 1): void {
    this.#spent += steps;
    if (this.#spent >= this.#nextCheckpoint) {
      this.#nextCheckpoint = this.#spent + STEPS_PER_CHECKPOINT;
      this.#passCheckpoint();
    }
    if ((this.#left -= steps) < 0) throw new Exhausted();
  }

  #passCheckpoint(): void {
    try {
      this.#checkpoint?.();
    } catch (error) {
      this.#cancellation = error;
      throw error;
    }
  }

  /** Whether `step` threw this to end the work. */
  isStop(error: unknown): boolean {
    return error instanceof Exhausted || error === this.#cancellation;
  }

  /** The result of the work, or undefined if it exceeds the budget. */
  within<T>(kind: string, work: () => T): T | undefined {
    const before = this.#exhausted.get(kind) ?? 0;
    if (before >= limits.query.exhaustedFiles) return undefined;
    const spentBefore = this.#spent;
    this.#left = this.#budget;
    try {
      return work();
    } catch (error) {
      if (!(error instanceof Exhausted)) throw error;
      this.#exhausted.set(kind, before + 1);
      return undefined;
    } finally {
      this.#left = Infinity;
      this.#spentByKind.set(kind, (this.#spentByKind.get(kind) ?? 0) + this.#spent - spentBefore);
    }
  }
}
