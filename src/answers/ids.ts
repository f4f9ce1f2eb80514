/** The ids of entries. */

export function isItemId(key: string): boolean {
  return /^\d+\.\d+$/.test(key);
}

export function isFingerprint(key: string): boolean {
  return /^[\da-f]{32}$/.test(key);
}

/** The id of a risk that has none: `Cursor skips rows` gives `cursor-skips-rows`. Stored reviews hold these ids, so this is frozen. */
export function riskIdOf(title: string): string {
  const words = title
    .normalize('NFC')
    .toLowerCase()
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu);
  return words?.join('-') ?? 'risk';
}
