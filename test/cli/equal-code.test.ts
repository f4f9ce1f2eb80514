import { describe, expect, it } from 'vitest';
import { write } from '../support/git-repository.ts';
import { reviewOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const LINES = { a: 7, b: 11, c: 15 };
const ROUTES = Object.keys(LINES);
const server = (call: string) => `import express from 'express';
import Stripe from 'stripe';
import { a, b, c } from './options.js';
const app = express(), stripe = new Stripe(process.env.KEY);
${ROUTES.map((name) => `app.post('/${name}', async (req, res) => {\n  const options = ${name}(req);\n  res.json(await ${call});\n});`).join('\n')}
app.listen(3000);
`;

describe.each([
  ['finding', "fetch('https://stock.example', options)", 'signal: AbortSignal.timeout(9000)'],
  ['hotspot', 'stripe.transfers.create({ amount: 5 }, options)', 'idempotencyKey: req.body.id'],
])('three routes have an equal %s, so its fingerprints shift', (kind, call, cure) => {
  // A small letter dismisses that route. A capital cures it in another file, or takes the cure back.
  it.each(['aAb', 'abAc', 'aAbA', 'aAbBc', 'bAc', 'AbcAa', 'abcAB', 'bBcBa'])(
    'each answer stays with its route through %s',
    async (steps) => {
      const root = scratch({
        'package.json': '{ "dependencies": { "express": "5.1.0", "stripe": "18.0.0" } }',
        'src/main.js': server(call),
      });
      const [cured, dismissed] = [new Set<string>(), new Set<string>()];
      for (const step of steps) {
        const route = step.toLowerCase();
        if (step !== route && !cured.delete(route)) cured.add(route);
        write(
          root,
          'src/options.js',
          ROUTES.map((name) => `export const ${name} = (req) => ({ ${cured.has(name) ? cure : ''} });`).join('\n'),
        );
        if (step === route) {
          const { code, stderr } = await fallacies(root, 'answer', `src/main.js:${LINES[route]}`, '--dismiss', route, '--by', 'team');
          expect(code, stderr).toBe(0);
          dismissed.add(route);
        }
        const { triage = [], hotspotAnswers = [] } = await reviewOf(root);
        const states = [
          ...triage.map((entry) => [entry.dismissed, (entry.target?.at ?? entry.citations[0]).line, entry.status]),
          ...hotspotAnswers.map((entry) => [entry.why, entry.citations[0].line, entry.status]),
        ];
        const expected = [...dismissed].map((name) => [name, LINES[name as keyof typeof LINES], cured.has(name) ? 'orphaned' : 'applied']);
        expect(new Set(states), `${kind} after ${step}`).toEqual(new Set(expected));
      }
    },
  );
});
