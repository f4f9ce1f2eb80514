/** What one program has evaluated in each file. It depends on other files, so it cannot be kept on the `FileUnit`. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import type { Frame } from './abstract.ts';
import type { Callee } from './callee.ts';
import type { Answers } from './evaluation-cache.ts';

interface FileState {
  readonly unit: FileUnit;
  /** Answers of the evaluator that hold from any call chain. */
  readonly answers: Answers<ValueId>;
  /** What callers pass to the file's factories, by parameter and member. */
  readonly dependencies: Answers<string>;
  /** The frames of calls that are seen from no other call. */
  readonly frames: Map<CallEvent, Frame[]>;
  /** What each call calls, by its id, as far as it was asked. */
  readonly callees: (readonly Callee[] | undefined)[];
}

export class FileStates {
  readonly #states = new Map<FileUnit, FileState>();
  /** Nothing is asked more often, and mostly about the same file as before. */
  #last: FileState | undefined;

  of(unit: FileUnit): FileState {
    if (this.#last?.unit === unit) return this.#last;
    let state = this.#states.get(unit);
    if (state === undefined) {
      state = {
        unit,
        answers: new Map(),
        dependencies: new Map(),
        frames: new Map(),
        callees: new Array<undefined>(unit.facts.calls.length),
      };
      this.#states.set(unit, state);
    }
    return (this.#last = state);
  }
}
