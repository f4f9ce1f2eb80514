import { InputError } from './input-error.ts';

/** The day of SOURCE_DATE_EPOCH (https://reproducible-builds.org/specs/source-date-epoch/), if it is set. */
export function sourceDate({ SOURCE_DATE_EPOCH: epoch }: Readonly<Record<string, string | undefined>>): string | undefined {
  if (epoch === undefined || epoch === '') return undefined;
  const day = new Date(Number(epoch) * 1000);
  if (!/^\d+$/.test(epoch) || Number.isNaN(day.getTime())) throw new InputError(`SOURCE_DATE_EPOCH is not a number of seconds: ${epoch}`);
  return day.toISOString().slice(0, 10);
}
