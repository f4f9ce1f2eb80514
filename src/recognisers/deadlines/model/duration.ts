/** Reads the value of a duration option, such as `5000`, `'5s'`, `0` or `process.env.TIMEOUT`, as an outcome. */
import type { DeadlineOption } from '../../../catalog/schema.ts';
import { parseDuration, type Abstract } from '../../../link/values/index.ts';
import { absentOutcome, outcomeOfEach, type Outcome } from './outcome.ts';

type DurationOption = Pick<DeadlineOption, 'path' | 'unit' | 'off' | 'zero' | 'coverage'>;

/** `option` is the catalog's description of the option: its unit, and the values that disable it. */
export function durationOutcome(value: Abstract, option: DurationOption): Outcome {
  return outcomeOfEach(value, (alternative) => singleDurationOutcome(alternative, option));
}

function singleDurationOutcome(value: Abstract, option: DurationOption): Outcome {
  const how = option.path;
  switch (value.is) {
    case 'constant':
      return constantOutcome(value.value, option);
    case 'undefined':
    case 'object':
    case 'merged':
    case 'function':
    case 'array':
      return absentOutcome;
    case 'computed':
    case 'template':
      return { kind: 'set', coverage: option.coverage, how };
    case 'parameter':
      return { kind: 'parameter', value };
    case 'environment':
      return { kind: 'unknown', reason: `${how} comes from the environment variable ${value.name}` };
    case 'unknown':
      return { kind: 'unknown', reason: `the value of ${how} was not traced` };
    default:
      return { kind: 'unknown', reason: `${how} is not known here` };
  }
}

function constantOutcome(value: string | number | boolean | null, option: DurationOption): Outcome {
  if (value === Number.POSITIVE_INFINITY || option.off?.some((offValue) => offValue === value) === true)
    return { kind: 'off', how: `${option.path}: ${String(value)}` };
  const isIgnoredZero = value === 0 && (option.zero === 'ignored' || option.zero === 'unset');
  if (value === null || typeof value === 'boolean' || isIgnoredZero) return absentOutcome;
  const amount = typeof value === 'number' ? value : parseDuration(value);
  if (amount === undefined) return { kind: 'set', coverage: option.coverage, how: option.path };
  if (Number.isNaN(amount)) return { kind: 'unknown', reason: `${option.path} is not a number` };
  return {
    kind: 'set',
    ms: option.unit === 's' && typeof value === 'number' ? amount * 1000 : amount,
    coverage: option.coverage,
    how: option.path,
  };
}
