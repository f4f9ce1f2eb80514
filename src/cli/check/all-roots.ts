import path from 'node:path';
import { InputError } from '../../base/input-error.ts';
import { createFileHost, discoverFiles, findRoot, portablePath, workTreeOf } from '../../discover/index.ts';
import { incompleteLines, notCheckedClause, visible } from '../../report/index.ts';
import type { ExitCode } from '../io.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { runCheck, type CheckOptions } from './run-check.ts';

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
  let incomplete = 0;
  const onIncomplete = (files: number): void => void (incomplete += files);
  for (const pathPrefix of prefixes) {
    await headings.write(`Checking ./${visible(pathPrefix)}\n`);
    const inner = prefixes.filter((other) => other !== pathPrefix && other.startsWith(pathPrefix));
    const exclusions = inner.map((other) => `!${other.slice(pathPrefix.length)}`);
    const cwd = path.resolve(outermost, pathPrefix);
    const code = await runCheck(
      exclusions,
      { ...options, pathPrefix, startedIn: io.cwd, onIncomplete },
      { ...session, io: { ...io, cwd } },
    ).catch(async (error: unknown): Promise<ExitCode> => {
      if (!(error instanceof InputError)) throw error;
      await io.stderr.write(`fallacies: ./${visible(pathPrefix)} was not checked: ${error.message.split('\n').map(visible).join('\n')}\n`);
      return 2;
    });
    if (code > highest) highest = code;
    if (code > 0) failed.push(`./${visible(pathPrefix)}`);
  }
  if (options.format === 'terminal' && !options.quiet) await io.stdout.write(`\n${verdictOfAll(failed, prefixes.length, incomplete)}\n`);
  if (options.format === 'github') for (const line of incompleteLines(incomplete)) await io.stdout.write(`In all roots, ${line}\n`);
  return highest;
}

function verdictOfAll(failed: readonly string[], roots: number, incomplete: number): string {
  if (failed.length > 0)
    return [`Failed in ${failed.length} of ${roots} roots: ${failed.join(', ')}`, ...incompleteLines(incomplete)].join('\n');
  return incomplete === 0 ? 'Passed in every root.' : `Incomplete: no root failed, but ${notCheckedClause(incomplete)}.`;
}

/** The roots that have source files, such as `orders/`; the outermost is empty. A submodule is no root here, since git refs differ in it. */
function rootPrefixes(outermost: string): readonly string[] {
  const { files } = discoverFiles(createFileHost(outermost));
  const roots = new Set(files.map((file) => findRoot(path.join(outermost, file)) ?? outermost));
  const prefixOf = (root: string): string =>
    root === outermost || workTreeOf(root) !== workTreeOf(outermost) ? '' : `${portablePath(outermost, root)}/`;
  return [...new Set([...roots].map(prefixOf))].sort();
}
