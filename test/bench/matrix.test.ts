import { describe, expect, it } from 'vitest';
import { cells, filesOf, sampleOf } from '../../bench/rewrites/matrix/cells.ts';
import { hazards } from '../../bench/rewrites/matrix/hazards/index.ts';
import { judgeCell } from '../../bench/rewrites/matrix/judge.ts';
import { analyse } from '../../src/engine/analyse.ts';

const seeded = hazards.flatMap((hazard) =>
  sampleOf(
    cells.filter((cell) => cell.hazard === hazard),
    5,
    'ci',
  ),
);

/** Cells that each depend on code which the sample might not reach. */
const pinned = ['untimed-get/parameter/other-file', 'untimed-get/interface/nothing', 'newer-wins-in-code/import/callback'];

describe('the matrix', () => {
  it('gives every hazard a twin with other code, and leaves no placeholder', () => {
    for (const cell of cells) {
      const [hazard, twin] = [[...filesOf(cell, 'hazard').values()].join(), [...filesOf(cell, 'twin').values()].join()];
      expect(twin, cell.id).not.toBe(hazard);
      for (const name of ['client', 'host', ...Object.keys(cell.hazard.operations)]) expect(hazard + twin).not.toContain(`$${name}`);
    }
  });

  it.each(seeded)('$id surfaces the hazard and does not report its twin', async (cell) => {
    const { hazard, twin } = await judgeCell(analyse, cell);
    expect(['finding', 'hotspot']).toContain(hazard);
    expect(twin).not.toBe('finding');
  });

  it.each(cells.filter(({ id }) => pinned.includes(id)))('$id reports the hazard alone', async (cell) => {
    const { hazard, twin } = await judgeCell(analyse, cell);
    expect(hazard).toBe('finding');
    expect(twin).not.toBe('finding');
  });
});
