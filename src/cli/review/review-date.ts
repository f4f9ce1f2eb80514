import { InvalidArgumentError } from 'commander';
import { sourceDate } from '../../base/source-date.ts';
import { typedDate } from '../../base/typed-date.ts';
import type { Io } from '../io.ts';

/** `--date`, else SOURCE_DATE_EPOCH, else today. */
export function reviewDate(given: string | undefined, { env, today }: Pick<Io, 'env' | 'today'>): string {
  return given ?? sourceDate(env) ?? today();
}

/** The argument of a flag such as `--date`, as YYYY-MM-DD. */
export function parseDate(text: string): string {
  const date = typedDate(text);
  if (date === undefined) throw new InvalidArgumentError('Expected a date, YYYY-MM-DD.');
  return date;
}
