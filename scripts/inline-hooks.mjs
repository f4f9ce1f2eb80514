// Lets Node run the sources without a build. It strips their types itself, and this adds the `?inline` imports.
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { INLINE } from './inline-asset.mjs';

const ASSETS = JSON.stringify(new URL('inline-asset.mjs', import.meta.url));

registerHooks({
  load(url, context, nextLoad) {
    if (!url.endsWith(INLINE)) return nextLoad(url, context);
    // A hook cannot wait for the bundler, but the module can.
    const source = `import { inlineText } from ${ASSETS}; export default await inlineText(${JSON.stringify(fileURLToPath(url))});`;
    return { format: 'module', source, shortCircuit: true };
  },
});
