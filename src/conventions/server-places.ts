/** Matches a file against the server conventions of the projects around it. */
import { directoryOf } from '../base/directory-of.ts';
import { remembering } from '../base/memoise-by-key.ts';
import { readProject, serverFoldersOf, type ConventionHost, type ServerFolder } from './server-folders.ts';

export interface ServerPlace extends ServerFolder {
  /** The path of the file in the folder, without its extension. */
  readonly stem: string;
  /** False for a helper in a folder of server code, such as `supabase/functions/_shared/cors.ts`. */
  readonly isEntry: boolean;
}

/**
 * One place for each convention that applies to the file, the nearest project first. With `text`, it also finds handlers in projects
 * that declare no platform. For the scope `exports`, the caller must check that the file has such an export.
 */
export type ServerPlaces = (path: string, text?: SourceText) => readonly ServerPlace[];

/** A function is called only where the text decides. */
type SourceText = string | (() => string);

const EXTENSION = /\.[cm]?[jt]sx?$/;

/** Each directory is read once. */
export function readServerPlaces(host: ConventionHost): ServerPlaces {
  const foldersAround = remembering((directory): readonly ServerFolder[] => {
    const project = readProject(host, directory);
    const outer = directory === '' ? [] : foldersAround(directoryOf(directory));
    // A framework serves only its own package, while a platform's function may be a package.
    const inherited = project.dependencies.length > 0 ? outer.filter(({ convention }) => convention.kind === 'platform') : outer;
    return [...serverFoldersOf(host, project), ...inherited];
  });
  return (path, text = '') => {
    if (!EXTENSION.test(path)) return [];
    const places = foldersAround(directoryOf(path)).flatMap((folder) => placeIn(folder, path, text) ?? []);
    return places.filter((place) => places.find(({ convention }) => convention === place.convention) === place);
  };
}

function placeIn(candidate: ServerFolder, path: string, text: SourceText): ServerPlace | undefined {
  const { folder, project, files, isDeclared, namedEntries } = candidate;
  const prefix = folder === '' ? '' : `${folder}/`;
  if (!path.startsWith(prefix)) return undefined;
  const stem = path.slice(prefix.length).replace(EXTENSION, '');
  const isEntry = namedEntries.includes(path) || files.entries?.test(stem) === true;
  // With `"source": "."`, the folder may hold the front end too.
  const isHelper = files.scope === 'folder' && folder !== project;
  if (!isEntry && !isHelper) return undefined;
  const isIdentified =
    isDeclared || (files.identifiedBy instanceof RegExp && files.identifiedBy.test(typeof text === 'string' ? text : text()));
  return isIdentified ? { ...candidate, stem, isEntry } : undefined;
}
