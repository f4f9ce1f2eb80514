import type { Forms } from '../form.ts';
import { awsForms, otherAwsForms } from './aws.ts';
import { callForms } from './calls.ts';
import { errorForms } from './errors.ts';
import { gatewayForms } from './gateways.ts';
import { httpForms, otherHttpForms } from './http.ts';
import { limitForms } from './limits.ts';
import { mongodbForms, otherMongodbForms } from './mongodb.ts';
import { mysqlForms } from './mysql.ts';
import { otherPostgresForms, postgresForms } from './postgres.ts';
import { otherRedisForms, redisForms } from './redis.ts';
import { redisStoreForms } from './redis-stores.ts';
import { otherSdkForms, sdkForms } from './sdks.ts';
import { sharedForms } from './shared.ts';
import { socketIoForms } from './socket-io.ts';
import { socketForms } from './sockets.ts';

/** The most reported libraries, and the clients of PostgreSQL and Redis. CI runs these. */
export const commonForms: Forms = {
  ...httpForms,
  ...errorForms,
  ...sharedForms,
  ...awsForms,
  ...sdkForms,
  ...redisForms,
  ...postgresForms,
  ...mongodbForms,
};

export const forms: Forms = {
  ...commonForms,
  ...callForms,
  ...otherHttpForms,
  ...otherAwsForms,
  ...otherSdkForms,
  ...otherRedisForms,
  ...redisStoreForms,
  ...socketIoForms,
  ...otherPostgresForms,
  ...otherMongodbForms,
  ...mysqlForms,
  ...limitForms,
  ...socketForms,
  ...gatewayForms,
};
