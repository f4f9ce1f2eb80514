// Wraps the top-level functions and queries of the recognisers as their sources are loaded. The build contains none of this.

const TRACED = /\/src\/((?:recognisers\/[^/]+|models)\/.+\.ts)$/;
const DECLARATION = /^(?:export )?(?:function (\w+)|const (\w+)\b.*= define\w*Query\b)/;

/** @type {import('node:module').LoadHookSync} */
export const load = (url, context, nextLoad) => {
  const loaded = nextLoad(url, context);
  const file = TRACED.exec(url)?.[1];
  if (file === undefined) return loaded;
  let source = String(loaded.source);
  for (const [index, text] of source.split('\n').entries()) {
    const [, fn, query] = DECLARATION.exec(text) ?? [];
    const trace = (value) => `globalThis.traceCalls(${value}, '${fn ?? query}', '${file}:${index + 1}')`;
    // A function declaration is hoisted, so it can be replaced before the module's first statement.
    if (fn !== undefined) source = `${fn} = ${trace(fn)};${source}`;
    if (query !== undefined)
      source = source.replace(new RegExp(`(?<=const ${query}\\b.*= )define\\w+`), `((...parts) => ${trace('$&(...parts)')})`);
  }
  return { ...loaded, source };
};
