/** Shortens advised timeouts that could never fire, because the platform stops the function first. */
import { mapDurations, ORDINARY_MS, suggestedMs } from '../src/link/index.ts';
import type { NewOption, Note, OptionChange } from '../src/link/program-facts.ts';
import { duration } from './verdicts.ts';

/** The rest of the function's time is for handling the failure. */
const SHARE_OF_LIMIT = 0.8;

interface Advice {
  /** With its final durations. */
  readonly fix: string;
  readonly notes?: readonly Note[] | undefined;
  readonly attempts?: number | undefined;
  readonly changes?: readonly OptionChange[] | undefined;
}

/** Returns `advice` itself if it fits. Several durations keep their ratio, so that a server still gives up before its client. */
export function withinFunctionLimit(advice: Advice, limitMs: number | undefined, suggestedTimeout?: number): Advice {
  if (limitMs === undefined) return advice;
  const { attempts = 1 } = advice;
  const attemptMs = limitMs / attempts;
  const shorten: Shorten = (ms, longestMs, unitMs) =>
    longestMs < attemptMs ? ms : Math.max(1, Math.floor((ms * attemptMs * SHARE_OF_LIMIT) / longestMs / unitMs)) * unitMs;
  const fix = mapDurations(advice.fix, shorten);
  const namesDuration = mapDurations(advice.fix, () => 0) !== advice.fix;
  if (fix === advice.fix && namesDuration) return advice;
  const notes = [...(advice.notes ?? []), limitNote(duration(limitMs), attempts)];
  // Any other edit moves or converts the author's own duration.
  const writesDuration = advice.changes?.some(({ options }) => options.some(({ value }) => value.kind === 'timeout')) === true;
  if (!writesDuration) return { fix, notes, changes: namesDuration ? undefined : advice.changes };
  return { fix, notes, changes: shortened(advice.changes, shorten, suggestedTimeout) };
}

function limitNote(limit: string, attempts: number): Note {
  const stops = `The platform stops this function after ${limit}`;
  if (attempts === 1) return { tag: `${limit} limit`, text: `${stops}, so keep the timeout below that.` };
  return {
    tag: `${attempts} attempts in ${limit}`,
    text: `${stops}, and the client repeats a request that times out, writes included: leave time for ${attempts} attempts.`,
  };
}

type Shorten = Parameters<typeof mapDurations>[1];

function shortened(changes: readonly OptionChange[], shorten: Shorten, suggestedTimeout: number = ORDINARY_MS): readonly OptionChange[] {
  const msOf = ({ value }: NewOption): number =>
    value.kind === 'timeout'
      ? (value.writtenMs ?? suggestedMs(value.advisedMs ?? suggestedTimeout, suggestedTimeout)) + (value.plusMs ?? 0)
      : 0;
  const longestMs = Math.max(...changes.flatMap(({ options }) => options.map(msOf)));
  const fit = (option: NewOption): NewOption => {
    const { path, value } = option;
    if (value.kind !== 'timeout') return option;
    return { path, value: { ...value, writtenMs: shorten(msOf(option), longestMs, value.form === 's' ? 1000 : 1), plusMs: 0 } };
  };
  return changes.map((change) => ({ ...change, options: change.options.map(fit) }));
}
