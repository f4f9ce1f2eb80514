import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { AddressLiteral } from '../../src/link/program-facts.ts';

export interface Options {
  /** Allowed addresses: a host, a host and port, or the whole text. A trailing `*` matches any suffix. */
  readonly allow: readonly string[];
  /** Names that only the cluster resolves, such as `orders.default.svc:8080`. */
  readonly clusterNames: 'allow' | 'report';
  /** Whether `process.env.URL ?? 'http://…'` is always allowed, or only behind a check for development. */
  readonly fallbacks: 'allow' | 'development';
}

export type MessageId = 'ip' | 'host-port' | 'url' | 'fallback' | 'clusterName';

const HARMLESS: Partial<Record<AddressLiteral['verdict'], string>> = {
  listen: 'a listen address',
  loopback: 'a loopback address',
  documentation: 'an address reserved for documentation',
  platform: 'a cloud metadata address, which is the same on every machine',
  'public-api': 'a public API with a stable host name',
};

export default defineRule<Options, MessageId>({
  id: 'no-hardcoded-address',
  description: 'Disallow hard-coded addresses of other services.',
  question: 'Can every service move without a code change in its callers?',
  fallacy: 'topology does not change',
  severity: 'medium',
  preset: 'recommended',
  items: ['5.1'],
  messages: {
    ip: {
      what: '`{text}` is a hard-coded IP address.',
      why: 'If the service moves or scales out, this code keeps calling the old machine.',
      fix: cures.configuredAddress.variants.hostName,
    },
    'host-port': {
      what: '`{text}` is a hard-coded service address.',
      why: 'Moving the service then means releasing every caller.',
      fix: cures.configuredAddress.variants.variable,
    },
    url: {
      what: '`{text}` is a hard-coded URL of an internal service.',
      why: 'Moving the service then means releasing every caller.',
      fix: cures.configuredAddress.variants.variable,
    },
    fallback: {
      what: 'The fallback address `{text}` also applies in production.',
      why: 'A missing variable then sends traffic to the wrong host instead of failing at start-up.',
      fix: cures.configuredAddress.variants.required,
    },
    clusterName: {
      what: '`{text}` is a hard-coded cluster DNS name.',
      why: 'Running in another cluster or namespace needs a code change.',
      fix: cures.configuredAddress.variants.variable,
    },
  },
  options: {
    schema: {
      type: 'object',
      properties: {
        allow: { type: 'array', items: { type: 'string' }, uniqueItems: true },
        clusterNames: { enum: ['allow', 'report'] },
        fallbacks: { enum: ['allow', 'development'] },
      },
      additionalProperties: false,
    },
    defaults: { allow: [], clusterNames: 'allow', fallbacks: 'allow' },
    strict: { fallbacks: 'development' },
  },
  judge: ({ addresses }, options) => addresses.map((address) => judgeAddress(address, options)),
});

function judgeAddress(
  { location, text: literal, form, verdict, developmentOnly = false }: AddressLiteral,
  options: Options,
): SiteVerdict<MessageId> {
  if (options.allow.some((allowed) => matches(literal, allowed))) return holds(location, 'allowed by the settings');
  const text = withoutSecrets(literal);
  switch (verdict) {
    case 'hardcoded':
      return breaks(location, form, { text });
    case 'unknown':
      return unknown(location, { reason: `cannot tell what ${text} points to` });
    case 'not-an-address':
      return notApplicable(location, 'not an address');
    case 'cluster-name':
      return options.clusterNames === 'report'
        ? breaks(location, 'clusterName', { text }, { severity: 'low' })
        : holds(location, 'a cluster DNS name');
    case 'env-fallback':
      if (developmentOnly) return holds(location, 'a fallback used only in development');
      return options.fallbacks === 'development'
        ? breaks(location, 'fallback', { text }, { severity: 'low' })
        : holds(location, 'a fallback for an environment variable');
    default:
      return holds(location, HARMLESS[verdict]);
  }
}

/** Reports end up in CI logs, so an address with credentials or parameters is cut to its scheme, host and port. */
function withoutSecrets(address: string): string {
  if (!/[@?#;]/.test(address)) return address;
  const scheme = /^[a-z][\w+.:-]*:\/\//i.exec(address)?.[0] ?? '';
  // Parameters go first, since they may contain an `@`. An unescaped password may contain a `/` or `?`.
  const [rest = ''] = address.slice(scheme.length).split(/[?#;][\w-]+=/);
  const [host = ''] = rest.slice(rest.lastIndexOf('@') + 1).split(/[/?#;]/);
  return scheme + host;
}

/** Matches the whole text, the host and port, or only the host. */
function matches(text: string, allowed: string): boolean {
  const [authority = text] = text.replace(/^[a-z][\w+.-]*:\/\/(?:[^/@]*@)?/i, '').split('/');
  const names = [text, authority, authority.replace(/:\d+$/, '')];
  return names.some((name) => (allowed.endsWith('*') ? name.startsWith(allowed.slice(0, -1)) : name === allowed));
}
