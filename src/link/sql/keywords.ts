/** Matches keywords in the code of a statement, and not in a value such as `'waiting for update'`. */
import { memoiseByText } from './memo.ts';
import { regionsOf } from './regions.ts';

export type Keywords = Pick<RegExp, 'test'>;

export function keywords(pattern: RegExp): Keywords {
  return { test: (sql) => pattern.test(sql) && pattern.test(blankStrings(sql)) };
}

/** Keeps the offsets. A fragment with an unpaired quote, such as `' LIMIT 1`, may start inside a string and is left as it is. */
export const blankStrings = memoiseByText((sql): string => {
  const regions = regionsOf(`${sql} `);
  if (regions.at(-1)?.text === '') return sql;
  const parts = regions.map(({ kind, text }) => (kind === 'string' ? `'${' '.repeat(text.length - 2)}'` : text));
  return parts.join('').slice(0, -1);
});
