/** Whether a file lies where a framework or platform looks for handlers, and the route that it answers. */
import { serverConventions } from '../../catalog/index.ts';
import type { ServerPlace } from '../../conventions/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { serverPlacesOf, type Program } from '../../link/values/index.ts';
import { functionPlaceOf, serverlessHostOf } from './serverless-host.ts';

export type RoutePlace = Pick<ServerPlace, 'convention' | 'files' | 'stem'>;

const EXTENSION = /\.[cm]?[jt]sx?$/;
const INDEX_FILE = /(?:^|\/)index$/;
/** `(shop)`, `@modal`. */
const GROUP_OR_SLOT = /^(?:\(.*\)|@.*)$/;
/** Splits a route at slashes and dots, except for the dots of `[...rest]`. */
const SLASH_OR_DOT = /\/|(?<!\[\.{0,2})\./;

/** The conventions that make the file a handler, in order: serverless platform, project frameworks, then guesses from folder names. */
export const handlerPlaces = defineQuery((program: Program, path: string): readonly RoutePlace[] => {
  const deployed = functionPlaceOf(program, path);
  // A Worker has the same export as a Bun server, and may use Bun to install its packages.
  const isWorker = (): boolean => serverlessHostOf(program, path).platforms.some(({ id }) => id === 'workers');
  const frameworks = serverPlacesOf(program, path).filter(
    ({ convention: { kind } }) => kind === 'framework' || (kind === 'runtime' && !isWorker()),
  );
  const declared = [...(deployed ? [deployed] : []), ...frameworks].filter(({ isEntry }) => isEntry);
  return [...declared, ...placesByFolderName(path)];
});

export function isRouteFile(program: Program, path: string): boolean {
  return handlerPlaces(program, path).some(({ files }) => files.route !== undefined);
}

/** The outermost folder first: `app/api/orders/route.ts` answers `/api/orders`. */
function placesByFolderName(path: string): readonly RoutePlace[] {
  const places = serverConventions.flatMap((convention) =>
    convention.files.flatMap((files) => {
      const { routesBelow, entries } = files;
      if (routesBelow === undefined) return [];
      const from = `/${path}`.indexOf(`/${routesBelow}/`);
      const stem = path.slice(from + routesBelow.length + 1).replace(EXTENSION, '');
      return from >= 0 && entries?.test(stem) === true ? [{ convention, files, stem, from }] : [];
    }),
  );
  return places.sort((a, b) => a.from - b.from);
}

/** `server/api/orders/index.post.ts` answers `post` at `/api/orders`. */
export function routeOf({ files, stem }: RoutePlace): { readonly path: string; readonly method: string | undefined } {
  const { route = '', notInRoute = INDEX_FILE, dottedRoutes = false } = files;
  const segments = [...route.split('/'), ...stem.replace(notInRoute, '').split(dottedRoutes ? SLASH_OR_DOT : '/')];
  const path = `/${segments.filter((segment) => segment !== '' && !GROUP_OR_SLOT.test(segment)).join('/')}`;
  return { path, method: notInRoute.exec(stem)?.[1] };
}
