import { certainly } from './host.ts';
import type { Classification, ContextHost } from './host.ts';
import type { Package } from './packages.ts';
import type { Place } from './path-parts.ts';

const SERVER = /^(server|backend)(-(only|side))?$/;
const BROWSER = /^(client|frontend|webapp|browser)(-(only|side))?$/;
/** These leave no doubt. */
const EXPLICIT = /-(only|side)$/;

/**
 * The side that a directory is named after, the outermost first. `client` and `backend` are also what a service calls its
 * access to another: they count at the top of a package or its sources, beside a directory named after the other side, and
 * where components are in them.
 */
export function byDirectory(host: ContextHost, place: Place, home: Package): Classification | undefined {
  const depth = place.inPackage.findIndex((segment, at) => tellsSide(host, place, at, segment, home));
  if (depth === -1) return undefined;
  const segment = place.inPackage[depth] ?? '';
  // What pages alone import is theirs, wherever it lies.
  return SERVER.test(segment) ? { ...certainly('server', `in ${segment}/`), byPlace: true } : certainly('browser', `in ${segment}/`);
}

const SERVED = /^(public|static|www|wwwroot|htdocs)$/;
/** A service may well have assets of its own that are no files. */
const ASSETS = /^assets$/;
const BESIDE_CODE = /^(robots\.txt|favicon\.ico|index\.html|manifest\.webmanifest|app|assets|css|fonts|images|img|javascripts?|js|scripts|styles|stylesheets)$|\.css$/;

/** The directory whose files are handed to browsers as they are: at the top, or with what a page needs beside its code. */
export function servedFolder(host: ContextHost, place: Place): string | undefined {
  // No browser is handed TypeScript: deep in a backend such a folder is the public part of an API.
  if (/\.[cm]?ts$/.test(place.name) && place.segments.slice(0, Math.max(place.segments.indexOf('public'), 0)).some((segment) => /^_?(backend|server|api|functions)$/.test(segment))) return undefined;
  const needsPage = (depth: number): boolean => (host.listDirectory(directoryAt(place, depth)) ?? []).some((name) => BESIDE_CODE.test(name));
  const above = place.segments.length - place.inPackage.length;
  // A package that was copied there; one that is itself called so may be a service.
  const around = place.segments.slice(0, Math.max(above - 1, 0)).find((segment, depth) => /^(public|static)$/.test(segment) && needsPage(depth - above));
  return around ?? place.inPackage.find((segment, depth) => (SERVED.test(segment) && (depth === 0 || needsPage(depth))) || (ASSETS.test(segment) && needsPage(depth)));
}

function tellsSide(host: ContextHost, place: Place, depth: number, segment: string, home: Package): boolean {
  if (!SERVER.test(segment) && !BROWSER.test(segment)) return false;
  if (EXPLICIT.test(segment)) return true;
  if (BROWSER.test(segment) && holdsServer(host, place, depth)) return false;
  if (isTop(place, depth)) return true;
  if (segment === 'server' && home.kind === 'mixed') return true;
  return hasCounterpart(host, place, depth) || draws(host, place, depth, home);
}

function isTop({ inPackage }: Place, depth: number): boolean {
  return depth === 0 || (depth === 1 && /^(src|app|source)$/.test(inPackage[0] ?? ''));
}

/** `client/server.ts` beside `client/browser.ts`: the access to another service, for each side. */
function holdsServer(host: ContextHost, place: Place, depth: number): boolean {
  return (host.listDirectory(directoryAt(place, depth)) ?? []).some((name) => /^server\.[cm]?[jt]s$/.test(name));
}

function hasCounterpart(host: ContextHost, place: Place, depth: number): boolean {
  const parent = directoryAt(place, depth - 1);
  const counterpart = SERVER.test(place.inPackage[depth] ?? '') ? BROWSER : SERVER;
  return (host.listDirectory(parent) ?? []).some((name) => counterpart.test(name));
}

function draws(host: ContextHost, place: Place, depth: number, home: Package): boolean {
  if (home.frameworks.size > 0 || !BROWSER.test(place.inPackage[depth] ?? '')) return false;
  return (host.listDirectory(directoryAt(place, depth)) ?? []).some((name) => /\.([jt]sx|vue|svelte)$/.test(name));
}

/** The path of one of a file's directories, by its depth in the package; -1 is the package's own. */
function directoryAt({ segments, inPackage }: Place, depth: number): string {
  return segments.slice(0, segments.length - inPackage.length + depth + 1).join('/');
}
