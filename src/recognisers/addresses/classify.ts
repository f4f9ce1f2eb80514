import type { AddressLiteral } from '../../link/program-facts.ts';

export interface ParsedAddress {
  readonly text: string;
  readonly form: AddressLiteral['form'];
  /** The verdict from the text alone. Undefined if it depends on how the address is used. */
  readonly verdict: AddressLiteral['verdict'] | undefined;
}

const urlPattern = /^([a-z][a-z0-9+.-]*):\/\/(?:[^/@\s]*@)?(\[[0-9a-f:.]+\]|[^/:?#\s,]*)(?::(\d{1,5}))?/i;
const hostPort = /^((?:\d{1,3}\.){3}\d{1,3}|[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?):(\d{2,5})$/i;
const ipv4 = /^(?:\d{1,3}\.){3}\d{1,3}$/;
const namespaces = /(^|\.)(w3\.org|schemas\.xmlsoap\.org|xmlns\.com|json-schema\.org|purl\.org|ietf\.org)$/i;
const networkSchemes = new Set([
  'http',
  'https',
  'ws',
  'wss',
  'grpc',
  'grpcs',
  'redis',
  'rediss',
  'amqp',
  'amqps',
  'mongodb',
  'mongodb+srv',
  'postgres',
  'postgresql',
  'mysql',
  'nats',
  'tcp',
  'kafka',
  'memcached',
  'mqtt',
  'mqtts',
  'ldap',
  'ldaps',
  'smtp',
  'smtps',
]);
/** Anycast DNS services, whose address is their published name: Google, Cloudflare, Quad9 and OpenDNS. */
const publicResolvers = new Set([
  '8.8.8.8',
  '8.8.4.4',
  '[2001:4860:4860::8888]',
  '[2001:4860:4860::8844]',
  '1.1.1.1',
  '1.0.0.1',
  '1.1.1.2',
  '1.0.0.2',
  '1.1.1.3',
  '1.0.0.3',
  '[2606:4700:4700::1111]',
  '[2606:4700:4700::1001]',
  '9.9.9.9',
  '149.112.112.112',
  '[2620:fe::fe]',
  '[2620:fe::9]',
  '208.67.222.222',
  '208.67.220.220',
]);

/** Parses a URL, a `host:port` pair or an IP address. Undefined for any other text. */
export function classify(text: string): ParsedAddress | undefined {
  const url = urlPattern.exec(text);
  if (url !== null) return fromUrl(text, url);
  const pair = hostPort.exec(text);
  if (pair !== null)
    return /[a-z]/i.test(pair[1] ?? '') || isIp(pair[1] ?? '')
      ? { text, form: 'host-port', verdict: hostVerdict(pair[1] ?? '', { hasPort: true }) }
      : undefined;
  return isIp(text) ? { text, form: 'ip', verdict: hostVerdict(text, { hasPort: false }) } : undefined;
}

function fromUrl(text: string, [, scheme = '', host = '', port]: RegExpExecArray): ParsedAddress | undefined {
  if (!networkSchemes.has(scheme.toLowerCase()) || host === '' || host.includes('$')) return undefined;
  const verdict = namespaces.test(host) ? 'not-an-address' : hostVerdict(host, { hasPort: port !== undefined });
  return { text, form: isIp(host) ? 'ip' : port === undefined ? 'url' : 'host-port', verdict };
}

function hostVerdict(host: string, { hasPort }: { readonly hasPort: boolean }): AddressLiteral['verdict'] | undefined {
  if (isLoopback(host)) return 'loopback';
  if (host === '0.0.0.0' || host === '[::]') return 'listen';
  if (isDocumentation(host)) return 'documentation';
  if (isMetadata(host)) return 'platform';
  if (isIp(host)) return publicResolvers.has(host.toLowerCase()) ? 'public-api' : undefined;
  if (!host.includes('.')) return hasPort ? undefined : 'cluster-name';
  if (/\.svc(\.|$)|\.cluster\.local$/i.test(host)) return 'cluster-name';
  if (/\.(svc|local|internal|cluster)(\.|$)/i.test(host)) return hasPort ? undefined : 'cluster-name';
  return publicName.test(host) ? 'public-api' : 'unknown';
}

function isIp(host: string): boolean {
  return (
    (ipv4.test(host) && host.split('.').every((part) => Number(part) <= 255 && String(Number(part)) === part)) ||
    /^\[[0-9a-f:.]+\]$/i.test(host)
  );
}

function isLoopback(host: string): boolean {
  return /^(localhost|.*\.localhost|127(\.\d{1,3}){3}|\[::1\]|host\.docker\.internal)$/i.test(host);
}

/** The instance metadata endpoints of AWS, Azure, Google and similar clouds, of ECS and EKS, and of Alibaba. */
function isMetadata(host: string): boolean {
  return /^(169\.254\.(169\.254|170\.2|170\.23)|100\.100\.100\.200|\[fd00:ec2::(254|23)\]|metadata\.google\.internal)$/i.test(host);
}

function isDocumentation(host: string): boolean {
  return /^(192\.0\.2|198\.51\.100|203\.0\.113)\./.test(host) || /(^|\.)(example|test|invalid)(\.(com|org|net))?$/i.test(host);
}

const privateAddress = /^(?:10\.|192\.168\.|169\.254\.|172\.(?:1[6-9]|2\d|3[01])\.|\[f[cde])/i;
/** `orders.billing` is a service in a namespace, so only a country code or a common top-level domain counts as public. */
const publicName = /\.(?:com|org|net|edu|gov|info|biz|cloud|xyz|(?!db|ns|qa|mq)[a-z]{2})$/i;

/** The machine itself, or its cloud's metadata service: traffic to either crosses no network. */
export function isOnMachine(host: string): boolean {
  return isLoopback(host) || isMetadata(host) || host === '0.0.0.0';
}

/** How far traffic to the host travels. Placeholders count as local. */
export function hostScope(host: string): 'local' | 'internal' | 'public' {
  const verdict = hostVerdict(host, { hasPort: false });
  if (verdict === undefined) return privateAddress.test(host) ? 'internal' : 'public';
  if (verdict === 'public-api') return 'public';
  return verdict === 'cluster-name' || verdict === 'unknown' ? 'internal' : 'local';
}
