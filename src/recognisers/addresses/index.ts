/** The exports that other recognisers may use. */
export { remoteCallLiterals } from './addresses.ts';
export { hostScope, isOnMachine } from './classify.ts';
export { callsOwnServer } from './own-server.ts';
