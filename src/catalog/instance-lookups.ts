/** How service registries are asked for instances, and whether they answer with failing ones too. */
import type { ApiFact } from './schema/api.ts';
import { AWS, NACOS, source } from './shared/api.ts';

/** The fields of an instance in a registry's answer. */
export interface InstanceFields {
  readonly address: readonly string[];
  readonly health: readonly string[];
  /** Values of a health field. */
  readonly healthy: string | true;
  readonly failing: string | false;
  /** Methods and HTTP paths that fetch health separately. */
  readonly healthRequests: readonly string[];
}

export type Listed = 'healthy' | 'all' | 'unstated';

export interface InstanceLookupFacts extends ApiFact {
  /** The properties between the client and the method. */
  readonly under?: readonly string[];
  /** An option that tells this call from others of the same name. */
  readonly requires?: string;
  /** The same request without a client library. */
  readonly http?: { readonly path: string; readonly advice: string };
  /** The position of a listener that receives every new answer. */
  readonly listener?: number;
  readonly byDefault: Listed;
  /** The setting that overrides the default: an option of the client or of an argument, or a whole argument. */
  readonly setting?: {
    readonly at: 'client' | number;
    readonly option?: string;
    readonly values: Readonly<Record<string, Listed>>;
  };
  /** An option that takes a filter expression, which may test health. */
  readonly expression?: string;
  readonly fields: InstanceFields;
  readonly advice: string;
}

const CONSUL_HTTP_ADVICE =
  'Query the service under `/v1/health/service/` with `passing=true`, and read `Service.Address` and `Service.Port`';
const consul = {
  packages: ['consul'],
  byDefault: 'all',
  fields: {
    address: ['Address', 'ServiceAddress', 'Port', 'ServicePort'],
    health: ['Checks', 'Status'],
    healthy: 'passing',
    failing: 'critical',
    healthRequests: ['checks', 'state', '/health/checks/', '/health/state/', '/agent/checks', '/agent/health/'],
  },
  advice: 'Use `health.service({ service, passing: true })`, and read `Service.Address` and `Service.Port`',
} as const;
const consulAgent = { ...consul, evidence: source('2.0.1', 'lib/agent/service.js', 'list has no health parameter') };

const nacos = {
  packages: NACOS,
  fields: { address: ['ip', 'port'], health: ['healthy', 'valid'], healthy: true, failing: false, healthRequests: [] },
  advice: 'Use `selectInstances(service)`, which returns healthy instances',
  evidence: [
    ...source('2.6.0', 'nacos-naming/lib/naming/host_reactor.js', 'hosts are fetched with healthyOnly false'),
    ...source('2.6.0', 'nacos-naming/lib/naming/client.js', 'only selectInstances filters them; healthy defaults to true'),
  ],
} as const;

const cloudMap = {
  packages: AWS,
  fields: {
    address: ['AWS_INSTANCE_IPV4', 'AWS_INSTANCE_IPV6', 'AWS_INSTANCE_PORT'],
    health: ['HealthStatus'],
    healthy: 'HEALTHY',
    failing: 'UNHEALTHY',
    healthRequests: ['GetInstancesHealthStatusCommand', 'getInstancesHealthStatus'],
  },
  advice: "Use `DiscoverInstances` with `HealthStatus: 'HEALTHY'`",
  evidence: [{ kind: 'types', version: '3.1188.0', says: 'only DiscoverInstances takes HealthStatus, and no default is stated' }],
} as const;

export const instanceLookups: readonly InstanceLookupFacts[] = [
  {
    ...consul,
    methods: ['service'],
    under: ['health'],
    http: { path: '/health/service/', advice: 'Add `passing=true` to the query' },
    setting: { at: 0, option: 'passing', values: { true: 'healthy', 1: 'healthy', false: 'all', 0: 'all' } },
    expression: 'filter',
    advice: 'Pass `{ service, passing: true }`',
    evidence: source('2.0.1', 'lib/health.js', 'passing is sent only if the option is set'),
  },
  {
    ...consul,
    methods: ['nodes'],
    under: ['catalog', 'service'],
    http: { path: '/catalog/service/', advice: CONSUL_HTTP_ADVICE },
    evidence: source('2.0.1', 'lib/catalog/service.js', 'nodes has no health parameter'),
  },
  { ...consulAgent, methods: ['list'], under: ['agent', 'service'], http: { path: '/agent/services', advice: CONSUL_HTTP_ADVICE } },
  { ...consulAgent, methods: ['services'], under: ['agent'] },
  { ...nacos, methods: ['getAllInstances'], byDefault: 'all' },
  { ...nacos, methods: ['selectInstances'], byDefault: 'healthy', setting: { at: 3, values: { true: 'healthy', false: 'all' } } },
  {
    ...nacos,
    methods: ['subscribe'],
    listener: 1,
    byDefault: 'all',
    advice: 'Keep only `hosts.filter((host) => host.healthy && host.enabled)`',
  },
  {
    packages: ['eureka-js-client'],
    methods: ['getInstancesByAppId', 'getInstancesByVipAddress'],
    byDefault: 'healthy',
    setting: { at: 'client', option: 'eureka.filterUpInstances', values: { true: 'healthy', false: 'all' } },
    fields: {
      address: ['hostName', 'ipAddr', 'homePageUrl', 'port'],
      health: ['status'],
      healthy: 'UP',
      failing: false,
      healthRequests: [],
    },
    advice: 'Remove `filterUpInstances: false` from the client',
    evidence: source('4.5.0', 'lib/EurekaClient.js', 'with filterUpInstances, the default, only instances that are UP are added'),
  },
  {
    ...cloudMap,
    methods: ['DiscoverInstancesCommand', 'discoverInstances'],
    byDefault: 'unstated',
    setting: { at: 0, option: 'HealthStatus', values: { HEALTHY: 'healthy', HEALTHY_OR_ELSE_ALL: 'healthy', ALL: 'all' } },
  },
  { ...cloudMap, methods: ['ListInstancesCommand', 'listInstances'], requires: 'ServiceId', byDefault: 'all' },
];

/** `watch({ method, options }).on('change', listener)` repeats one of the lookups above. */
export const lookupWatch = {
  packages: ['consul'],
  methods: ['watch'],
  lookup: 'method',
  options: 'options',
  event: 'change',
  evidence: source('2.0.1', 'lib/watch.js', 'it calls method with options, and emits change'),
};
