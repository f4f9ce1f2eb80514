// Names that show a client being created, or an address being read from configuration.
import { heuristic } from './define.ts';

export const CLIENT_CLASS = heuristic(
  /(client|api|sdk|pool|connection|cluster|producer|consumer|consumergroup|queue|worker|publisher|subscriber)$/i,
  ['CosmosClient', 'createPool'],
  ['ClientError', 'ObjectId'],
);

export const CLIENT_SETUP_METHOD = heuristic(
  /^(connect|create|init|initialize|initializeApp|configure|(forRoot|forFeature|register)(Async)?)$/,
  ['connect', 'forRootAsync'],
  ['createHash'],
);

export const CONFIGURATION = heuristic(
  /(config|configs|configuration|conf|cfg|settings|env|envs|environment)(service)?$/i,
  ['serverConfig', 'configService'],
  ['request', 'envelope'],
);

export const SETTING_READER = heuristic(/^(get|getOrThrow|getString|require)$/, ['getOrThrow'], ['set']);

/** It says what the address is for, which `url` and `baseUrl` do not. */
export const NAMED_ADDRESS = heuristic(
  /^(?!(?:base|api)?_?(?:ur[il]|host|endpoint)$)[\w.:-]+(?:ur[il]|host|hostname|endpoint|address|origin|webhook)$/i,
  ['auth.url', 'AUTH_SERVER_URL'],
  ['baseUrl', 'url', 'auth.token'],
);
