/** How the table of dependencies shows a cell that says only that something is unknown. */
import type { PageDependency } from '../../../checklist/index.ts';

export type DependencyCell = NonNullable<PageDependency['unknownCells']>[number];

export const UNKNOWN_MARK = '?';
export const UNKNOWN_LEGEND = 'means unknown, not none';

export const isUnknown = ({ unknownCells = [] }: PageDependency, cell: DependencyCell): boolean => unknownCells.includes(cell);
