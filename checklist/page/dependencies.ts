/** The page's table of dependencies. A terminal prints no column titles, so each cell says what it is about. */
import { CLIENT_PACKAGES } from '../../src/base/client-packages.ts';
import { groupBy } from '../../src/base/group-by.ts';
import type { DeadlineSite } from '../../src/link/program-facts.ts';
import type { DependencyModel } from '../../src/system/index.ts';
import { tracedDependencies, type TracedDependency } from '../dependencies/dependency-rows.ts';
import { timeoutsOf } from '../dependencies/timeouts-of-dependency.ts';
import { placeOf } from '../model/place.ts';
import type { PageDependency, Retry, ServiceDependency } from '../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';
import { cellOf } from './cells.ts';
import { isListed } from './retry-table.ts';

const BACKOFF: Readonly<Record<Retry['backoff'], string>> = {
  none: 'no delay',
  constant: 'fixed delay',
  growing: 'backoff',
  'server-directed': "server's delay",
  unknown: 'unknown delay',
};
const JITTER: Readonly<Record<Retry['jitter'], string>> = { yes: 'jitter', no: 'no jitter', unknown: 'unknown jitter' };

/** Payment providers first, then by the number of calls. */
export function pageDependencies(reviewed: Reviewed): readonly PageDependency[] {
  const { system, sites, deadlineAt } = reviewed;
  // A service that only receives messages is no call's target. The broker has the row.
  const called = system.edges.filter(({ peer, kind }) => peer.kind !== 'service' || kind === 'sync');
  const traced = tracedDependencies({ ...system, dependencies: splitByCaller(called) }, sites, deadlineAt);
  const weightOf = (uses: readonly TracedDependency[]): number =>
    uses.some(({ row }) => row.payments) ? Number.MAX_SAFE_INTEGER : uses.reduce((sum, { row }) => sum + row.calls, 0);
  const peers = [...groupBy(traced, ({ row }) => row.peer).values()].sort((a, b) => weightOf(b) - weightOf(a));
  const untraced = new Set(
    sites.flatMap(({ path, retries }) => (retries.some((retry) => isListed(retry) && retry.runs.length === 0) ? path : [])),
  );
  return [...peers.map((uses) => rowOf(uses, untraced)), ...packageRows(reviewed)];
}

/** Calls to unresolved addresses may go anywhere, so each calling file stands for a peer of its own. */
function splitByCaller(edges: readonly DependencyModel[]): readonly DependencyModel[] {
  const paths = [...new Set(edges.flatMap(({ peer, calls }) => (peer.isUnresolved ? calls.map(({ origin }) => origin.path) : [])))];
  const shortName = (path: string): string =>
    path
      .split('/')
      .map((_, index, parts) => parts.slice(-index - 1).join('/'))
      .find((end) => !end.startsWith('index.') && !paths.some((other) => other !== path && `/${other}`.endsWith(`/${end}`))) ?? path;
  return edges.flatMap((edge) =>
    edge.peer.isUnresolved && edge.calls.length > 0
      ? [...groupBy(edge.calls, ({ origin }) => origin.path)].map(([path, calls]) => ({
          ...edge,
          calls,
          peer: { ...edge.peer, name: `Target of ${shortName(path)}` },
        }))
      : edge,
  );
}

/** `untraced` has the files with a retry whose call is not known. */
function rowOf(uses: readonly [TracedDependency, ...TracedDependency[]], untraced: ReadonlySet<string>): PageDependency {
  const rows = uses.map(({ row }) => row);
  const deadlines = uses.flatMap((use) => use.deadlines);
  const judged = deadlines.filter(({ deadline }) => deadline.kind !== 'not-applicable');
  const untimed = judged.filter(({ deadline }) => deadline.kind === 'none');
  const unplaced = uses.flatMap((use) => (use.deadlines.length > 0 ? [] : use.row.timeouts.map(({ text }) => `timeout ${text}`)));
  const isTraced = rows.some(({ calls }) => calls > 0);
  const mayRetry = uses.some(({ dependency }) => dependency.calls.some(({ origin }) => untraced.has(origin.path)));
  const common = {
    name: uses[0].row.peer,
    retries:
      retryCell(rows) || (mayRetry ? 'retries unknown: see guideline 3' : isTraced ? 'no retry seen' : 'retries unknown: no call traced'),
    at: uses[0].row.at[0] ?? placeOf(uses[0].dependency.at),
  };
  if (untimed.length > 0) {
    const isAll = unplaced.length === 0 && judged.every(({ deadline }) => deadline.kind === 'none' && !deadline.onSomePaths);
    return { ...common, timeout: isAll ? 'no timeout' : 'no timeout on some calls', lacksTimeout: true };
  }
  const open = judged.filter(({ deadline }) => deadline.kind === 'unknown');
  const known = (judged.length > 0 ? judged : deadlines).filter((site) => !open.includes(site));
  const [reason] = [...open.flatMap(timeoutText), ...unplaced];
  const values = cellOf(known.flatMap(timeoutText));
  const timeout = [values, reason].filter(Boolean).join('; elsewhere ');
  return { ...common, timeout: timeout || `timeout unknown: no ${isTraced ? 'client' : 'call'} traced` };
}

function timeoutText(site: DeadlineSite): readonly string[] {
  const { deadline } = site;
  if (deadline.kind === 'unknown' && deadline.open === 'url') return ['no timeout unless its URL sets one'];
  if (deadline.kind === 'unknown' && deadline.elsewhere === true) return ['timeout left to its callers'];
  if (deadline.kind === 'set' && deadline.ms === undefined) return ['timeout set, value unknown'];
  const lead = deadline.kind === 'unknown' ? 'timeout ' : deadline.kind === 'not-applicable' ? 'timeout not needed: ' : '';
  return timeoutsOf([site]).map(({ text }) => lead + text);
}

/** One phrase for each layer that retries. Different values belong to different calls. */
function retryCell(rows: readonly ServiceDependency[]): string {
  const either = (values: readonly (string | number)[]): string => [...new Set(values)].join(' or ');
  const retries = rows.flatMap((row) => row.retries).filter(({ attempts }) => attempts !== 1);
  const layers = [...groupBy(retries, ({ by }) => by)].map(([who, same]) => {
    const counts = same.flatMap(({ attempts }) => (typeof attempts === 'number' ? attempts : [])).sort((a, b) => a - b);
    const limits = [
      ...(counts.length > 0 ? [`${either(counts)} attempts`] : []),
      ...same.flatMap(({ attempts }) => (typeof attempts === 'number' ? [] : attempts === 'endless' ? 'no limit' : 'unknown limit')),
    ];
    const policy = [limits, same.map(({ backoff }) => BACKOFF[backoff]), same.map(({ jitter }) => JITTER[jitter])].map(either);
    const distinct = new Set(same.map(({ attempts, backoff, jitter }) => [attempts, backoff, jitter].join())).size;
    return `${who} retries (${who === 'code' && distinct > 1 ? `${distinct} policies, see guideline 3` : policy.join(', ')})`;
  });
  const mesh = rows.flatMap(({ meshAttempts = 1 }) => (meshAttempts > 1 ? meshAttempts : []));
  return [...layers, ...(mesh.length > 0 ? [`mesh retries (${either(mesh)} attempts)`] : [])].join('; ');
}

function packageRows({ gaps, system }: Reviewed): readonly PageDependency[] {
  const listed = new Set(system.edges.flatMap(({ calls }) => calls.map(({ library }) => library.id)));
  const clients = gaps.filter((gap) => CLIENT_PACKAGES.has(gap.kind) && gap.name !== undefined && !listed.has(gap.name));
  return [...groupBy(clients, (gap) => gap.name ?? '')].map(([name, [{ path, line = 1 }]]) => ({
    name,
    timeout: 'timeout unknown: package not followed',
    retries: 'retries unknown',
    at: placeOf({ path, line }),
  }));
}
