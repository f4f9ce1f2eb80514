/** The fix with all of its notes. Alone, a fix can do harm. Empty if there is none. */
export function adviceOf({ fix = '', notes = [] }: { readonly fix?: string; readonly notes?: readonly string[] }): string {
  return [fix, ...notes].join(' ');
}
