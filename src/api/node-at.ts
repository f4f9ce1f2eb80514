import path from 'node:path';
import { InputError } from '../base/input-error.ts';
import { isProject, placesIn, rootOfProject, type MorphProject, type Texts } from '../discover/index.ts';
import type { Location } from '../link/program-facts.ts';

/** The part of a ts-morph `Node` that is used. */
interface MorphNode<N> {
  getStart(): number;
  getEnd(): number;
  forEachChildAsArray(): readonly N[];
}

/** The texts of each project's latest analysis, by root. */
const analysed = new WeakMap<MorphProject, Map<string, Texts>>();

export function rememberTexts(project: MorphProject, root: string, texts: Texts): void {
  analysed.set(project, (analysed.get(project) ?? new Map<string, Texts>()).set(root, texts));
}

/**
 * The smallest node that covers a location, or undefined if the project has none. `root` defaults to the one that the project was
 * analysed with. Throws an `InputError` if an edit since the latest analysis may have moved the location.
 */
export function nodeAt<N extends MorphNode<N>>(project: MorphProject<N>, location: Location, root?: string): N | undefined {
  if (!isProject(project) || !isLocation(location)) {
    throw new InputError('nodeAt needs a ts-morph Project and a location: nodeAt(project, finding.location)');
  }
  const known = analysed.get(project);
  const roots = root === undefined ? [...(known?.keys() ?? [rootOfProject(project) ?? process.cwd()])] : [path.resolve(root)];
  const files = project.getSourceFiles();
  const [match, ...others] = roots.flatMap((directory) => {
    const [place, placeOf] = [path.resolve(directory, location.path), placesIn(project, directory)];
    const file =
      files.find((one) => path.resolve(one.getFilePath()) === place) ?? files.find((one) => placeOf(one.getFilePath()) === place);
    return file ? [{ file, text: known?.get(directory)?.get(place) }] : [];
  });
  if (match === undefined) return undefined;
  if (others.some(({ file }) => file !== match.file)) {
    throw new InputError(`${location.path} is in several analysed roots; name one: nodeAt(project, location, analysis.root)`);
  }
  const current = match.file.getFullText();
  if (!current.startsWith(match.text?.slice(0, location.end.offset) ?? '')) {
    throw new InputError(`${location.path} was edited after the analysis; get all nodes before the first edit, or analyse again`);
  }
  // Locations do not count a byte-order mark.
  const shift = current.startsWith('\uFEFF') ? 1 : 0;
  return smallestAround(match.file.forEachChildAsArray(), location.start.offset + shift, location.end.offset + shift);
}

function smallestAround<N extends MorphNode<N>>(nodes: readonly N[], start: number, end: number): N | undefined {
  const outer = nodes.find((node) => node.getStart() <= start && end <= node.getEnd());
  return outer && (smallestAround(outer.forEachChildAsArray(), start, end) ?? outer);
}

function isLocation(value: Partial<Location> | undefined): boolean {
  return typeof value?.path === 'string' && typeof value.start?.offset === 'number' && typeof value.end?.offset === 'number';
}
