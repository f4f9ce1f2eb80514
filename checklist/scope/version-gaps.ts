/** The blind spots behind catalogued packages in a version that no entry covers. */
import { distinctGaps, type VersionGap } from '../../src/link/index.ts';
import type { ServiceModel, SystemModel } from '../../src/system/index.ts';
import { guidelines } from '../guidelines/index.ts';
import type { Gap } from './gap.ts';

type Hidden = Pick<Gap, 'hides' | 'items'>;

/** `3` stands for every item of that guideline. */
function items(...wanted: readonly string[]): Hidden {
  const ids = guidelines.flatMap((guideline) => guideline.items.map(({ id }) => id));
  return { hides: [], items: ids.filter((id) => wanted.some((one) => id === one || id.startsWith(`${one}.`))) };
}

/** Most recognisers start from a remote call: a retry, lock, lease or health check around an unrecognised one is missed too. */
const AROUND_CALLS = ['1', '2', '3', '4', '5.2', '5.3', '5.5', '5.6', '6', '7', '8', '9.2', '9.4', '9.7', '10.2', '10.5'];
const CLIENT = items(...AROUND_CALLS);
/** A consumer also decides whether a service is long-running, and how it must stop. */
const MESSAGING = items(...AROUND_CALLS, '5.4', '9.3', '9.5', '9.6');
/** Such packages often offer retries, timeouts and limits together. */
const POLICY = items('1.1', '1.2', '1.3', '1.4', '1.5', '2', '3', '8.3', '9.7', '10.2');
const ALL_CODE: Hidden = { hides: ['source'] };

const HIDDEN_BY: Readonly<Record<VersionGap['category'], Hidden>> = {
  http: CLIENT,
  rpc: CLIENT,
  graphql: CLIENT,
  vendor: CLIENT,
  mail: CLIENT,
  realtime: CLIENT,
  database: CLIENT,
  cache: CLIENT,
  coordination: CLIENT,
  cloud: MESSAGING,
  broker: MESSAGING,
  queue: MESSAGING,
  retry: POLICY,
  breaker: POLICY,
  delay: POLICY,
  limiter: items('2.2', '2.3', '2.6', '6', '9.6'),
  lock: items('2.6', '4.5', '6', '7', '8.1', '8.2'),
  clock: items('4'),
  logging: items('1.5', '9.7'),
  framework: ALL_CODE,
  runtime: ALL_CODE,
};

/** One for each package and version, where it is first imported. */
export function uncoveredVersions({ versionGaps }: SystemModel, only: ServiceModel | undefined): readonly Gap[] {
  const inScope = versionGaps.filter(({ kind, path }) => kind === 'uncovered' && only?.files.has(path) !== false);
  return distinctGaps(inScope).map(({ path, line, name, category, message }) => ({
    path,
    line,
    kind: 'uncovered version',
    name,
    reason: `${message}.`,
    ...HIDDEN_BY[category],
  }));
}
