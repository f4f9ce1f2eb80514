import { major, minor, minVersion } from 'semver';
import { assert, expect, it } from 'vitest';
import { readRejectionResult } from '../../lab/rejections/results.ts';
import { nameOf, trials, type Trial } from '../../lab/rejections/trials.ts';
import { catalog, rejectionCatchers, serverConventions, type RejectionCatcher } from '../../src/catalog/index.ts';

const frameworks = [...new Set(trials.map(({ framework }) => framework))];

function catches({ framework, programs }: Trial, release: Trial['releases'][number]) {
  const outcomes = readRejectionResult(framework).outcomes[nameOf(release)];
  return programs.every((program) => outcomes?.[program]?.staysUp && outcomes[program].ends && outcomes[program].servesNext);
}

/** The entry that the stored results justify, if any. */
function shownCatcher(framework: string): RejectionCatcher[] {
  const own = trials.filter((trial) => trial.framework === framework);
  const plain = own.find(({ patch }) => patch === undefined);
  assert(plain !== undefined);
  const oldest = plain.releases[plain.releases.findLastIndex((release) => !catches(plain, release)) + 1];
  if (oldest === undefined) return [];
  const [version = process.version] = Object.values(oldest);
  const floor = major(version) === 0 ? `0.${minor(version)}.0` : `${major(version)}.0.0`;
  const coversEntry = minVersion(catalog.find(({ id }) => id === framework)?.versions ?? '*')?.version === floor;
  const patch = own.find((trial) => trial.patch !== undefined && trial.releases.every((release) => catches(trial, release)))?.patch;
  const ignoresDone = !catches({ ...plain, programs: plain.withCallback ?? [] }, oldest);
  const versions = `>=${floor}-0`;
  return [{ framework, ...(!coversEntry && { versions }), ...(patch && { patch }), ...(ignoresDone && { maxParameters: 1 }) }];
}

it('lists exactly the frameworks and versions that the lab saw catch a rejection', () => {
  expect(rejectionCatchers).toEqual(frameworks.toSorted().flatMap(shownCatcher));
});

it.each(frameworks)('%s is in the catalog, and has a stored outcome for each release and program', (framework) => {
  expect([...catalog, ...serverConventions].map(({ id }) => id)).toContain(framework);
  const planned = trials
    .filter((trial) => trial.framework === framework)
    .flatMap(({ releases, programs, withCallback = [] }) => releases.map((release) => [nameOf(release), [...programs, ...withCallback]]));
  const stored = Object.entries(readRejectionResult(framework).outcomes).map(([release, outcomes]) => [release, Object.keys(outcomes)]);
  expect(stored).toEqual(planned);
});
