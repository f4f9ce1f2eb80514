/** Generates the code whose query steps are counted. It is one program, so that a repeated search of all files is expensive. */
import { cpSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { cells, filesOf, sampleOf } from '../rewrites/matrix/cells.ts';
import { hazards } from '../rewrites/matrix/hazards/index.ts';
import { writeFiles } from '../rewrites/write-files.ts';
import { SHAPES } from '../scale/shapes.ts';

/** These hold a true case and a near miss of every rule, which the generators do not. */
const SAMPLE_SERVICES = fileURLToPath(new URL('../../fixtures/repositories', import.meta.url));
const SHAPE_SIZE = 10;
const SHAPES_MANIFEST = { name: 'shapes', private: true, dependencies: { axios: '1.7.0', express: '4.19.0', pg: '8.13.0' } };

export function writeService(root: string): void {
  cpSync(SAMPLE_SERVICES, path.join(root, 'services'), { recursive: true });
  writeHazards(path.join(root, 'hazards'));
  writeShapes(path.join(root, 'shapes'));
}

/** Each hazard of the rewrite matrix and its correct twin, in one of their spellings. */
function writeHazards(directory: string): void {
  for (const hazard of hazards) {
    const spellings = cells.filter((cell) => cell.hazard === hazard);
    for (const side of ['hazard', 'twin'] as const) {
      for (const cell of sampleOf(spellings, 1, side)) writeFiles(path.join(directory, `${hazard.id}-${side}`), filesOf(cell, side));
    }
  }
}

/** Many calls, branches and call paths, on which a walk without memoisation takes far more steps. */
function writeShapes(directory: string): void {
  writeFiles(directory, [['package.json', JSON.stringify(SHAPES_MANIFEST)]]);
  for (const { id, files } of SHAPES) writeFiles(path.join(directory, 'src', id), Object.entries(files(SHAPE_SIZE)));
}
