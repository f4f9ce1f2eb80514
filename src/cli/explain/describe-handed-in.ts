import { handedIn, type HandedClient, type LibraryFacts } from '../../catalog/index.ts';

/** By what its clients are told where nothing says what they are. */
export function describeHandedIn({ packages, exports }: LibraryFacts): readonly string[] {
  const isOwn = ([name, exported]: HandedClient): boolean => packages.includes(name) && exported in exports;
  const { names, methods, tables, withModels, extended } = handedIn;
  const signs = [
    ...names.filter(({ clients }) => clients.some(isOwn)).map(({ word }) => `what is called ${String(word)}`),
    ...methods.filter(({ clients }) => clients.some(isOwn)).map(({ method, statement }) => `what is asked ${String(method)}${statement === true ? ' with SQL' : ''}`),
    ...[...tables].filter(([, client]) => isOwn(client)).map(([method]) => `what .${method}(…) gives`),
    ...(isOwn(withModels.client) ? [`the models of what is called ${String(withModels.word)}`] : []),
    ...(isOwn(extended.client) ? [`this, in an object that is given to .${extended.method}(…)`] : []),
  ];
  return signs.map((sign) => `  handed in without a type: ${sign}`);
}
