import type { Cases } from '../case.ts';
import { claimCases } from './claims.ts';
import { connectionCases } from './connections.ts';
import { errorCases } from './errors.ts';
import { layerCases } from './layers.ts';
import { retryCases } from './retries.ts';
import { storeCases } from './stores.ts';
import { timeoutErrorCases } from './timeout-errors.ts';
import { timeoutCases } from './timeouts.ts';

export const cases: Cases = {
  ...layerCases,
  ...connectionCases,
  ...errorCases,
  ...timeoutCases,
  ...timeoutErrorCases,
  ...storeCases,
  ...retryCases,
  ...claimCases,
};
