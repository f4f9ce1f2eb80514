import type { Fact, GatewayRoute } from '../deployment.ts';
import type { Tree } from '../tree.ts';
import { duration } from '../units.ts';
import { referenced } from './resource.ts';
import type { Resource } from './resource.ts';

const NGINX_READ_TIMEOUT_MS = 60_000;

/** A route timeout; zero switches it off. */
export function routeTimeout(timeout: Tree): Fact<number> | undefined {
  const fact = timeout.fact(duration);
  return fact?.value === 0 ? undefined : fact;
}

function backendHost(route: Resource, all: readonly Resource[], name: Tree): string {
  return referenced(all, route, 'Service', name)?.deployedName ?? name.text ?? '?';
}

/** One route for each path of an Ingress, and one for its default backend. */
export function ingressRoutes(ingress: Resource, all: readonly Resource[]): GatewayRoute[] {
  const spec = ingress.tree.get('spec');
  const annotations = ingress.tree.get('metadata', 'annotations');
  const annotation = (pattern: RegExp): Tree | undefined => annotations.entries.find(([key]) => pattern.test(key))?.[1];
  const controller = spec.get('ingressClassName').or(annotations.get('kubernetes.io/ingress.class'));
  const timeout =
    annotation(/\/(?:proxy-read-timeout|timeout-server|response-timeout|request-timeout)$/) ??
    annotations.get('nginx.ingress.kubernetes.io/proxy-read-timeout');
  const isNginx = controller.partialText.includes('nginx');

  function route(backend: Tree, host?: string, path?: Tree): GatewayRoute {
    return {
      kind: 'ingress',
      name: ingress.deployedName,
      at: (path ?? backend).at,
      host,
      path: path?.text,
      backend: backendHost(ingress, all, backend.get('service', 'name').or(backend.get('serviceName'))),
      timeoutMs: isNginx ? timeout.factOr(duration, NGINX_READ_TIMEOUT_MS) : routeTimeout(timeout),
    };
  }

  const routes = spec
    .get('rules')
    .items.flatMap((rule) =>
      rule.get('http', 'paths').items.map((entry) => route(entry.get('backend'), rule.get('host').text, entry.get('path'))),
    );
  const fallback = spec.get('defaultBackend').or(spec.get('backend'));
  return fallback.presence ? [...routes, route(fallback)] : routes;
}

/** One route for each match and backend of a Gateway API HTTPRoute. */
export function httpRoutes(route: Resource, all: readonly Resource[]): GatewayRoute[] {
  const spec = route.tree.get('spec');
  return spec.get('rules').items.flatMap((rule) => {
    const paths = rule.get('matches').items.map((match) => match.get('path', 'value').text);
    return (paths.length > 0 ? paths : [undefined]).flatMap((path) =>
      rule.get('backendRefs').items.map((backend): GatewayRoute => ({
        kind: 'gateway-api',
        name: route.deployedName,
        at: rule.at,
        host: spec.get('hostnames', 0).text,
        path,
        backend: backendHost(route, all, backend.get('name')),
        timeoutMs: routeTimeout(rule.get('timeouts', 'backendRequest')) ?? routeTimeout(rule.get('timeouts', 'request')),
      })),
    );
  });
}
