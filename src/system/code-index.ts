/** Tells service discovery what the linked code does. */
import type { Activity, CodeIndex } from '../deployment/index.ts';
import type { SystemInput } from './build-system.ts';
import { lineOf } from './line.ts';
import { runsIn } from './runs.ts';

export function indexCode({ files, sitesOf, topology }: Pick<SystemInput, 'files' | 'sitesOf' | 'topology'>): CodeIndex {
  function activityIn(path: string): Activity | undefined {
    const { start, entries } = topology.outlineOf(path);
    if (start) return { kind: 'listens', at: lineOf(start) };
    const { consumers } = sitesOf(path);
    const handler = entries.find(({ delivery }) => delivery?.stopsOnReturn) ?? consumers.find(({ exported }) => exported !== undefined);
    if (handler) return { kind: 'handler', at: lineOf(handler.location) };
    const background = consumers[0] ?? entries.find(({ by }) => by !== 'request');
    if (background) return { kind: 'background', at: lineOf(background.location) };
    return entries[0] && { kind: 'route', at: lineOf(entries[0].location) };
  }

  function startsWhenRun(path: string, main: string): boolean {
    const { start } = topology.outlineOf(path);
    const code = { files: topology.filesUsedBy([main]), entries: [], unserved: [], owns: (): boolean => false, needsUse: true } as const;
    return start !== undefined && runsIn(code, topology)(start);
  }

  return {
    files,
    startsWhenRun,
    activityIn,
    hasEntries: (path) => topology.outlineOf(path).entries.length + sitesOf(path).consumers.length > 0,
    callsPeer: (path) => sitesOf(path).deadlines.length > 0,
    hostOf: (path) => topology.outlineOf(path).host,
    hasExports: (path) => topology.outlineOf(path).hasExports,
    importsOf: (path) => topology.outlineOf(path).imports,
    filesUsedBy: (paths) => topology.filesUsedBy(paths),
  };
}
