// Names of the functions that start a process or keep its connections open.
import { heuristic } from './define.ts';

export const CONNECT_FUNCTION = heuristic(
  /^(re)?connect|^establish|^subscribe$|^(re)?subscribe|^listen$|^openConnection|^createConnection|^createChannel|^dial$/i,
  ['connect', 'createChannel'],
  ['disconnect'],
);
/** For names in snake case. */
export const RESTART_FUNCTION = heuristic(
  /re_?(start|connect|open|join|establish|subscribe|listen)(?![a-z])/,
  ['schedule_restart', 'reconnect_feed'],
  ['restarted'],
);
export const RECONNECT_MENTION = heuristic(/reconnect/i, ['reconnect'], ['connect']);
export const RECONNECT_SETTING = heuristic(/re-?_?(connect|subscri)/i, ['reconnectDelay', 'resubscribeMs'], ['connectTimeout']);
export const PROCESS_LIFETIME_FUNCTION = heuristic(
  /^(start|boot|init|initiali[sz]e|main|run|launch|listen|connect|reconnect)$|^(bootstrap|keep|maintain|supervise|start(Up|up|Server|App|Worker|Consumer|Listener|Service)|ensureConnect|establishConnection|(re)?connectTo)/,
  ['main', 'keepAlive'],
  ['startCheckout'],
);
export const START_UP_FUNCTION = heuristic(
  /^#?\$?(main|boot|bootstrap\w*|launch\w*|start|(\w*S|s)tart(Up|up)|start(The)?(Server|App|Application|Service|Services|Worker|Workers|Process|Consumer|Consumers)|(init|initiali[sz]e|set[uU]p)(Server|App|Application|Services|D[bB]|Database)?)$/,
  ['bootstrap', 'initDb'],
  ['initPayment'],
);
export const SHUTDOWN_FLAG = heuristic(/stop|shut|abort|cancel|exit|clos|quit|kill|terminat|destroy|end/i, ['stopped'], ['connected']);
export const LISTENER_REGISTRATION = heuristic(
  /^(on|once|addListener|addEventListener|prependListener|subscribe)$/,
  ['on', 'subscribe'],
  ['emit'],
);
/** Only on a database, cache or broker client. */
export const OPENS_CONNECTION_METHOD = heuristic(
  /^(\$?connect|createConnection|initialize|authenticate)$/,
  ['$connect', 'initialize'],
  ['disconnect'],
);
export const CONNECTION_SETUP_METHOD = heuristic(
  /^(create(Confirm)?Channel|(assert|bind)(Queue|Exchange)|prefetch|consume|p?subscribe|ping|close|end|\$?disconnect)$/,
  ['assertQueue', 'subscribe'],
  ['publish'],
);
