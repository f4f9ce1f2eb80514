/** Compares a review with a route table. */

interface Review {
  readonly services: readonly { readonly entryPoints: readonly { readonly name: string }[] }[];
}

/** Middleware and hooks are entry points too, but their names do not start with a method. */
const ROUTE_NAME = /^(?:[A-Z]+|query|mutation|subscription) /;

/** One line for each route that the JSON review misses or invents. A route that is listed twice is invented once. */
export function compareReview(json: string, routes: readonly string[]): readonly string[] {
  const { services } = JSON.parse(json) as Review;
  const listed = services.flatMap(({ entryPoints }) => entryPoints.map(({ name }) => name)).filter((name) => ROUTE_NAME.test(name));
  // The review keeps tsoa's `{id}`, which its generated Express routes write as `:id`.
  const names = listed.map((name) => (routes.includes(name) ? name : name.replaceAll(/\{(\w+)\}/g, ':$1')));
  return [
    ...routes.filter((route) => !names.includes(route)).map((route) => `missing: ${route}`),
    ...names.filter((name, index) => !routes.includes(name) || names.indexOf(name) < index).map((name) => `invented: ${name}`),
  ];
}
