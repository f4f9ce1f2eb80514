import path from 'node:path';
import { InputError } from '../base/input-error.ts';
import { isProject, placesIn, rootOfProject, type MorphProject } from '../discover/index.ts';
import { provenanceOf } from '../engine/provenance.ts';
import type { Analysis } from '../engine/result.ts';
import type { Location } from '../link/program-facts.ts';
import { AnalysedTexts } from './analysed-texts.ts';

/** The part of a ts-morph `Node` that is used. */
interface MorphNode<N> {
  getStart(): number;
  getEnd(): number;
  forEachChildAsArray(): readonly N[];
}

/** The texts of each project's analyses, by root. */
const analysed = new WeakMap<MorphProject, Map<string, AnalysedTexts>>();

export function rememberTexts(project: MorphProject, analysis: Analysis): void {
  const { disk, options } = provenanceOf(analysis) ?? {};
  if (disk?.project === undefined) return;
  const roots = analysed.get(project) ?? new Map<string, AnalysedTexts>();
  const texts = roots.get(analysis.root) ?? new AnalysedTexts();
  texts.add(analysis, disk.project.texts, options?.buffers);
  analysed.set(project, roots.set(analysis.root, texts));
}

/**
 * The smallest node that covers a location, or undefined if the project has none. `root` defaults to the one that the project was
 * analysed with. Throws an `InputError` if an edit since the location's own analysis may have moved it.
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
    return file ? [{ file, texts: known?.get(directory) }] : [];
  });
  if (match === undefined) return undefined;
  if (others.some(({ file }) => file !== match.file)) {
    throw new InputError(`${location.path} is in several analysed roots; name one: nodeAt(project, location, analysis.root)`);
  }
  const current = match.file.getFullText();
  if (match.texts?.fits(location, current) === false) {
    throw new InputError(
      `${location.path} was edited after the analysis; get all nodes before the first edit, or analyse again and pass the new location itself`,
    );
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
