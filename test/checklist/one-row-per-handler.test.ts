import { describe, expect, it } from 'vitest';
import type { QuestionPlace } from '../../checklist/index.ts';
import { SIGNED } from '../support/answer-project.ts';
import { reviewOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const HEAD = `import express from 'express';
import Stripe from 'stripe';
import { Pool } from 'pg';
const db = new Pool();
const stripe = new Stripe('key');
const app = express();
`;
const VERIFY = "const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret');";

/** A hotspot inside the route. */
const WRITING = `${HEAD}app.post('/stripe', async (req, res) => {
  ${VERIFY}
  try {
    await fetch('https://depot.example.com/stock');
  } catch {
    await db.query('INSERT INTO orders (total) VALUES ($1)', [event.data.object.amount]);
  }
  res.end();
});
app.listen(3000);\n`;

/** The routes' handlers come from a container, so none is traced to the check. */
const untraced = (...routes: readonly string[]): string => `${HEAD}export class Payments {
  async onEvent(req, res) {
    ${VERIFY}
    res.json(event.id);
  }
}
${routes.map((route, index) => `app.post('${route}', globalThis.container.resolve('c${String(index)}').handle);`).join('\n')}
app.listen(3000);\n`;

const project = (code: string): string =>
  scratch({
    '.git/': '',
    'package.json': JSON.stringify({ dependencies: { express: '5', pg: '8', stripe: '17' } }),
    'design-review.yml': SIGNED,
    'src/main.js': code,
  });

const rowsOf = async (root: string): Promise<readonly QuestionPlace[]> =>
  (await reviewOf(root)).pageQuestions.find(({ id }) => id === 'runs-twice')?.places ?? [];

describe.each([
  ['a hotspot in its code', WRITING],
  ['a signature check that its route is named after', untraced('/stripe-webhooks')],
])('a handler with %s', (_name, code) => {
  it('has one row, which one answer settles', async () => {
    const root = project(code);
    const rows = await rowsOf(root);
    expect(rows).toMatchObject([{ state: 'open', members: { length: 1 } }]);
    await fallacies(root, 'answer', rows[0]?.id ?? '', '--dismiss', 'Events are deduplicated');
    expect(await rowsOf(root)).toMatchObject([{ state: 'settled', members: { length: 1 } }]);
    expect((await fallacies(root, 'review')).stderr).not.toContain('warning');
  });

  it('keeps an answer to the joined row alone, and does not spread it', async () => {
    const root = project(code);
    const [{ id, members: [joined = ''] = [] } = expect.unreachable()] = await rowsOf(root);
    expect((await fallacies(root, 'answer', joined, '--dismiss', 'Events are deduplicated')).code).toBe(0);
    expect(await rowsOf(root)).toMatchObject([
      { id, state: 'open' },
      { id: joined, state: 'settled' },
    ]);
    expect((await reviewOf(root)).hotspotAnswers).toMatchObject([{ fingerprint: joined, status: 'applied' }]);
  });
});

it('settles only the handler by its own line, and not the write whose row it shares', async () => {
  const root = project(WRITING);
  expect((await fallacies(root, 'answer', 'src/main.js:7', '--dismiss', 'Events are deduplicated')).code).toBe(0);
  expect(await rowsOf(root)).toMatchObject([
    { at: { line: 12 }, state: 'open' },
    { at: { line: 7 }, state: 'settled' },
  ]);
});

it.each([[['/github-webhooks']], [['/stripe-webhooks', '/stripe-connect-webhooks']]])('does not join a check to %j', async (routes) => {
  expect(await rowsOf(project(untraced(...routes)))).toHaveLength(routes.length + 1);
});
