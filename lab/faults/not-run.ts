/** The cures of rules/cures.ts that have no case. A test fails for a cure that is neither here nor in a case. */

/** These change the data, a statement or the deployment, but not how code connects, throws or retries. */
export const UNAFFECTED: readonly string[] = [
  'compareAndSet',
  'cursor',
  'decisionRecords',
  'deduplication',
  'durableBroker',
  'fence',
  'insertResult',
  'lockExpiry',
  'longerLease',
  'monotonicClock',
  'ownerCheckedRelease',
  'randomId',
  'readiness',
  'redundancy',
  'scheduleClaim',
  'storeLease',
];

const COORDINATION = 'It needs etcd, ZooKeeper or Consul, which this command does not start.';
const NO_CODE = 'It names a design, and no code to run.';
const NO_CASE = 'The faults apply, but no case is written yet.';

/** These do change it. The value says why they are not run. */
export const NOT_RUN: Readonly<Record<string, string>> = {
  breaker: NO_CASE,
  configuredAddress: 'It changes which address is used, and none of the faults moves a server.',
  deadLetters: 'It is a setting of the deployed broker.',
  deregistration: COORDINATION,
  drain: 'It acts on SIGTERM, which is not one of the faults.',
  durableObjectLock: 'It needs Cloudflare Workers.',
  event: NO_CODE,
  freshAddress: 'It changes which address is used, and none of the faults moves a server.',
  healthyInstances: COORDINATION,
  itemFailures: 'It needs AWS Lambda.',
  lateAcknowledgement: `${NO_CASE} \`lab acks\` runs a handler that throws a plain Error.`,
  leaderElection: COORDINATION,
  lockConnection: NO_CASE,
  lockLibrary: NO_CODE,
  nestedTimeouts: NO_CASE,
  offCoordinator: COORDINATION,
  passDeadline: NO_CASE,
  permanentClaim: `${NO_CASE} \`lab hazards\` runs it under an overlap and a crash.`,
  resumeWatch: COORDINATION,
  sessionLock: `${NO_CASE} \`lab hazards\` runs its unlock.`,
  timeout: '`lab timeouts` runs it.',
  tls: 'The service and the servers of this command do not speak TLS.',
  versionCheck: 'It repeats only after a conflict between writers, which is not one of the faults.',
  visibilityTimeout: 'It needs Amazon SQS.',
};
