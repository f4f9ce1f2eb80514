/** Does the version in use have the default retries that the catalog describes? */
import type { LibraryFacts, RetryFacts } from '../../../catalog/schema.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { installedName, type Program } from '../../../link/values/index.ts';
import type { AttemptLimit } from './config.ts';

/**
 * The default number of attempts in a version that the catalog's evidence does not cover: one if that version is known not to
 * retry, and otherwise unknown. Undefined if the catalog's default applies, which is also assumed if no version is declared.
 */
export function defaultAttemptsInVersion(
  program: Program,
  unit: FileUnit,
  library: LibraryFacts,
  facts: RetryFacts,
): AttemptLimit | undefined {
  const name = installedName(library);
  if (name === undefined || !retriesByDefault(facts)) return undefined;
  const version = program.binder.packageVersion(unit.path, name);
  if (version?.version === undefined && version?.range === undefined) return undefined;
  const { present: withRetries, absent: withoutRetries } = facts.defaultIn ?? {};
  const lacksRetries = withoutRetries === undefined ? 'no' : versionSatisfies(version, withoutRetries);
  if (lacksRetries === 'yes') return { kind: 'finite', by: 'count', count: 1 };
  if (lacksRetries === 'unknown') {
    return { kind: 'unknown', reason: `only some of the allowed versions of ${library.title} retry, and no lock file says which is used` };
  }
  // An overlap with a verified range is enough: without a lock file, a range installs its newest version.
  // `library.checked` is the version against which the catalog entry was verified.
  const verifiedRanges = [`>=${Number.parseInt(library.checked, 10)}.0.0`, withRetries];
  if (verifiedRanges.some((range) => range !== undefined && versionSatisfies(version, range) !== 'no')) return undefined;
  return { kind: 'unknown', reason: `the default retries of this version of ${library.title} are not verified` };
}

export function retriesByDefault({ asked, form, attempts }: RetryFacts): boolean {
  const singleAttempt = attempts.counts === 'retries' ? 0 : 1;
  return asked !== 'explicit' && form === 'operation' && attempts.byDefault !== singleAttempt;
}
