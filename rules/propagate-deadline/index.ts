import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, fill, safeguarded, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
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
      what: '`{given}` is received but not passed to `{callee}`.',
      why: 'The call keeps running after the caller cancels, so work piles up when the server is slow.',
      fix: '{advice}',
    },
    time: {
      what: '`{given}` is not passed to `{callee}`, which has no timeout.',
      why: 'The caller expects a result within that time but may wait forever.',
      fix: '{advice}',
    },
  },
  judge: ({ handOffs }) => handOffs.map(judgeHandOff),
});

function judgeHandOff(handOff: DeadlineHandOff): SiteVerdict<MessageId> {
  const { location, callee, given, kind, library, passed, related, changes } = handOff;
  const data = { callee, given, library: library?.title ?? 'this project', advice: fixFor(handOff) };
  switch (passed.kind) {
    case 'yes':
      return safeguarded(location, `it gets ${given}`);
    case 'unknown':
      return unknown(location, passed);
    case 'no':
      return breaks(location, kind, data, { related, changes, notes: changes?.[0]?.notes });
  }
}

function fixFor({ callee, given, kind, library, isInstant, option }: DeadlineHandOff): string {
  const { variants } = cures.passDeadline;
  if (isInstant === true) return fill(variants.instant, { given });
  if (library === undefined) return fill(variants.argument, { given, callee });
  if (option === undefined && kind === 'time') return fill(variants.time, { given });
  const { path, isSignal } = option ?? { path: 'signal', isSignal: true };
  const value = kind === 'time' && isSignal ? `AbortSignal.timeout(${given})` : given;
  return fill(variants.option, { code: value === path ? value : `${path}: ${value}` });
}
