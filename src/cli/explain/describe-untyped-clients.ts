import { handedIn, type HandedClient, type LibraryFacts } from '../../catalog/index.ts';

/** How the library's clients are recognised when they are passed in without a type. */
export function describeHandedIn({ packages, exports }: LibraryFacts): readonly string[] {
  const isOwn = ([name, exported]: HandedClient): boolean => packages.includes(name) && exported in exports;
  const { names, methods, tables, queried, extended } = handedIn;
  const signs = [
    ...names.filter(({ clients }) => clients.some(isOwn)).map(({ word }) => `a value named ${String(word)}`),
    ...methods
      .filter(({ family }) => family.clients.some(isOwn))
      .map(({ method, statement }) => `the receiver of ${String(method)}${statement === true ? ' with SQL' : ''}`),
    ...[...tables].filter(([, client]) => isOwn(client)).map(([method]) => `the result of .${method}(…)`),
    ...queried
      .filter(({ client }) => isOwn(client))
      .flatMap(({ shapes }) => shapes.map((shape) => `a value that is queried with .${shape.path.join('.')}.${shape.methods.join('|')}`)),
    ...(isOwn(extended.client) ? [`this, in an object passed to .${extended.method}(…)`] : []),
  ];
  return signs.map((sign) => `  recognised without a type: ${sign}`);
}
