import { firstOfEach, groupBy } from '../../src/base/group-by.ts';
import { lineKey, placeOf } from './place.ts';
import type { LabelledLine } from './review-page.ts';

export function labelled(at: Parameters<typeof placeOf>[0], label: string): LabelledLine {
  const { path, line } = placeOf(at);
  return { path, line, label };
}

/** Each line once, with all of its labels. One of `further` counts only where no line has a label yet. */
export function joinLines(lines: readonly LabelledLine[], further: readonly LabelledLine[] = []): readonly LabelledLine[] {
  const joined = [...groupBy(lines, lineKey).values()].map((same) =>
    labelled(same[0], [...new Set(same.map(({ label }) => label))].join('; ')),
  );
  return firstOfEach([...joined, ...further], lineKey);
}
