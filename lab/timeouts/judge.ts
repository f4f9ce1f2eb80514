/** The contract: the advised module does no worse than the control, and a silent peer ends its call. */
import type { Advice } from './advise.ts';
import type { Form, Property, TrialName } from './form.ts';
import { trialsOf, type Outcome } from './trials.ts';

export type Side = Readonly<Partial<Record<TrialName, Outcome & { readonly crash?: string | undefined }>>>;

export interface Observed {
  readonly control: Side;
  readonly advised: Side;
}

export interface Verdict {
  /** Any of these fails the form. */
  readonly problems: readonly string[];
  /** Harms that the advice warns of. */
  readonly costs: readonly string[];
}

/** The peer never completes its reply in these. */
export const UNANSWERED: readonly TrialName[] = ['silent', 'stall', 'trickle', 'crowd', 'limit'];
/** The control must pass these, or they show nothing. */
const HEALTHY: readonly TrialName[] = ['idle', 'burst', 'work', 'write', 'connections', 'refused', 'session'];
/** A busy machine can cost either side a call. */
const SPARE_CALLS = 1;

export function judge(form: Form, { how, text }: Pick<Advice, 'how' | 'text'>, observed: Observed): Verdict {
  const problems: string[] = [];
  const harms = new Map<Property, string>();
  for (const trial of trialsOf(form)) {
    const [control, advised] = [observed.control[trial], observed.advised[trial]];
    if (control === undefined || advised === undefined || !isValidControl(form, trial, control)) {
      problems.push(`${trial}: no valid control: ${JSON.stringify(control)}`);
    } else if (advised.end === 'unready') {
      problems.push(`${trial}: fails on a healthy server: ${advised.detail ?? 'hangs'}`);
    } else {
      const harm = harmOf(form, trial, control, advised);
      if (harm !== undefined) harms.set(trial, harm);
      const isSurvivalDue = control.crash === undefined || form.mustSurvive === true;
      if (advised.crash !== undefined && isSurvivalDue) harms.set('survival', `the process ends: ${advised.crash}`);
    }
  }
  if (form.wrong !== undefined) {
    return {
      problems: harms.has(form.wrong.harms) ? problems : [...problems, `${form.wrong.harms}: the wrong cure did no harm`],
      costs: [],
    };
  }
  const costs: string[] = [];
  for (const [property, harm] of harms) {
    // Plain `fix` can run with nobody reading, so no warning excuses its edit.
    const isExcused = how !== 'fix' && form.costs?.[property]?.test(text) === true;
    (isExcused ? costs : problems).push(`${property}: ${harm}`);
  }
  return { problems, costs };
}

function isValidControl(form: Form, trial: TrialName, { end, writes }: Outcome): boolean {
  if (end === 'unready' || writes === 0) return false;
  if (trial === form.cures) return end !== 'ok';
  if (trial === 'silent') return end === 'hangs';
  return end === 'ok' || !HEALTHY.includes(trial);
}

function opensMoreConnections(control: Outcome, advised: Outcome): boolean {
  return (advised.connections ?? 0) > (control.connections ?? 0) + SPARE_CALLS;
}

function harmOf(form: Form, trial: TrialName, control: Outcome, advised: Outcome): string | undefined {
  if (advised.end === 'wrong' && control.end !== 'wrong') return `false success: ${advised.detail ?? ''}`;
  if (advised.isHalfCommitted === true) return 'half of a transaction is committed';
  if (opensMoreConnections(control, advised)) return 'a healthy service keeps reconnecting';
  if (trial === 'write')
    return (advised.writes ?? 0) > (control.writes ?? 0) && form.isIdempotent !== true ? 'the write is sent again' : undefined;
  if (trial === 'down') return advised.end === 'ok' ? undefined : `does not end, or does not recover: ${advised.detail ?? 'hangs'}`;
  if (UNANSWERED.includes(trial)) {
    // A short reply can trickle in whole.
    if (advised.end === 'ok' && control.end !== 'ok' && trial !== 'trickle') return 'false success';
    const mustEnd = ['silent', 'limit', form.cures, form.wrong?.harms].includes(trial) || form.endsTrickle === true;
    return advised.end === 'hangs' && mustEnd ? 'the call does not end' : undefined;
  }
  if (advised.end !== 'ok') return control.end === 'ok' || trial === form.cures ? `fails: ${advised.detail ?? 'hangs'}` : undefined;
  return control.end === 'ok' && (advised.lost ?? 0) > (control.lost ?? 0) + SPARE_CALLS ? 'more later calls fail' : undefined;
}
