import { cures } from '../cures.ts';
import { breaks, defineRule, holds, unknown, withCaution, type SiteVerdict } from '../define-rule.ts';
import type { DeadlineHandOff } from '../../src/link/program-facts.ts';

type MessageId = 'signal' | 'time';

export default defineRule<object, MessageId>({
  id: 'propagate-deadline',
  description: 'Require a function to pass the signal or timeout it receives to its remote calls.',
  question: 'Does work stop when the caller that asked for it has given up?',
  fallacy: 'latency is zero',
  severity: 'medium',
  preset: 'recommended',
  items: ['1.3'],
  messages: {
    signal: {
      what: 'This function receives {given} but does not pass it to {callee}.',
      why: 'The call keeps running after the caller cancels, so work piles up when the server is slow.',
      fix: cures.passDeadline.variants.option,
    },
    time: {
      what: 'This function receives {given} but does not pass it to {callee}, which has no timeout of its own.',
      why: 'The caller expects a result within that time but may wait forever.',
      fix: cures.passDeadline.variants.option,
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ handOffs }) => handOffs.map(judgeHandOff),
});

function judgeHandOff(handOff: DeadlineHandOff): SiteVerdict<MessageId> {
  const { location, callee, given, kind, library, passed, related, changes } = handOff;
  const fix = withCaution(fixFor(handOff), changes?.find(({ warning }) => warning !== undefined)?.warning);
  switch (passed.kind) {
    case 'yes':
      return holds(location, `it gets ${given}`);
    case 'unknown':
      return unknown(location, passed);
    case 'no':
      return breaks(location, kind, { callee, given, library: library?.title ?? 'this project', fix }, { related, changes });
  }
}

function fixFor({ given, kind, library, isInstant, option }: DeadlineHandOff): string {
  if (isInstant === true) return `limit the call to the time that ${given} leaves, and to a fixed timeout if there is no deadline`;
  if (library === undefined) return `${given} as its argument`;
  if (option === undefined && kind === 'time') return `set the call's deadline from ${given}`;
  const { path, isSignal } = option ?? { path: 'signal', isSignal: true };
  const value = kind === 'time' && isSignal ? `AbortSignal.timeout(${given})` : given;
  return value === path ? `${value} in the options` : `${path}: ${value} in the options`;
}
