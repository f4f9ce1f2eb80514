import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { scratch } from '../support/scratch.ts';

const CALL = 'return fetch(process.env.URL);';
const exported = (name: string): string => `export function ${name}() {\n${CALL}\n}`;

/** A comment may stand at each line break, and at each `§`. */
const PROJECT = {
  'src/main.js': `import express from 'express';
import {\nrefresh,\n} from './menu.js';
import { couriers } from './couriers.js';
import { Till } from './till.js';
const stock = require(§'./stock.js')§;
express().get('/', async (request) => {
refresh(§);
register(§couriers§);
stock.count();
new Till().ring();
await import(§'./jobs/' §+ request.query.job);
}).listen(80);`,
  'src/menu.js': `${exported('refresh')}\nconst reprint = §() => {\n${CALL}\n};`,
  'src/couriers.js': `export const couriers = {\norder() {\n${CALL}\n},\n};`,
  'src/till.js': `export class Till {\nasync §ring() {\n${CALL}\n}\n}`,
  'src/stock.js': `const stock = {};\nstock.count = () => 1;\nstock.recount = §() => {\n${CALL}\n};\nmodule.exports = §stock;`,
  'src/jobs/nightly.js': exported('settle'),
  'src/drafts/wine.js': exported('decant'),
  'src/drafts/routes.js': `import express from 'express';\nconst router = §express.Router();\nrouter.get('/', () => {\n${CALL}\n});\nexport default router;`,
};
const REST = {
  'package.json': JSON.stringify({ private: true, scripts: { start: 'node src/main.js' }, dependencies: { express: '5' } }),
  ...Object.fromEntries(Array.from({ length: 100 }, (_, n) => [`padding/n${n}.js`, ''])),
};
const REMARKS = [
  'Hand over to the refresh function',
  'This was private to the class',
  "Don't reorder (see above); it's slow",
  'Replaces decant, reprint and stock.recount',
  'Runs after app.listen() and dotenv',
  'We treat stock as a cache, and no longer import(`./drafts/${name}`)',
];

async function verdicts(fill: (gap: string) => string): Promise<readonly string[]> {
  const files = Object.entries(PROJECT).map(([path, text]): [string, string] => [path, `\n${text}\n`.replace(/[\n§]/g, fill)]);
  const root = scratch({ ...REST, ...Object.fromEntries(files) });
  const { judgements } = await analyse({ root, contexts: ['server'], rules: ['require-timeout'] });
  return judgements.map(({ location, verdict, unused }) => `${location.path} ${unused ? 'unused' : verdict}`);
}

it('gives the same verdicts after ordinary comments are added', async () => {
  const plain = await verdicts((gap) => gap.replace('§', ''));
  expect(plain.filter((one) => !one.endsWith('breaks'))).toHaveLength(4);
  expect(plain).toHaveLength(8);
  const comments = fc.iterator(
    fc.noBias(fc.tuple(fc.constantFrom(...REMARKS), fc.constantFrom('\n', '\n// %\n', ' // %\n', '\n/**\n * %\n */\n'))),
    { minLength: Infinity },
  );
  await fc.assert(
    fc.property(comments, async (stream) => {
      const commented = await verdicts((gap) => {
        const [remark, form] = stream.next().value as [string, string];
        return (gap === '§' ? ' /* % */ ' : form).replace('%', () => remark);
      });
      expect(commented).toEqual(plain);
    }),
    { seed: 1, numRuns: 12, endOnFailure: true },
  );
});
