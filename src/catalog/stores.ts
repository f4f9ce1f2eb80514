/** The facts about databases and other stores that span libraries. */
export { ephemeralNodeLock, versionedKeys, type VersionedKeyFacts } from './coordination-keys.ts';
export { statementArguments, type ArgumentFacts } from './statement-arguments.ts';
export { implicitTransactionSwitches, isolationFacts, type IsolationFacts } from './isolation.ts';
export { kubernetesLeaseWrites, leases, type LeaseFacts, type LeaseWriteFacts } from './leases.ts';
export * from './misses/index.ts';
export { parameterOptions } from './sql-parameters.ts';
export * from './worker-bindings.ts';
