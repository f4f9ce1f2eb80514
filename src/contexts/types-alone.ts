/** TypeScript drops an import of which nothing but types is used, with or without the word `type`. */

const NAMED = /\bimport\s{0,20}\{([^{}]{1,2000})\}\s{0,20}from\s{0,20}['"]([^'"\n]{1,200})['"]/g;
/** A capitalised name, with what shows that it stands for a type: `post: Post`, `List<Post>`, `Post | null`. */
const NAME = /([:<|&]\s{0,20}|\bas\s)?\b([A-Z]\w{0,100})\b([.(])?/g;

/** Whether all that the text takes from a module stands where types do. `{ use: Store }` looks the same, so this only weakens evidence. */
export function bringsTypesAlone(text: string, specifier: string): boolean {
  const names = [...text.matchAll(NAMED)].flatMap(([, list = '', from]) => (from === specifier ? (list.match(/[\w$]+/g) ?? []) : []));
  if (names.length === 0 || names.some((name) => !/^(?:[A-Z]|type$|as$)/.test(name))) return false;
  return [...text.replace(NAMED, '').matchAll(NAME)].every(([, before, name = '', after]) => !names.includes(name) || (before !== undefined && after === undefined));
}
