import type { Location } from '../link/program-facts.ts';

export interface TypedPlace {
  readonly file: string;
  readonly line: number;
  readonly column: number | undefined;
}

/** Reads `FILE:LINE` or `FILE:LINE:COLUMN`. */
export function typedPlace(argument: string): TypedPlace | undefined {
  const [, file, line, column] = /^(.+?):(\d+)(?::(\d+))?$/.exec(argument) ?? [];
  return file === undefined ? undefined : { file, line: Number(line), column: column === undefined ? undefined : Number(column) };
}

/** The place's file must be given from the root. */
export function startsAt({ path, start }: Location, { file, line, column = start.column }: TypedPlace): boolean {
  return path === file && start.line === line && start.column === column;
}
