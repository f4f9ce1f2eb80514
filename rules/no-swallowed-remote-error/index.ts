import { quoted } from '../shared/advice/code-names.ts';
import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { RemoteErrorHandler } from '../../src/link/program-facts.ts';

export type MessageId = 'dropped' | 'indistinguishable';

type Handled = Exclude<RemoteErrorHandler['outcome'], 'dropped' | 'indistinguishable' | 'unknown'>;

const HANDLED: Readonly<Record<Handled, string>> = {
  rethrown: 'the error is rethrown',
  logged: 'the error is logged',
  reported: 'the error is reported',
  'passed-on': 'the error is passed on',
  distinguishable: 'the caller can tell failure from success',
  cleanup: 'best-effort cleanup',
};

export default defineRule<object, MessageId>({
  id: 'no-swallowed-remote-error',
  description: 'Disallow swallowing the error of a remote call.',
  question: 'Is every failed remote call logged, reported or passed to the caller?',
  fallacy: 'the network is reliable',
  severity: 'medium',
  preset: 'recommended',
  items: ['1.5'],
  messages: {
    dropped: {
      what: 'Errors from `{callee}` are caught and ignored.',
      why: 'The work looks successful, so an outage goes unnoticed.',
      fix: '{advice}',
    },
    indistinguishable: {
      what: 'Errors from `{callee}` are silently turned into {gives}.',
      why: 'An outage looks like a real answer, and leaves no trace.',
      fix: '{advice}',
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ handlers }) => handlers.map(judgeHandler),
});

function judgeHandler({ location, calls, outcome, gives, guarded, inLogger }: RemoteErrorHandler): SiteVerdict<MessageId> {
  const [first] = calls;
  if (!first) return notApplicable(location, 'no remote call can fail here');
  const { log, stderr } = cures.propagateError.variants;
  const data = {
    callee: guarded ?? first.callee,
    library: first.library.title,
    gives: gives === undefined ? 'a normal result' : quoted(gives),
    advice: inLogger ? stderr : log,
  };
  const related = calls.map((call) => ({ location: call.location, message: `${call.callee} may fail` }));
  switch (outcome) {
    case 'dropped':
      return breaks(location, 'dropped', data, { related, cause: first.location });
    case 'indistinguishable':
      return breaks(location, 'indistinguishable', data, { related, cause: first.location });
    case 'unknown':
      return unknown(location, { reason: 'cannot tell how the error is handled' });
    default:
      return holds(location, HANDLED[outcome]);
  }
}
