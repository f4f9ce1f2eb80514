import { breaks, defineRule, holds, withCaution, type SiteVerdict } from '../define-rule.ts';
import { withSuggestedTimeout } from '../../src/link/index.ts';
import type { DeadlineSite, IneffectiveOption } from '../../src/link/program-facts.ts';

export type MessageId = 'ineffective' | 'failsAtOnce' | 'staysLimited' | 'cutsStreams';

export interface Options {
  /** From the settings, in ms. */
  readonly suggestedTimeout?: number;
}

export default defineRule<Options, MessageId>({
  id: 'no-ineffective-timeout',
  description: 'Disallow timeout options that have no effect.',
  question: 'Does every timeout that is written take effect?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['1.1'],
  messages: {
    ineffective: {
      what: 'The {option} option of {callee} does not work as intended: {why}.',
      why: 'The call appears to have a time limit, but this option will not end it.',
      fix: 'Write {fix} instead.',
    },
    failsAtOnce: {
      what: 'The {option} option of {callee} does not work as intended: {why}.',
      why: 'Healthy calls fail, and it looks like a server outage.',
      fix: 'Write {fix} instead.',
    },
    cutsStreams: {
      what: 'The {option} option of {callee} does not work as intended: {why}.',
      why: 'Healthy watches and lease keep-alives are cut each time it passes.',
      fix: 'Write {fix} instead.',
    },
    staysLimited: {
      what: 'The {option} option of {callee} does not work as intended: {why}.',
      why: 'The call appears to have no time limit, but it still times out.',
      fix: 'Set an explicit limit: {fix}.',
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ ineffective, deadlines }, options) => [
    ...ineffective.map((site) => judgeOption(site, options)),
    ...deadlines.flatMap(judgeDeadline),
  ],
});

const MESSAGE_OF: Readonly<Record<IneffectiveOption['does'], MessageId>> = {
  nothing: 'ineffective',
  'fails-at-once': 'failsAtOnce',
  'stays-limited': 'staysLimited',
  'cuts-streams': 'cutsStreams',
};

function judgeOption(site: IneffectiveOption, { suggestedTimeout }: Options): SiteVerdict<MessageId> {
  const { location, option, callee, library, why, does, changes } = site;
  const fix = withCaution(withSuggestedTimeout(site.fix, suggestedTimeout, site.written), site.warning);
  const data = { option, callee, library: library.title, why: why.replace(/\.$/, ''), fix };
  const callsStillWork = does === 'stays-limited' || does === 'cuts-streams';
  return breaks(location, MESSAGE_OF[does], data, { changes, ...(callsStillWork && { severity: 'medium' }) });
}

/** A timeout that is set and takes effect passes. */
function judgeDeadline({ location, deadline, ineffective }: DeadlineSite): readonly SiteVerdict<MessageId>[] {
  return deadline.kind === 'set' && ineffective.length === 0 ? [holds(location, deadline.how)] : [];
}
