/** The small service in which the CLI meets a form. */
import { addressOf, exportsOf, type Form } from './form.ts';
import { dependencyOf } from './packages.ts';

export const MODULE = 'peer.js';

/** The text of `MODULE`. Its first line is the address, which each trial replaces. */
export function moduleOf({ server, source }: Form): string {
  return addressOf(server, 'peer.invalid', 65_001) + source.replaceAll(/\/\*[A-Z]+\*\//g, '');
}

/** Each export is a route of Express 5, or the handler of a function with a time limit. */
export function filesOf(form: Form, name: string): Readonly<Record<string, string>> {
  const dependencies = { express: '5.1.0', ...Object.fromEntries(form.packages.map(dependencyOf)) };
  const files = { 'package.json': JSON.stringify({ name, private: true, type: 'module', dependencies }), [MODULE]: moduleOf(form) };
  const calls = exportsOf(form);
  if (form.limitSeconds !== undefined) {
    const functions = Object.fromEntries(calls.map((call) => [call, { handler: `peer.${call}`, timeout: form.limitSeconds }]));
    return { ...files, 'serverless.yml': JSON.stringify({ provider: 'aws', functions }) };
  }
  const server = [
    "import express from 'express';",
    `import { ${calls.join(', ')} } from './${MODULE}';`,
    'const app = express();',
    ...calls.map((call) => `app.post('/${call}/:id', async (req, res) => { res.json(await ${call}(req.params.id)); });`),
    'app.listen(80);\n',
  ];
  return { ...files, 'server.js': server.join('\n') };
}
