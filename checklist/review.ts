/**
 * The design review of one repository, as plain data: the JSON that `fallacies review --format json` writes
 * (schema/review.schema.json) and all that a report of it needs.
 */
import type { Coverage, RetryConstruct } from '../src/link/program-facts.ts';
import type { Fallacy, FileContext, Finding, Hotspot, Severity } from '../rules/finding.ts';
import type { ReviewedAnswer, ReviewedHotspotAnswer } from './review-answers.ts';
import type { ReviewChanges, ReviewScope } from './review-changes.ts';
import type { Action, ReviewedTriage, ReviewerRisk } from './review-decisions.ts';
import type { BlindSpot, Chain, Question, Service, ServiceDependency, SystemRisk, TopicFlow } from './review-system.ts';

export type * from './review-answers.ts';
export type * from './review-changes.ts';
export type * from './review-citations.ts';
export type * from './review-decisions.ts';
export type * from './review-system.ts';

/** Unless noted, the optional lists are absent only from stored reports of earlier releases. */
export interface Review {
  readonly $schema: string;
  readonly version: 1;
  readonly tool: Tool;
  readonly repository: Repository;
  /** YYYY-MM-DD. */
  readonly date: string;
  /** What a review is, and is not. */
  readonly statement: string;
  readonly guidelines: readonly GuidelineReview[];
  /** Worst first; findings of one cause are one risk. */
  readonly risks: readonly Risk[];
  readonly fallacies: readonly FallacyCount[];
  readonly dependencies: readonly Dependency[];
  /** Those that wait for a remote call, the worst first. */
  readonly entries: readonly EntryPoint[];
  readonly locks: readonly Lock[];
  readonly looked: LookedAt;
  /** Sorted by path, line, column, rule; suppressed ones too. */
  readonly findings: readonly Finding[];
  /** The one service that was reviewed; absent: all of them. */
  readonly service?: string;
  /** Analysed services first, then by name. */
  readonly services?: readonly Service[];
  /** One row for each service and peer. */
  readonly serviceDependencies?: readonly ServiceDependency[];
  readonly topics?: readonly TopicFlow[];
  /** Cycles first, then the longest chains. */
  readonly chains?: readonly Chain[];
  /** Distinct kinds of failure, the worst first. The opening page shows those marked `firstPage`. */
  readonly systemRisks?: readonly SystemRisk[];
  readonly blindSpots?: readonly BlindSpot[];
  /** At most ten. */
  readonly questions?: readonly Question[];
  readonly scope?: ReviewScope;
  /** In the order of `design-review.yml`; absent without that file. */
  readonly answers?: readonly ReviewedAnswer[];
  /** Absent if `design-review.yml` answers no hotspot. */
  readonly hotspotAnswers?: readonly ReviewedHotspotAnswer[];
  /** By `rank`; absent if there are none. */
  readonly reviewerRisks?: readonly ReviewerRisk[];
  /** Dismissals, owners and due dates of the analysis's risks and findings, in the order of the file; absent if there are none. */
  readonly triage?: readonly ReviewedTriage[];
  /** The earliest due date first, then by rank; absent if there are none. */
  readonly actions?: readonly Action[];
  /** Present when an earlier review was given. */
  readonly changes?: ReviewChanges;
}

export interface Tool {
  readonly name: string;
  readonly version: string;
  readonly homepage: string;
}

export interface Repository {
  readonly name: string;
  /** The name in the root's package.json, if `name` is only that of a directory. It tells two such repositories apart. */
  readonly package?: string;
  readonly commit?: string;
  /** Address of the files at that commit on the forge; a path follows. */
  readonly files?: string;
}

/**
 * fail: a site breaks and is not accepted · partial: none breaks, some are unknown or could not be looked at ·
 * review: only a person can answer · accepted: what breaks is suppressed with who, why and until when ·
 * pass: every site holds, and there are some · n/a: nothing of that kind. From worst to best in this order.
 * A person's answer can also give the verdict: see `Review.answers`.
 */
export type ItemVerdict = 'fail' | 'partial' | 'review' | 'accepted' | 'pass' | 'n/a';

export interface GuidelineReview {
  /** 1 to 10. */
  readonly number: number;
  readonly title: string;
  /** The worst of its items. */
  readonly verdict: ItemVerdict;
  /** Items by verdict. */
  readonly counts: Readonly<Record<ItemVerdict, number>>;
  /** Absent from stored reports of earlier releases. */
  readonly evidence?: EvidenceCounts;
  readonly items: readonly ItemReview[];
}

export interface ItemReview {
  /** `1.1`. */
  readonly id: string;
  readonly title: string;
  readonly question: string;
  readonly verdict: ItemVerdict;
  /** One sentence: what the verdict rests on. */
  readonly because: string;
  readonly sites: SiteCount;
  /** Breaking sites first, then accepted, unknown and holding ones. */
  readonly evidence: readonly Evidence[];
  /** What a person has to answer. */
  readonly open?: OpenQuestion;
  /** What facts and artefacts suggest; never a verdict. */
  readonly lean?: Lean;
  /** Why the verdict is 'review': the repository could tell but this tool does not check it, or only a person knows. */
  readonly undecided?: 'not-checked' | 'needs-person';
  /** Ranked by source; absent if there are none. An open one prevents pass and n/a. */
  readonly hotspots?: readonly ReviewedHotspot[];
}

export interface ReviewedHotspot extends Hotspot {
  /** 'confirmed': a person answered no, which fails the item. */
  readonly status: 'open' | 'settled' | 'accepted' | 'confirmed';
  /** The answer or suppression, or why the suppression does not count. */
  readonly note?: string;
  readonly services?: readonly string[];
}

export interface SiteCount {
  readonly total: number;
  readonly breaks: number;
  readonly accepted: number;
  readonly unknown: number;
  readonly holds: number;
}

/** The sites of a guideline. A site is a line, and counts once, with its worst result. */
export interface EvidenceCounts extends SiteCount {
  /** Items left to a person, and open hotspots. They are not part of `total`. */
  readonly questions: number;
}

export interface Evidence extends Place {
  readonly verdict: 'breaks' | 'accepted' | 'unknown' | 'holds';
  /** Absent for evidence that is no rule's. */
  readonly rule?: string;
  readonly severity?: Severity;
  /** What is wrong there, why it is not known, or what decided. */
  readonly note: string;
  readonly fingerprint?: string;
  /** The services that it concerns. */
  readonly services?: readonly string[];
  /** For what breaks: the id of its entry in `Review.systemRisks`. */
  readonly risk?: string;
  /** For a place of a reviewer's risk, other than a confirmed hotspot: the id of its entry in `Review.reviewerRisks`. */
  readonly reviewerRisk?: string;
  /** For what is accepted because it was dismissed: the id of its entry in `Review.triage`. */
  readonly dismissedBy?: string;
}

/** 1-based; columns count UTF-16 units. */
export interface Place {
  readonly path: string;
  readonly line: number;
  readonly column: number;
}

export interface OpenQuestion {
  readonly question: string;
  readonly lookAt: string;
}

export interface Lean {
  readonly towards: 'yes' | 'no' | 'neither';
  readonly because: readonly string[];
}

export interface Risk {
  readonly severity: Severity;
  readonly rule: string;
  readonly item: string;
  readonly fallacy: Fallacy;
  readonly message: string;
  readonly at: Place;
  /** The other findings of the same cause, or of the same words in its file. */
  readonly also: readonly Place[];
  readonly fingerprint: string;
  readonly url: string;
}

export interface FallacyCount {
  readonly fallacy: Fallacy;
  readonly critical: number;
  readonly high: number;
  readonly medium: number;
  readonly low: number;
  readonly accepted: number;
}

/** A client, or the ad-hoc calls of one function. */
export interface Dependency {
  /** As written: `axios.create`, `fetch`. */
  readonly name: string;
  readonly library: { readonly id: string; readonly title: string; readonly version?: string };
  readonly subject: 'client' | 'call' | 'wrapper';
  readonly kind: 'sync' | 'async' | 'stream';
  /** Where it is made, or called. */
  readonly at: readonly Place[];
  /** Calls that are seen. */
  readonly calls: number;
  readonly timeouts: readonly Timeout[];
  readonly retries: readonly Retry[];
  /** 'writes': whether with a key was not looked at, or not seen. */
  readonly idempotency: 'reads only' | 'idempotent' | 'writes' | 'writes with a key' | 'writes without a key' | 'unknown';
  /** How long one call takes at most, attempts and delays included; absent: no call of it was seen. */
  readonly latency?: Latency;
}

export interface Latency {
  readonly state: 'known' | 'unknown' | 'unbounded';
  /** The worst case, or as much of it as is known. */
  readonly ms?: number;
  /** `15.6 s = 3 × 5 s + 600 ms`; `unbounded: fetch has no deadline`. */
  readonly text: string;
  /** Requests that one call may become; absent: not known. */
  readonly amplification?: number;
}

/** A function that is run from outside: for a request, a message, a job or a tick of a schedule. */
export interface EntryPoint {
  /** As written, with the path as far as it is known: `app.post /orders`. */
  readonly name: string;
  readonly by: 'request' | 'message' | 'job' | 'cron';
  readonly at: Place;
  /** How long one run waits at most: all that it waits for, as its parts are nested. */
  readonly latency: Omit<Latency, 'amplification'>;
  /** After that the server gives up on it, while the work goes on. */
  readonly bound?: { readonly ms: number; readonly text: string; readonly by: string; readonly at: Place };
  /** Requests to other systems that one run may become, as far as they are seen; `more`: there may be more. */
  readonly requests: { readonly seen: number; readonly more: boolean };
  /** Remote calls that it waits for, the nearest first; not all where there are many. */
  readonly calls: readonly { readonly name: string; readonly library: string; readonly at: Place }[];
}

export interface Timeout {
  readonly state: 'set' | 'default' | 'none' | 'unknown' | 'not-applicable';
  readonly ms?: number;
  readonly coverage?: Coverage;
  /** `5 s (idle)`; why it is not known; what happens without one. */
  readonly text: string;
  /** Sites where it is so. */
  readonly sites: number;
}

export interface Retry {
  /** 'library' by itself, 'code' for what is written in the repository. */
  readonly by: 'library' | 'code';
  readonly what: string;
  readonly attempts: number | 'endless' | 'unknown' | 'bounded by time' | 'bounded by a signal';
  readonly backoff: 'none' | 'constant' | 'growing' | 'server-directed' | 'unknown';
  readonly jitter: 'yes' | 'no' | 'unknown';
  readonly form?: RetryConstruct['form'];
  readonly at?: Place;
}

export interface Lock {
  readonly what: string;
  readonly library: string;
  readonly at: Place;
  readonly scope: 'lease' | 'session' | 'transaction' | 'row';
  readonly purpose: 'mutual-exclusion' | 'cooldown' | 'leadership' | 'claim' | 'for-callers';
  readonly ttl: { readonly state: 'finite' | 'none' | 'bound' | 'unknown'; readonly ms?: number; readonly text: string };
  readonly release: 'finally' | 'callback' | 'using' | 'transaction' | 'every-path' | 'some-paths' | 'never' | 'unknown';
  readonly extends: boolean;
  readonly section: {
    readonly seen: 'here' | 'elsewhere';
    /** False when a call inside could not be followed. */
    readonly complete: boolean;
    readonly effects: readonly LockedEffect[];
    /** Calls of other services that are waited for while it is held, the first behind each statement; absent: none was seen. */
    readonly waits?: readonly { readonly callee: string; readonly at: Place }[];
  };
}

export interface LockedEffect {
  readonly callee: string;
  readonly at: Place;
  /** What rejects it when the lease has run out. */
  readonly fence: 'none' | 'token' | 'version' | 'unique' | 'signal-checked' | 'same-transaction' | 'earlier-check' | 'unknown';
}

/** How much was looked at, and what was not. */
export interface LookedAt {
  readonly contexts: readonly FileContext[];
  readonly files: readonly ContextCount[];
  readonly remoteCalls: {
    readonly clients: number;
    readonly callsOnClients: number;
    readonly calls: number;
    readonly wrapperCalls: number;
  };
  readonly sites: readonly RuleCount[];
  readonly unknown: { readonly total: number; readonly reasons: readonly UnknownReason[] };
  /** Judged, and counted apart: browser code. */
  readonly apart: readonly ContextFindings[];
  readonly imports: {
    readonly total: number;
    readonly unresolvedInternal: number;
    readonly examples: readonly { readonly path: string; readonly specifier: string }[];
  };
  readonly warnings: readonly {
    readonly path: string;
    readonly line?: number;
    readonly column?: number;
    readonly message: string;
    readonly about?: 'suppression';
    /** A fault in fallacies left part of the work undone; the file itself may be sound. */
    readonly internal?: true;
  }[];
  readonly notes: readonly string[];
}

export interface ContextCount {
  readonly context: FileContext;
  readonly files: number;
  readonly lines: number;
  readonly judged: number;
  /** Nothing told their context. */
  readonly uncertain: number;
}

export interface RuleCount {
  readonly rule: string;
  readonly holds: number;
  readonly breaks: number;
  readonly unknown: number;
  readonly notApplicable: number;
}

export interface UnknownReason {
  readonly reason: string;
  readonly rules: readonly string[];
  readonly count: number;
  /** The first three. */
  readonly at: readonly Place[];
}

export interface ContextFindings {
  readonly context: FileContext;
  readonly critical: number;
  readonly high: number;
  readonly medium: number;
  readonly low: number;
  readonly unknown: number;
}
