/** The `git diff` commands that show what changed since the review. They are printed for a POSIX shell, and never run. */
import path from 'node:path';
import type { Review } from '../../../checklist/index.ts';
import { formatPlace } from '../../answers/index.ts';
import { ANSWERS_FILE, findAnswersFile } from '../../api/answers-file.ts';
import { shellWord } from '../shell-word.ts';
import { changeAt } from './changed-places.ts';
import type { CodeBase } from './cited-places.ts';
import type { OpenEntry } from './open-entries.ts';

/** Lists the files that changed. */
export function reviewDiff(review: Review, code: CodeBase): string {
  return `${gitAt(code)} diff --stat ${baseOf(review, code, undefined)}`;
}

/** Shows the files of the entry's changed places, under their old and new names. */
export function entryDiff({ places, stored }: OpenEntry, review: Review, code: CodeBase): string | undefined {
  const changed = places.filter((place) => changeAt(place) !== undefined);
  const [first] = changed;
  if (first === undefined) return undefined;
  const recorded = stored?.values.places?.find((place) => formatPlace(place) === formatPlace(first.movedFrom ?? first));
  const files = new Set(changed.flatMap((place) => [(place.movedFrom ?? place).path, place.path]));
  const pathspecs = [...files].map((file) => shellWord(/^:|[*?[]/.test(file) ? `:(literal)${file}` : file));
  return `${gitAt(code)} diff ${baseOf(review, code, recorded?.digest)} -- ${pathspecs.join(' ')}`;
}

/** The reviewed commit. Without one, a command that finds the commit that added the digest, or else the answers file. */
function baseOf({ conclusion }: Review, code: CodeBase, digest: string | undefined): string {
  const commit = conclusion?.recommendation?.commit ?? '';
  if (/^[\da-f]{7,64}$/i.test(commit)) return commit;
  const codeHash = /^\d+:[\da-f]+/.exec(digest ?? '')?.[0];
  const search = codeHash === undefined ? '' : ` -S${codeHash}`;
  return `"$(${gitAt(code)} log --format=%H${search} -- ${findAnswersFile(code.root) ?? ANSWERS_FILE} | tail -n 1)"`;
}

function gitAt({ root, cwd }: CodeBase): string {
  const directory = path.relative(cwd, root);
  return directory === '' ? 'git' : `git -C ${shellWord(directory)}`;
}
