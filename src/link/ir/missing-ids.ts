/** Lists of ids, and ids that may be missing, such as that of an omitted argument. */

export function isAmong(id: number | undefined, ids: ReadonlySet<number> | readonly number[]): boolean {
  return id !== undefined && ('has' in ids ? ids.has(id) : ids.includes(id));
}

export function presentIds(...ids: readonly (number | undefined)[]): number[] {
  return ids.filter((id) => id !== undefined);
}
