import type { Location, RepeatedEffect, SectionEffect } from '../../../src/link/program-facts.ts';

/** Names a write in a message. A finding on another line also says what is written, and where. */
export function namedWrite(
  { callee, described, location: { path, start, end } }: RepeatedEffect | Pick<SectionEffect, 'callee' | 'described' | 'location'>,
  finding: Location,
): string {
  const call = `\`${callee}\``;
  const isAtWrite = finding.path === path && start.line <= finding.start.line && finding.start.line <= end.line;
  return isAtWrite ? call : `${described ?? call} (${path}:${String(start.line)})`;
}
