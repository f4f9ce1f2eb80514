// Module hooks that turn .ts into JavaScript while it is loaded: with the bundler's transformer, for the compiler takes seconds over the catalog.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';
import { INLINE, inlineModule } from '../scripts/inline-asset.mjs';

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  if (url.endsWith(INLINE)) return { format: 'module', source: await inlineModule(fileURLToPath(url)), shortCircuit: true };
  if (!new URL(url).pathname.endsWith('.ts')) return nextLoad(url, context);
  const file = fileURLToPath(url);
  const options = { target: 'node20.19', tsconfig: false, typescript: { onlyRemoveTypeImports: true }, sourcemap: true };
  const { code, map, errors } = transformSync(file, readFileSync(file, 'utf8'), options);
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
  return { format: 'module', source: `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`, shortCircuit: true };
}
