// Names of the keys that hold registrations and coordination state. Patterns with spaces take `spacedWords`.
import { heuristic } from './define.ts';

export const REGISTRY_KEY = heuristic(
  / (services?|instances|hosts|nodes|members|endpoints|providers|registry|discovery) /,
  [' services api '],
  [' flags '],
);
export const SETTINGS_KEY = heuristic(
  / (config|configuration|settings|leader|locks?|(virtual|allowed|blocked|trusted) hosts?) /,
  [' services config ', ' virtual hosts '],
  [' services api '],
);
export const INSTANCE_ADDRESS = heuristic(/ (host|hostname|ip|port|address|addr|pid|instance) /, [' pod ip '], [' report ']);
export const COORDINATION_KEY = heuristic(
  / (leader(?! boards? )|leadership|locks?|mutex|cluster (members|membership|nodes)) /,
  [' jobs leader ', ' lock table '],
  [' leader board ', ' blocks ', ' team members '],
);
/** Also business terms, so they need a coordination store or a holder. */
export const AMBIGUOUS_COORDINATION_KEY = heuristic(/ (leases?|members|membership|election) /, [' shard leases '], [' releases ']);
export const OWNING_INSTANCE_FIELD = heuristic(
  /^(lease_?owner|(lease_?)?holder(_?id)?|owner|(instance|node|worker)_?id)$/i,
  ['leaseOwner', 'holder'],
  ['rent'],
);
export const BUSINESS_LOCK = heuristic(/ ((door|smart|login|price|rate) locks?|team leader) /, [' smart locks '], [' job locks ']);
export const NOTIFIES_LISTENERS = heuristic(/^(emit|next|dispatch\w*|publish)$/, ['emit'], ['toString']);
export const TARGET_URL_OPTION = heuristic(/^(target|router|base_?url|prefixUrl)$/i, ['target', 'baseURL'], ['body']);
export const PROBE_PATH = heuristic(/\/(health(z|check)?|ready|readyz|ping|metrics)$/, ['/actuator/health'], ['/health/records']);
/** Takes the package and the callee, for packages that the catalog does not describe. */
export const ROUTING_CALL = heuristic(
  /proxy|\bconnect$|createConnection$/i,
  ['express-http-proxy forward', 'net net.connect'],
  ['lodash sample'],
);
export const SHUTDOWN_HELPER = heuristic(/shutdown|grace|terminus|close/i, ['setupGracefulShutdown'], ['SwaggerModule.setup']);
export const REGISTERS = heuristic(/ (register|announce) /, [' register service '], [' acquire ']);
/** Takes the arguments of a write and the name of its function. */
export const OWN_INSTANCE = heuristic(/ (hostname|pid|pod|self|my|own|local|join|advertise|heartbeat) /, [' pod ip '], [' save host ']);
