import path from 'node:path';
import { InputError } from '../../base/input-error.ts';
import { createFileHost, discoverFiles, findRoot, portablePath, workTreeOf } from '../../discover/index.ts';
import { notCheckedClause, visible, type Outcome } from '../../report/index.ts';
import { exitCodeOf, warnIfIncomplete } from '../completeness.ts';
import type { ExitCode } from '../io.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';
import type { CheckOptions } from './check-options.ts';
import { runCheck } from './run-check.ts';

/** The formats in which several reports can follow each other. */
const FORMATS: readonly CheckOptions['format'][] = ['terminal', 'compact', 'github'];

/** `check --all-roots`: one check of each root, without the roots inside it. Gives the highest exit code. */
export async function checkAllRoots(given: readonly string[], options: CheckOptions, session: Session): Promise<ExitCode> {
  if (given.length > 0) throw new InputError('--all-roots cannot be combined with paths');
  if (!FORMATS.includes(options.format)) throw new InputError('--all-roots needs --format terminal, compact or github');
  const { io } = session;
  const outermost = selectPaths([], io.cwd).root;
  const prefixes = rootPrefixes(outermost);
  if (prefixes.every((prefix) => prefix === '')) return runCheck([], options, session);

  const headings = options.format === 'terminal' ? io.stdout : io.stderr;
  let highest: ExitCode = 0;
  const failed: string[] = [];
  const outcomes: Outcome[] = [];
  const onOutcome = (outcome: Outcome): void => void outcomes.push(outcome);
  for (const pathPrefix of prefixes) {
    await headings.write(`Checking ./${visible(pathPrefix)}\n`);
    const inner = prefixes.filter((other) => other !== pathPrefix && other.startsWith(pathPrefix));
    const exclusions = inner.map((other) => `!${other.slice(pathPrefix.length)}`);
    const cwd = path.resolve(outermost, pathPrefix);
    const code = await runCheck(
      exclusions,
      { ...options, pathPrefix, startedIn: io.cwd, onOutcome },
      { ...session, io: { ...io, cwd } },
    ).catch(async (error: unknown): Promise<ExitCode> => {
      if (!(error instanceof InputError)) throw error;
      await io.stderr.write(`fallacies: ./${visible(pathPrefix)} was not checked: ${error.message.split('\n').map(visible).join('\n')}\n`);
      return 2;
    });
    if (code > highest) highest = code;
    if (code > 0) failed.push(`./${visible(pathPrefix)}`);
  }
  const unchecked = outcomes.flatMap(({ incomplete }) => incomplete?.paths ?? []).length;
  if (failed.length === 0 && unchecked === 0 && outcomes.every(({ judgedNothing }) => judgedNothing)) {
    const isLast = options.format === 'terminal' && !options.quiet;
    await warnIfIncomplete({ paths: [] }, isLast ? { ...io, stderr: io.stdout } : io);
    if (options.format === 'github')
      await io.stdout.write('::error title=fallacies/incomplete::Incomplete: no root had a file to judge.\n');
    return exitCodeOf({ paths: [] }, options.failOn, 0);
  }
  if (options.format === 'terminal' && !options.quiet) await io.stdout.write(`\n${verdictOfAll(failed, prefixes.length, unchecked)}\n`);
  return highest;
}

function verdictOfAll(failed: readonly string[], roots: number, unchecked: number): string {
  const lines = [
    ...(failed.length > 0 ? [`Failed in ${failed.length} of ${roots} roots: ${failed.join(', ')}`] : []),
    ...(unchecked > 0 ? [`Incomplete: in all roots, ${notCheckedClause(unchecked)}.`] : []),
  ];
  return lines.length === 0 ? 'Passed in every root.' : lines.join('\n');
}

/** The roots that have source files, such as `orders/`; the outermost is empty. A submodule is no root here, since git refs differ in it. */
function rootPrefixes(outermost: string): readonly string[] {
  const { files, unreadable } = discoverFiles(createFileHost(outermost));
  const places = [...files, ...unreadable.map((folder) => path.posix.dirname(folder))];
  const roots = new Set(places.map((place) => findRoot(path.join(outermost, place)) ?? outermost));
  const prefixOf = (root: string): string =>
    root === outermost || workTreeOf(root) !== workTreeOf(outermost) ? '' : `${portablePath(outermost, root)}/`;
  return [...new Set([...roots].map(prefixOf))].sort();
}
