/** The possible timings of an acknowledgement. */
import { locate } from '../../link/ir/index.ts';
import type { Acknowledgement, Related } from '../../link/program-facts.ts';
import { calleeText, type CallRef } from '../../link/values/index.ts';

export type Timed = Pick<Acknowledgement, 'timing'> & Partial<Pick<Acknowledgement, 'location' | 'related'>>;

export const afterWork: Timed = { timing: { kind: 'after-work' } };
export const unresolved = (reason: string): Timed => ({ timing: { kind: 'unknown', reason } });
export const exempt = (reason: string): Timed => ({ timing: { kind: 'exempt', reason } });
export const awaitsOtherWork = unresolved('the side effects that were found are not awaited, but something else is');

export function lost(kind: 'before-work' | 'not-awaited' | 'swallowed', work: CallRef): Timed {
  return { timing: { kind, work: calleeText(work.unit, work.call) }, related: [noteOn(work)] };
}

export function noteOn({ unit, call }: CallRef): Related {
  return { location: locate(unit, call.span), message: `the message is lost if ${calleeText(unit, call)} fails` };
}

/** Whether the timing can lose a message. */
export function isLoss({ timing: { kind } }: Timed): boolean {
  return kind !== 'after-work' && kind !== 'exempt' && kind !== 'unknown';
}
