import type { Cases } from '../case.ts';
import { claimCases } from './claims.ts';
import { connectionCases } from './connections.ts';
import { errorCases } from './errors.ts';
import { layerCases } from './layers.ts';
import { retryCases } from './retries.ts';
import { storeCases } from './stores.ts';

export const cases: Cases = {
  ...layerCases,
  ...connectionCases,
  ...errorCases,
  ...storeCases,
  ...retryCases,
  ...claimCases,
};
