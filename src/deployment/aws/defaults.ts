// What AWS, SST and the Serverless Framework use when a setting is left out.
export const LAMBDA_TIMEOUT_MS = 3000;
export const SERVERLESS_TIMEOUT_MS = 6000;
export const VISIBILITY_TIMEOUT_MS = 30_000;
export const REST_API_TIMEOUT_MS = 29_000;
export const HTTP_API_TIMEOUT_MS = 30_000;
export const SST_2_TIMEOUT_MS = 10_000;
export const SST_3_TIMEOUT_MS = 20_000;
