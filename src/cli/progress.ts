import type { Progress } from '../engine/result.ts';
import type { Io, Output } from './io.ts';

/** In milliseconds: the silence at the start, and the least time between two updates. */
const TERMINAL = { delay: 1000, interval: 100 };
const LOG = { delay: 10_000, interval: 15_000 };

export interface ProgressLine {
  /** Without an argument, the last step is still running. */
  readonly tell: (progress?: Progress) => void;
  /** Names a step that has nothing to count. */
  readonly start: (step: string) => void;
  /** Ends the last step. Call it before other output. */
  readonly clear: () => Promise<void>;
}

/** Gives progress whole lines. A CI runner with a terminal reads both streams as one, and finds an annotation only at the start of a line. */
export function withPlainProgress(io: Io): Io {
  return { ...io, stderr: { ...io.stderr, isTerminal: false } };
}

/** Shows how far a long run is: in one line that a terminal overwrites, and elsewhere in occasional plain lines. */
export function progressTo(output: Output, now: () => number = () => performance.now()): ProgressLine {
  const { delay, interval } = output.isTerminal ? TERMINAL : LOG;
  const started = now();
  let next = started + delay;
  let shown = false;
  let current: Progress | undefined;
  function tell(progress: Progress | undefined = current): void {
    const isNewStep = progress?.step !== current?.step;
    current = progress;
    const time = now();
    if (progress === undefined || (time < next && !(shown && isNewStep))) return;
    next = time + interval;
    shown = output.isTerminal;
    const { step, done, total } = progress;
    const text = total === 0 ? `${step}...` : `${step} ${done}/${total}`;
    const timed = `${text} (${Math.round((time - started) / 1000)} s)`;
    const line = output.isTerminal ? `\r\u001b[K${total === 0 ? timed : text}` : `fallacies: ${timed}\n`;
    // Progress that cannot be written must not end the run.
    output.write(line).catch(() => undefined);
  }
  return {
    tell,
    start: (step) => {
      tell({ step, done: 0, total: 0 });
    },
    clear: async () => {
      current = undefined;
      if (!shown) return;
      shown = false;
      next = now();
      await output.write('\r\u001b[K');
    },
  };
}
