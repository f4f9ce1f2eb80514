// `import text from './file?inline'` gives a style sheet, or a bundled browser script, as a string. The build and the source loader share it.
import { readFile } from 'node:fs/promises';
import path from 'node:path';

export const INLINE = '?inline';

async function bundleForBrowser(file) {
  const { build } = await import('rolldown');
  const transform = { target: 'es2022' };
  const { output } = await build({ input: file, platform: 'browser', transform, write: false, output: { minify: true, comments: false } });
  // The minifier unescapes the tabs in strings, and a report holds no control character.
  return output[0].code.replaceAll('\t', '\\t');
}

/** Line ends are dropped too: a browser would normalise them, and the hash in the security policy would no longer match. */
async function compactStyles(file) {
  return (await readFile(file, 'utf8')).replace(/\/\*[^]*?\*\//g, '').replace(/\s*\n\s*/g, ' ');
}

export function inlineText(file) {
  return file.endsWith('.css') ? compactStyles(file) : bundleForBrowser(file);
}

async function inlineModule(file) {
  return `export default ${JSON.stringify(await inlineText(file))};`;
}

const filter = { id: /\?inline$/ };

export const inlinePlugin = {
  name: 'inline-asset',
  resolveId: { filter, handler: (id, importer) => path.resolve(path.dirname(importer), id) },
  load: { filter, handler: async (id) => ({ code: await inlineModule(id.slice(0, -INLINE.length)), moduleType: 'js' }) },
};
