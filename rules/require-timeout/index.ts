import { breaks, defineRule, duration, holds, notApplicable, unknown, withCaution, type SiteVerdict } from '../define-rule.ts';
import { advisedMs, withDuration, withSuggestedTimeout } from '../../src/link/index.ts';
import type { Coverage, Deadline, DeadlineSite, Location, Related, RuntimeFault, UnseenClient } from '../../src/link/program-facts.ts';
import { messages, type MessageId } from './messages.ts';
import { HEALTHY_TIME, timeoutGroupOf } from './timeout-group.ts';

export interface Options {
  /** How much a deadline must bound: any wait for the peer, or the whole attempt. */
  readonly coverage: 'any' | 'attempt';
  /** The longest allowed deadline, in ms. */
  readonly max?: number;
  /** Modules that are not judged. `@scope/*` matches a whole scope. */
  readonly ignore: readonly string[];
  /** From the settings, in ms. */
  readonly suggestedTimeout?: number;
}

export default defineRule<Options, MessageId>({
  id: 'require-timeout',
  description: 'Require a deadline on every remote call.',
  question: 'Does every remote call give up after a known time?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['1.1'],
  messages,
  options: {
    schema: {
      type: 'object',
      properties: {
        coverage: { enum: ['any', 'attempt'] },
        max: { type: 'number', exclusiveMinimum: 0 },
        ignore: { type: 'array', items: { type: 'string' }, uniqueItems: true },
      },
      additionalProperties: false,
    },
    defaults: { coverage: 'any', ignore: [] },
    strict: { coverage: 'attempt' },
  },
  judge: ({ deadlines, unseenClients = [] }, options) => [
    ...deadlines.map((site) => judgeSite(withAdvisedDuration(site, options), options)),
    ...unseenClients.map((site) => judgeUnresolvedClient(site, options)),
  ],
});

const EXEMPTIONS: Readonly<Record<Extract<Deadline, { kind: 'not-applicable' }>['why'], string>> = {
  stream: 'a timeout would cut this stream',
  'blocking-connection': 'this connection only runs blocking commands',
  'same-machine': 'it does not leave the machine',
  'passed-through': 'a timeout would cut this proxied request',
};

type NoDeadline = Extract<Deadline, { kind: 'none' }>;
type Limit = Extract<Deadline, { kind: 'set' | 'default' }>;

/** The message names the duration that the edit writes. */
function withAdvisedDuration(site: DeadlineSite, { suggestedTimeout }: Options): DeadlineSite {
  const { fix, written, needsDuration } = site.remedy;
  const advised =
    needsDuration && suggestedTimeout === undefined
      ? withDuration(fix, HEALTHY_TIME)
      : withSuggestedTimeout(fix, suggestedTimeout, written);
  return { ...site, remedy: { ...site.remedy, fix: advised } };
}

function judgeSite(site: DeadlineSite, options: Options): SiteVerdict<MessageId> {
  const { deadline, location, library } = site;
  if (options.ignore.some((name) => matchesLibrary(library, name)))
    return notApplicable(location, `${library.title} is ignored by the settings`);
  switch (deadline.kind) {
    case 'unknown':
      return unknown(location, deadline);
    case 'not-applicable':
      return notApplicable(location, EXEMPTIONS[deadline.why]);
    case 'none':
      return judgeNone(site, deadline);
    default:
      return judgeLimit(site, deadline, options);
  }
}

function judgeUnresolvedClient({ location, callee, module }: UnseenClient, { ignore }: Options): SiteVerdict<MessageId> {
  if (module !== undefined && ignore.some((name) => matchesLibrary({ id: module, title: module }, name))) {
    return notApplicable(location, `${module} is ignored by the settings`);
  }
  return unknown(location, { reason: `the client of ${callee} could not be resolved` });
}

function judgeNone(site: DeadlineSite, deadline: NoDeadline): SiteVerdict<MessageId> {
  const { remedy, ineffectiveAt = [] } = site;
  return breaks(
    site.location,
    messageOf(site, deadline),
    {
      ...messageData(besideExistingSignal(withoutOptionSet(site, deadline), deadline), deadline.says),
      ...(deadline.option !== undefined && { says: deadline.option }),
      ...(deadline.fault && { node: deadline.fault.node }),
    },
    {
      related: relatedOf(site, deadline.at),
      ...((site.letGo === true || site.inLambda === true) && { severity: 'medium' }),
      ...(site.unawaitedTelemetry === true && { severity: 'low' }),
      sharedFix: site.sharedFix,
      timeoutGroup: timeoutGroupOf(site, messageOf(site, deadline)),
      changes: remedy.changes,
      ...(remedy.edit && { edits: [remedy.edit] }),
      ...(ineffectiveAt.length > 0 && { yieldsTo: { rules: ['no-ineffective-timeout'], at: ineffectiveAt } }),
    },
  );
}

/** A second signal needs `AbortSignal.any`, in which Node 20 can lose an `AbortSignal.timeout`. */
function besideExistingSignal(site: DeadlineSite, { cause }: NoDeadline): DeadlineSite {
  const ms = cause === 'signal-without-timer' ? /AbortSignal\.timeout\(([^)]+)\)/.exec(site.remedy.fix)?.[1] : undefined;
  if (ms === undefined) return site;
  const where = site.remedy.retriedIn === undefined ? '' : `, a new one for each attempt inside ${site.remedy.retriedIn}`;
  return { ...site, remedy: { ...site.remedy, fix: `an AbortController that a timer aborts after ${ms} ms${where}` } };
}

/** Leaves out the connection timeout that the client already has, as the edit does. */
function withoutOptionSet(site: DeadlineSite, { cause, option }: NoDeadline): DeadlineSite {
  const name = cause === 'connect-only' ? /\w+$/.exec(option ?? '')?.[0] : undefined;
  if (name === undefined) return site;
  return { ...site, remedy: { ...site.remedy, fix: site.remedy.fix.replace(new RegExp(`, ${name}: \\d+`), '') } };
}

const MESSAGE_OF_CAUSE: Readonly<Record<Exclude<NoDeadline['cause'], 'nothing-set'>, MessageId>> = {
  disabled: 'disabled',
  'connect-only': 'connectOnly',
  'signal-without-timer': 'signalWithoutTimer',
  'no-effect': 'noEffect',
};

const MESSAGE_OF_FAULT: Readonly<Record<RuntimeFault['kind'], MessageId>> = {
  'collected-signal': 'collectedSignal',
  'ignored-dispatcher': 'ignoredDispatcher',
  'rejected-dispatcher': 'rejectedDispatcher',
};

const MESSAGE_OF_BLOCKING: Readonly<Record<NonNullable<DeadlineSite['blocking']>, MessageId>> = {
  shared: 'sharedConnection',
  alike: 'madeAlike',
  inherited: 'takenOver',
  perhaps: 'perhapsShared',
};

function messageOf({ subject, blocking, letGo, urlEvidence }: DeadlineSite, { cause, fault }: NoDeadline): MessageId {
  if (fault !== undefined) return MESSAGE_OF_FAULT[fault.kind];
  if (letGo === true && cause === 'nothing-set') return 'letGo';
  // The usual advice would cut blocking commands short, even if a connection timeout is already set.
  if (blocking !== undefined && (cause === 'nothing-set' || cause === 'connect-only')) return MESSAGE_OF_BLOCKING[blocking];
  if (urlEvidence !== undefined && (cause === 'nothing-set' || cause === 'connect-only')) return 'notInUrl';
  return cause === 'nothing-set' ? subject : MESSAGE_OF_CAUSE[cause];
}

/** Coverages that leave the rest of the response unbounded. */
const BOUNDED: Partial<Record<Coverage, string>> = {
  headers: 'the wait for the response headers',
  idle: 'the gaps between chunks of data',
};

function judgeLimit(site: DeadlineSite, deadline: Limit, { coverage, max }: Options): SiteVerdict<MessageId> {
  const how = deadline.kind === 'set' ? deadline.how : `the default of ${site.library.title}, ${duration(deadline.ms)}`;
  const at = deadline.kind === 'set' ? deadline.at : undefined;
  if (deadline.coverage === 'connect') return judgeNone(site, { kind: 'none', cause: 'connect-only', says: how, ...(at && { at }) });
  const more = { severity: 'medium', related: relatedOf(site, at) } as const;
  const bounded = coverage === 'attempt' ? BOUNDED[deadline.coverage] : undefined;
  if (bounded !== undefined) {
    const advice = site.wholeAttemptFix === undefined ? undefined : { fix: site.wholeAttemptFix };
    return breaks(site.location, 'partial', { ...messageData(site), ...advice, how, bounded }, more);
  }
  if (max === undefined) return holds(site.location, how);
  if (deadline.ms === undefined) return unknown(site.location, { reason: `the duration could not be resolved (${how})` });
  if (deadline.ms <= max) return holds(site.location, how);
  const fix = withCaution(withDuration(site.remedy.fix, Math.min(max, advisedMs(site.remedy.fix))), site.remedy.warning);
  return breaks(site.location, 'tooLong', { ...messageData(site), fix, ms: duration(deadline.ms), max: duration(max) }, more);
}

function messageData(
  { callee, library, remedy, ineffective, whenOff, urlEvidence }: DeadlineSite,
  says?: string,
): Readonly<Record<string, string>> {
  return {
    callee,
    ...(urlEvidence !== undefined && { urlEvidence }),
    library: library.title,
    fix: remedy.noSafeOption === undefined ? withCaution(remedy.fix, remedy.warning) : `${remedy.fix} (${remedy.noSafeOption})`,
    otherwise: (says ?? `${library.title} has no default timeout`).replace(/\.$/, ''),
    then: whenOff === undefined ? ' forever' : `: ${whenOff}`,
    says: says ?? (ineffective.join(', ') || 'by its options'),
  };
}

function relatedOf({ related }: DeadlineSite, at: Location | undefined): readonly Related[] {
  return at ? [...related, { location: at, message: 'set here' }] : related;
}

function matchesLibrary({ id, module = id }: DeadlineSite['library'], name: string): boolean {
  return name.endsWith('/*') ? module.startsWith(name.slice(0, -1)) : name === id || name === module;
}
