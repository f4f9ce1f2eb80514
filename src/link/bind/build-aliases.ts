/** Resolves an import through the aliases of webpack and Babel, or says why it cannot. */
import { firstOf } from '../../base/first-of.ts';
import type { AliasConfigs } from './alias-configs.ts';
import type { Alias, AliasTable } from './alias-tables.ts';
import { builtinModule } from './builtin.ts';
import { inRepository } from './config-values.ts';
import type { BindNote } from './host.ts';
import { resolveMapped } from './mappings.ts';
import { fillPattern, matchPattern } from './pattern.ts';
import type { ModuleResolution } from './resolution.ts';
import { resolveBuildOutput, resolvePath, type Project } from './resolve-path.ts';
import { resolveSpecifier } from './resolve.ts';
import { isAsset, readSpecifier } from './specifier.ts';

export interface AliasSources {
  readonly project: Project;
  readonly aliasConfigs: AliasConfigs;
  readonly isLocked: (directory: string, name: string) => boolean;
}

/** Neither is set if no alias applies. */
export interface AliasResult {
  readonly resolution?: ModuleResolution;
  readonly note?: BindNote;
}

interface Match extends Alias {
  readonly path: string;
  readonly resolution: ModuleResolution | undefined;
}

const REMEDY = 'To follow it, add it to `paths` in a tsconfig.json or jsconfig.json';

export function resolveBuildAlias(sources: AliasSources, directory: string, text: string): AliasResult {
  const { project, aliasConfigs } = sources;
  const { kind } = readSpecifier(text);
  if (kind === 'path' || kind === 'absolute' || isAsset(text) || builtinModule(text) !== undefined) return {};
  const groups = aliasConfigs(directory);
  if (groups.length === 0 || isPackage(sources, directory, text) || resolveMapped(project, directory, text)?.kind === 'file') return {};
  const yields = ({ mayBeForBrowser }: AliasTable): boolean =>
    mayBeForBrowser === true && resolveSpecifier(project, directory, text).kind === 'file';
  const matches = groups
    .map((tables) => tables.filter((table) => !yields(table)).flatMap((table) => matchesIn(project, table, directory, text)))
    .find(({ length }) => length > 0);
  if (matches !== undefined) return agreedResult(matches);
  const unread = groups.flat().find(({ unreadLine }) => unreadLine !== undefined);
  // A name with a scheme, such as `bun:sqlite`, is far more often a module of the runtime.
  if (unread?.unreadLine === undefined || kind === 'elsewhere') return {};
  const message = `some import aliases cannot be read without running or mending this file, so \`${text}\` is not followed if it is one`;
  return { note: { path: unread.path, line: unread.unreadLine, message: `${message}. ${REMEDY}` } };
}

/** A package keeps its name, since nothing shows that the importing file is run only after the build. */
function isPackage({ project, isLocked }: AliasSources, directory: string, text: string): boolean {
  const specifier = readSpecifier(text);
  if (specifier.kind !== 'package') return specifier.kind === 'elsewhere' && resolveSpecifier(project, directory, text).kind === 'package';
  const { name } = specifier;
  const isDeclared = project.manifests.above(directory).some((manifest) => manifest.name === name || manifest.dependencies.has(name));
  return isDeclared || project.workspaces.find(name, directory) !== undefined || isLocked(directory, name);
}

/** The first alias that matches, and its namesakes in the file's other builds. */
function matchesIn(project: Project, { path, aliases }: AliasTable, directory: string, text: string): readonly Match[] {
  const matches = aliases.flatMap((alias) => {
    const star = matchPattern(alias.pattern, text);
    if (star === undefined) return [];
    const targets = alias.targets?.map((target) => fillPattern(target, star));
    const resolution = firstOf(targets ?? [], (target) => resolveTarget(project, directory, target));
    return alias.isRoot === true && resolution === undefined ? [] : [{ ...alias, targets, path, resolution }];
  });
  return matches.filter(({ pattern }) => pattern === matches[0]?.pattern);
}

/** A relative target of webpack starts at the importing file. Aliases are not applied to a target again. */
function resolveTarget(project: Project, directory: string, target: string): ModuleResolution | undefined {
  if (!target.startsWith('/')) {
    const resolution = resolveSpecifier(project, directory, target);
    return resolution.kind === 'unresolved' ? undefined : resolution;
  }
  const place = inRepository(target);
  const file = place === undefined ? undefined : (resolvePath(project, place) ?? resolveBuildOutput(project, place));
  return file === undefined ? undefined : { kind: 'file', path: project.host.realPath(file) };
}

function agreedResult(matches: readonly Match[]): AliasResult {
  const noteAt = ({ path, line, pattern }: Match, problem: string): AliasResult => ({
    note: { path, line, message: `the import alias \`${pattern.replace(/\/\*$/, '')}\` is not followed: ${problem}` },
  });
  const unread = matches.find(({ targets }) => targets === undefined);
  if (unread !== undefined) return noteAt(unread, `its target cannot be read without running this file. ${REMEDY}`);
  const [first] = matches;
  if (first === undefined) return {};
  const other = matches.find(({ resolution }) => JSON.stringify(resolution) !== JSON.stringify(first.resolution));
  if (other !== undefined) return noteAt(first, `${other.path}:${other.line} gives it another target. ${REMEDY}`);
  if (first.resolution !== undefined) return { resolution: first.resolution };
  // `false` makes webpack leave the module out.
  if (first.targets?.length === 0) return {};
  const leaves = first.targets?.some((target) => target.startsWith('/') && inRepository(target) === undefined) === true;
  return noteAt(first, leaves ? 'it leads out of the repository' : 'an import through it leads to no file of the repository');
}
