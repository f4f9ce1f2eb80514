import { createTwoFilesPatch } from 'diff';

/** What each step printed or wrote, by its name. */
export type Outputs = Readonly<Record<string, string>>;

/** A patch for each output that differs, or that only one side has. */
export function differences(reference: Outputs, actual: Outputs): readonly string[] {
  return Object.keys({ ...reference, ...actual })
    .filter((name) => reference[name] !== actual[name])
    .map((name) => createTwoFilesPatch(`reference/${name}`, name, reference[name] ?? '(missing)\n', actual[name] ?? '(missing)\n'));
}
