/** The facts about databases and other stores that span libraries. */
export { batchInsertMethods } from './batch-inserts.ts';
export { ephemeralNodeLock } from './coordination-keys.ts';
export { isolationFacts, withoutRowLocks, type IsolationFacts } from './isolation.ts';
export { kubernetesLeaseWrites, type LeaseWriteFacts } from './leases.ts';
export * from './misses/index.ts';
export { queryTexts } from './query-texts.ts';
export { parameterOptions } from './sql-parameters.ts';
export * from './worker-bindings.ts';
export { forLoneClient, poolWaitNote } from './shared/pg-advice.ts';
export { otherUrlTimeouts, postgresSession } from './shared/connection-urls.ts';
