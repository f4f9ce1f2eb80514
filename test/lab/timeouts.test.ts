import { expect, it } from 'vitest';
import { form, type Form, type TrialName } from '../../lab/timeouts/form.ts';
import { judge, type Side } from '../../lab/timeouts/judge.ts';

type Seen = NonNullable<Side[TrialName]>;

const [ok, error, hangs] = [{ end: 'ok' }, { end: 'error' }, { end: 'hangs' }] as const;

function verdict(trial: TrialName, control: Seen, advised: Seen, more: Partial<Form> = {}, how: 'fix' | 'printed' = 'printed') {
  const observed = { control: { [trial]: control }, advised: { [trial]: advised } };
  return judge(form('http', [], [], { trials: [trial], ...more }), { how, text: 'Allow for a burst.' }, observed);
}

it.each<[TrialName, string, Seen, Seen, Seen]>([
  ['silent', 'does not end', hangs, hangs, error],
  ['silent', 'false success', hangs, ok, error],
  ['stall', 'false success', hangs, { end: 'wrong' }, hangs],
  ['write', 'sent again', { ...ok, writes: 1 }, { ...error, writes: 2 }, { ...error, writes: 1 }],
  ['deadLink', 'fails', ok, error, ok],
  ['deadLink', 'more later calls fail', { ...ok, lost: 1 }, { ...ok, lost: 4 }, { ...ok, lost: 2 }],
  ['pause', 'the process ends', ok, { ...ok, crash: 'timeout' }, ok],
  ['reset', 'fails on a healthy server', hangs, { end: 'unready' }, error],
  ['stalledTransaction', 'half of a transaction', ok, { ...ok, isHalfCommitted: true }, ok],
])('finds in %s: %s', (trial, harm, control, worse, harmless) => {
  expect(verdict(trial, control, worse).problems).toEqual([expect.stringContaining(harm)]);
  expect(verdict(trial, control, harmless).problems).toEqual([]);
});

it.each<[TrialName, Seen]>([
  ['silent', error],
  ['burst', error],
  ['write', { ...ok, writes: 0 }],
  ['pause', { end: 'unready' }],
])('does not pass %s if the control shows nothing', (trial, both) => {
  expect(verdict(trial, both, both).problems).toEqual([expect.stringContaining('no valid control')]);
});

it('excuses a harm only if it is declared, printed, and not the work of plain fix', () => {
  expect(verdict('burst', ok, error, { costs: { burst: /burst/ } })).toEqual({ problems: [], costs: [expect.stringContaining('burst')] });
  expect(verdict('burst', ok, error).problems).toHaveLength(1);
  expect(verdict('burst', ok, error, { costs: { burst: /queue/ } }).problems).toHaveLength(1);
  expect(verdict('burst', ok, error, { costs: { burst: /burst/ } }, 'fix').problems).toHaveLength(1);
});

it('passes a wrong cure only if its harm is seen', () => {
  const wrong = { source: '', harms: 'idle' } as const;
  expect(verdict('idle', ok, error, { wrong }).problems).toEqual([]);
  expect(verdict('idle', ok, ok, { wrong }).problems).toHaveLength(1);
});
