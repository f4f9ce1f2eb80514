/** The stake of a write sets the severity of its repeat, whatever repeats it. */
import type { RepeatedWrite } from '../../../src/link/program-facts.ts';

/** The worst first. A write whose stake is not known keeps its rule's severity. */
const SEVERITIES = {
  payment: { stakes: 'money' },
  credit: { stakes: 'money' },
  creation: {},
  other: {},
  bulk: { severity: 'medium' },
  message: { severity: 'medium' },
  lastNotice: { severity: 'low' },
  incidental: { severity: 'low' },
} as const satisfies Record<RepeatedWrite['kind'] | 'lastNotice', object>;

interface Repeating {
  readonly repeats?: RepeatedWrite | undefined;
}

export function severityOfRepeat({ repeats }: Repeating): { readonly severity?: 'medium' | 'low'; readonly stakes?: 'money' } {
  return SEVERITIES[levelOf(repeats)];
}

const levelOf = (write: RepeatedWrite | undefined): keyof typeof SEVERITIES =>
  write?.isLastNotice === true ? 'lastNotice' : (write?.kind ?? 'other');

/** The write that decides the severity, and of equal ones the first. */
export function mostSevere<T extends Repeating>(writes: readonly T[]): T | undefined {
  return Object.keys(SEVERITIES).flatMap((kind) => writes.filter(({ repeats }) => levelOf(repeats) === kind))[0];
}
