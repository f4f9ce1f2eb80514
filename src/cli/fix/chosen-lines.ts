/** `fix FILE:LINE` and `fix FILE:LINE:COLUMN` choose the findings that start there. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { InputError } from '../../base/input-error.ts';
import { locateFile } from '../path-spelling.ts';
import { selectPaths, type Selection } from '../select-paths.ts';
import { startsAt, typedPlace } from '../typed-place.ts';

export interface Choice {
  /** The arguments without their lines. */
  readonly paths: readonly string[];
  readonly selection: Selection;
  /** The findings to leave alone: the others of a file that is given with lines. Throws an `InputError` for a line without a finding. */
  readonly spare: (findings: readonly Finding[]) => readonly Finding[];
}

export function chooseLines(given: readonly string[], cwd: string): Choice {
  const typed = given.map((name) => ({ name, place: existsSync(path.resolve(cwd, name)) ? undefined : typedPlace(name) }));
  const paths = [...new Set(typed.map(({ name, place }) => place?.file ?? name))];
  const selection = selectPaths(paths, cwd);
  const places = typed.flatMap(({ name, place }) =>
    place ? { ...place, name, file: locateFile(selection.root, cwd, place.file) ?? '' } : [],
  );
  const spare: Choice['spare'] = (findings) => {
    // The file may have changed since the lines were printed, and the others may then be wrong too.
    const empty = places.find((place) => !findings.some(({ location }) => startsAt(location, place)));
    if (empty !== undefined) throw new InputError(`no finding starts at ${empty.name}; \`fallacies check\` gives the current lines`);
    return findings.filter(
      ({ location }) => places.some(({ file }) => file === location.path) && !places.some((place) => startsAt(location, place)),
    );
  };
  return { paths, selection, spare };
}
