/** How urgent a finding or hotspot is, from its fields in the JSON. The review and the reports share these answers. */

/** Lost updates and unprotected connections are seldom what to start with, whatever their severity. */
export function comesLast({ rule, stakes }: { readonly rule: string; readonly stakes?: string | undefined }): boolean {
  return stakes !== 'money' && (rule === 'no-lost-update' || rule === 'no-insecure-transport');
}

/** The severity of a risk at a hotspot with these stakes. */
export const SEVERITY_OF_HOTSPOT = { money: 'high', work: 'high', request: 'medium', telemetry: 'low' } as const;
