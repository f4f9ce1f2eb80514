// Options that hold addresses, and the conditions under which they apply.
import { heuristic } from './define.ts';

/** An option that may hold an address. */
export const POSSIBLE_ADDRESS_OPTION = heuristic(/url|host|address|endpoint|node|broker|server|connection/i, ['brokers'], ['timeout']);
/** A setting that turns certificate checks off on purpose. */
export const INSECURE_OPT_IN = heuristic(
  /insecure|unsafe|self_?signed|(reject|allow|accept|ignore)[_-]?un(authori[sz]ed|trusted|verified)|(skip|ignore|allow|accept)\w{0,20}(tls|ssl|cert)|(verif|strict|trust)[\w-]{0,20}(tls|ssl|cert|https|host)|(tls|ssl|cert|https|host)[\w-]{0,20}(verif|strict|trust)|(skip|disable|no)[_-]?verif/i,
  [
    'allowSelfSigned',
    'rejectUnauthorized',
    'verifyTls',
    'strictSSL',
    'trustServerCertificate',
    'DB_SSL_NO_VERIFY',
    'SMTP_SKIP_VERIFY',
    'allowUntrusted',
    'skipHostVerification',
  ],
  ['useProxy', 'emailVerified', 'isUnauthorized', 'trustProxy', 'district'],
);
/** Such a setting whose name does not say what is verified. */
export const VERIFY_SWITCH = heuristic(
  /^(should[_-]?)?(verify|verification|strict|trust)([_-]?(all|ca|full|peer|server|identity|connection|mode))?$/i,
  ['verify', 'verify-full', 'trustAll'],
  ['verified', 'verifyEmail', 'restricted'],
);
/** The option that holds the host. */
export const HOST_OPTION = heuristic(/^host(name)?$/, ['hostname'], ['port']);
/** An option whose URL is connected to. */
export const CONNECTION_URL_OPTION = heuristic(
  /^((base|prefix)_?)?(ur[li]|host|address|endpoint|node|server|connection(String)?|redis|target)s?$/i,
  ['baseUrl'],
  ['callbackUrl'],
);
/** An option whose contents are sent. */
export const PAYLOAD_OPTION = heuristic(/^(body|data|json|form|headers|params|searchParams|query|qs|proxy)$/, ['headers'], ['connection']);
