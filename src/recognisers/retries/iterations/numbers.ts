/** Evaluates numeric constants and comparisons between them. */
import { asNumber, type Abstract } from '../../../link/values/index.ts';

/** Evaluates `left operator right`. */
export function compareNumbers(operator: string, left: number, right: number): boolean {
  switch (operator) {
    case '<':
      return left < right;
    case '<=':
      return left <= right;
    case '>':
      return left > right;
    case '>=':
      return left >= right;
    case '!=':
    case '!==':
      return left !== right;
    default:
      return left === right;
  }
}

const EFFECTIVELY_UNLIMITED = 1_000_000;
const NUMBER_MAXIMA = new Set(['MAX_SAFE_INTEGER', 'MAX_VALUE', 'POSITIVE_INFINITY']);

/** Whether a limit on attempts is too large ever to be reached: `Infinity`, `Number.MAX_SAFE_INTEGER`, or a million and more. */
export function isEffectivelyUnlimited(value: Abstract): boolean {
  if (value.is === 'global') return value.name === 'Number' && NUMBER_MAXIMA.has(value.path[0] ?? '');
  return (asNumber(value) ?? 0) >= EFFECTIVELY_UNLIMITED;
}
