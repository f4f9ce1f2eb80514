import { InvalidArgumentError } from 'commander';
import { sourceDate } from '../../base/source-date.ts';
import type { Io } from '../io.ts';

/** `--date`, else SOURCE_DATE_EPOCH, else today. */
export function reviewDate(given: string | undefined, { env, today }: Pick<Io, 'env' | 'today'>): string {
  return given ?? sourceDate(env) ?? today();
}

/** Checks the argument of `--date`. */
export function parseDate(text: string): string {
  const day = new Date(`${text}T00:00:00Z`);
  if (!/^\d{4}-\d{2}-\d{2}$/.test(text) || Number.isNaN(day.getTime()) || day.toISOString().slice(0, 10) !== text)
    throw new InvalidArgumentError('Expected a date, YYYY-MM-DD.');
  return text;
}
