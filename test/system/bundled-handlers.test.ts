import { describe, expect, it } from 'vitest';
import { get, itemOf, reviewOf, type Files } from './support.ts';

function project(handler: string, files: Files): Files {
  return {
    'package.json': '{ "name": "labels" }',
    'src/print/index.js': `export const run = async () => { await ${get('https://stock.acme.dev', 5000)}; };`,
    'src/other/index.js': 'export const run = () => {};',
    'serverless.yml': `service: labels\nprovider: { name: aws }\nfunctions: { label: { handler: ${handler}.run, timeout: 3 } }`,
    ...files,
  };
}

const PRINT = "'./src/print/index.js'";
const OTHER = "'./src/other/index.js'";
const NAMED = `{ label: ${PRINT}, b: ${OTHER} }`;

const script = (build: string): Files => ({ 'package.json': JSON.stringify({ name: 'labels', scripts: { build } }) });
const webpack = (config: string): Files => ({ 'webpack.config.js': `export default ${config};` });
const defined = (tool: string, config: string): Files => ({
  [`${tool}.config.js`]: `import { defineConfig } from '${tool}'; export default defineConfig(${config});`,
});
const esbuild = (options: string): Files => ({
  ...script('node tools/pack.js'),
  'tools/pack.js': `import * as esbuild from 'esbuild'; await esbuild.build({ bundle: true, ${options} });`,
});

const RESOLVED: readonly (readonly [output: string, files: Files])[] = [
  ['label', webpack(`(env) => ({ entry: env.release ? { label: ${PRINT} } : ${NAMED} })`)],
  ['label', webpack(`(env) => { if (env.debug) return { entry: { b: ${OTHER} } }; return { entry: ${NAMED} }; }`)],
  ['label', webpack(`{ entry: () => (${NAMED}) }`)],
  ['pkg/label', esbuild(`entryPoints: ${NAMED}, outdir: 'pkg'`)],
  ['pkg/label', esbuild(`entryPoints: [{ in: ${PRINT}, out: 'label' }], outdir: 'pkg'`)],
  ['pkg/label', esbuild(`entryPoints: [${PRINT}], outfile: 'pkg/label.mjs'`)],
  ['pkg/print/fn', esbuild("entryPoints: ['src/**/index.js'], outdir: 'pkg', entryNames: '[dir]/fn'")],
  ['pkg/print/index', esbuild(`entryPoints: [${PRINT}], outdir: 'pkg', outbase: 'src'`)],
  ['dist/label', defined('tsup', `() => ({ entry: ${NAMED} })`)],
  ['pkg/index', defined('tsup', "{ entry: ['src/**/*.js', '!src/other/*'], outDir: 'pkg' }")],
  ['pkg/label/index', defined('rollup', `{ input: ${NAMED}, output: { dir: 'pkg', entryFileNames: '[name]/index.js' } }`)],
  ['pkg/print', defined('rollup', "['print', 'other'].map((n) => ({ input: `src/${n}/index.js`, output: [{ file: `pkg/${n}.js` }] }))")],
  ['dist/label', defined('vite', `{ build: { ssr: true, rollupOptions: { input: ${NAMED} } } }`)],
  ['pkg/index', defined('vite', `{ build: { ssr: ${PRINT}, outDir: 'pkg' } }`)],
  ['dist/label', defined('vite', `{ build: { lib: { entry: ${PRINT}, fileName: 'label', formats: ['es'] } } }`)],
  ['pkg/label', script(`esbuild ${OTHER} --outfile=pkg/b.js && esbuild ${PRINT} --outfile=pkg/label.js`)],
  ['pkg/label', script(`esbuild label=${PRINT} b=${OTHER} --outdir=pkg`)],
  ['pkg/label', script(`tsup --entry.label ${PRINT} --entry.b ${OTHER} -d pkg`)],
  ['pkg/label', script(`rollup -i ${PRINT} -o pkg/label.js`)],
];

describe('a handler that a bundler names', () => {
  it.each(RESOLVED)('is found at %s through %j', async (output, files) => {
    const review = await reviewOf(project(output, files));
    expect(review.services[0]?.entryPoints.map(({ at }) => at.path)).toEqual(['src/print/index.js']);
    expect(itemOf(review, '1.2').verdict).toBe('fail');
  });

  it.each([
    ['branches that disagree', webpack(`(env) => ({ entry: env.a ? { label: ${PRINT} } : { label: ${OTHER} } })`)],
    ['a computed entry', esbuild("entryPoints: { label: process.env.ENTRY }, outdir: 'dist'")],
    ['another name', defined('tsup', `{ entry: { tag: ${PRINT} } }`)],
    ['a build for the browser', defined('vite', `{ build: { rollupOptions: { input: ${NAMED} } } }`)],
    ['a syntax error', defined('rollup', '{{')],
  ])('is a blind spot with %s', async (_, files) => {
    const { blindSpots } = await reviewOf(project('dist/label', files));
    expect(blindSpots).toContainEqual(expect.objectContaining({ kind: 'code not found', path: 'serverless.yml' }));
  });

  it('is the main file of a Worker', async () => {
    const { services } = await reviewOf({
      'package.json': '{}',
      'wrangler.toml': 'name = "edge"\nmain = "pkg/label.js"',
      'src/print/index.js': 'export default { fetch() {} };',
      'src/other/index.js': 'export default { scheduled() {} };',
      ...defined('rollup', `{ input: ${NAMED}, output: { dir: 'pkg' } }`),
    });
    expect(services[0]?.entryPoints.map(({ name }) => name)).toEqual(['fetch']);
  });
});
