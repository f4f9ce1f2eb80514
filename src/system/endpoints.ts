/** Resolves an address in code against the environment of a service. */
import type { Address } from '../recognisers/index.ts';
import type { Environment, Line } from './model.ts';

/** Stands for text that is not known. */
export const GAP = '\0';

/** The parts of an address that say where it leads. User, password and query are dropped. */
export interface Endpoint {
  readonly scheme?: string | undefined;
  readonly host?: string | undefined;
  /** A number, or `$PORT` for a variable whose value is not known. */
  readonly port?: string | undefined;
  /** For matching routes only: a webhook's path is its secret. */
  readonly path: string;
  /** What the query says about TLS; 'unknown' when part of the address is missing. */
  readonly tls: 'on' | 'off' | 'absent' | 'unknown';
  /** The first environment variable in its host. */
  readonly variable?: string | undefined;
  /** The configuration key or injection token that holds its host. */
  readonly setting?: string | undefined;
  /** Where a manifest sets one of its variables. */
  readonly setAt?: Line | undefined;
  /** It rests on a default in the code that the deployment may override. */
  readonly assumed: boolean;
  /** The host is only a bare word that the code falls back on, or one of several that it chooses from. */
  readonly isStandIn?: true;
  /** Where the addresses that the code chooses from lead, this one included. Absent if a variable overrides them. */
  readonly alternatives?: readonly string[];
}

/** A host that never leaves the machine. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '0.0.0.0' || host.startsWith('127.');
}

/** Substitutes the variables and parses the result. */
export function resolveEndpoint(address: Address, environment: Environment): Endpoint {
  const [variable, portVariable] = hostAndPortVariables(address);
  const origin: { setAt?: Line | undefined; assumed: boolean } = { assumed: false };
  const expand = (parts: Address): string =>
    parts
      .map((part) => {
        if (part.kind !== 'variable') return part.kind === 'text' ? part.text : GAP;
        const set = environment.variables.find(({ name }) => name === part.name);
        origin.setAt ??= set?.at;
        if (set !== undefined) return set.value ?? GAP;
        origin.assumed ||= !environment.complete;
        return part.fallback === undefined ? GAP : expand(part.fallback);
      })
      .join('');
  const { host, ...parsed } = parse(expand(address));
  const isDevelopmentDefault = host !== undefined && isLoopback(host) && variable !== undefined && origin.setAt === undefined;
  const first = address.find(({ kind }) => kind !== 'text');
  const setting = first?.kind === 'unresolved' ? first.setting : undefined;
  const others = rivalsOf(address, environment).map((rival) => resolveEndpoint(rival, environment));
  const targets = [host, ...others.map((other) => other.host ?? (other.variable && `$${other.variable}`))];
  const alternatives = [...new Set(targets)].filter((one): one is string => one !== undefined && !isLoopback(one));
  const startsWithVariable = address[0]?.kind === 'variable';
  const isFallback = startsWithVariable && origin.setAt === undefined && parsed.scheme === undefined && host?.includes('.') === false;
  return {
    ...parsed,
    ...origin,
    variable,
    setting,
    port: parsed.port ?? (portVariable && `$${portVariable}`),
    host: isDevelopmentDefault ? undefined : host,
    assumed: origin.assumed || isDevelopmentDefault,
    ...(isFallback && { isStandIn: true }),
    ...(host !== undefined &&
      alternatives.some((one) => one !== host) && { isStandIn: true, ...(!startsWithVariable && { alternatives }) }),
  };
}

/** Variables in the scheme, the credentials, the path and the query do not say where an address leads. */
function hostAndPortVariables(address: Address): readonly (string | undefined)[] {
  const written = address.map((part) => (part.kind === 'text' ? part.text : part.kind === 'variable' ? GAP + part.name + GAP : ''));
  const authority = /^(?:[^/?#]*:\/\/)?(?:[^/?#]*@)?([^/?#]*)/.exec(written.join(''))?.[1] ?? '';
  return authority.split(':').map((piece) => piece.split(GAP)[1]);
}

/** The addresses that other branches give instead of this one, or instead of the default of its variable. */
function rivalsOf([start]: Address, environment: Environment): readonly Address[] {
  if (start?.kind === 'text') return start.rivals ?? [];
  if (start?.kind !== 'variable' || environment.variables.some(({ name }) => name === start.name)) return [];
  return rivalsOf(start.fallback ?? [], environment);
}

/** `URL` cannot be used: these texts have gaps, host lists and no scheme. */
function parse(text: string): Pick<Endpoint, 'scheme' | 'host' | 'port' | 'path' | 'tls'> {
  const scheme = /^([a-z][a-z\d+.-]*):\/\//i.exec(text)?.[1]?.toLowerCase();
  const rest = scheme === undefined ? text : text.slice(scheme.length + 3);
  const [authority = ''] = rest.split(/[/?#]/, 1);
  const tail = rest.slice(authority.length);
  // A password with an unescaped slash or question mark makes it unclear where the host begins.
  const isAmbiguous = tail.includes('@') && (/[:@]/.test(authority) || scheme?.startsWith('http') !== true);
  const [name = ''] = authority.slice(authority.lastIndexOf('@') + 1).split(/[:,]/, 1);
  const host = (name.endsWith(GAP) ? name.slice(0, -1) : name).toLowerCase();
  const [path = ''] = tail.split(/[?#]/, 1);
  return {
    scheme,
    host: !isAmbiguous && /^[\w.-]*[a-z\d]$/.test(host) && !/^\d+$/.test(host) ? host : undefined,
    port: isAmbiguous ? undefined : /:(\d+)$/.exec(authority)?.[1],
    path: path === '' && authority.endsWith(GAP) ? GAP : path,
    tls: tlsOf(tail),
  };
}

function tlsOf(tail: string): Endpoint['tls'] {
  if (/[?&]((tls|ssl)=(true|1)|sslmode=(require|verify))/i.test(tail)) return 'on';
  if (/[?&]((tls|ssl)=(false|0)|sslmode=disable)/i.test(tail)) return 'off';
  return tail.includes(GAP) ? 'unknown' : 'absent';
}
