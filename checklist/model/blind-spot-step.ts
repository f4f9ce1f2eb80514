import type { BlindSpot } from './review.ts';
import { IGNORED_CLIENT, MANY_UNRESOLVED_IMPORTS } from './unresolved-imports.ts';

/** What closes a gap, with commands and settings in backticks and no full stop. Undefined if only reading the code helps. */
export function stepFor({ kind, reason, package: name }: BlindSpot): string | undefined {
  const command = `fallacies explain ${name ?? ''}`;
  if (name !== undefined && reason.endsWith(command)) return `To describe its calls, run \`${command}\``;
  if (kind === IGNORED_CLIENT) return 'Describe its calls in the `clients` setting';
  if (kind === 'unreached code') return 'If a service runs code that was not reached, list its entry file in the `services` setting';
  return kind === MANY_UNRESOLVED_IMPORTS ? 'Generate the missing code, or map its imports with `paths` in a tsconfig' : undefined;
}
