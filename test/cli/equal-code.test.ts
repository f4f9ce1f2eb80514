import { describe, expect, it } from 'vitest';
import { answersText } from '../support/answer-project.ts';
import { write } from '../support/git-repository.ts';
import { reviewOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const LINES: Record<string, number> = { a: 7, b: 11, c: 15 };
const ROUTES = Object.keys(LINES);
const FINDING = { call: "fetch('https://stock.example', options)", cure: 'signal: AbortSignal.timeout(9000)' };
const HOTSPOT = { call: 'stripe.transfers.create({ amount: 5 }, options)', cure: 'idempotencyKey: req.body.id' };

/** Three routes with an equal call, whose fingerprints shift when an earlier one is cured. */
function equalRoutes({ call, cure }: typeof FINDING) {
  const route = (name: string) =>
    `app.post('/${name}', async (req, res) => {\n  const options = ${name}(req);\n  res.json(await ${call});\n});`;
  const server = `import express from 'express';
import Stripe from 'stripe';
import { a, b, c } from './options.js';
const app = express(), stripe = new Stripe(process.env.KEY);
${ROUTES.map(route).join('\n')}
app.listen(3000);
`;
  const root = scratch({ 'package.json': '{ "dependencies": { "express": "5.1.0", "stripe": "18.0.0" } }', 'src/main.js': server });
  const cureElsewhere = (...cured: string[]) =>
    write(
      root,
      'src/options.js',
      ROUTES.map((name) => `export const ${name} = (req) => ({ ${cured.includes(name) ? cure : ''} });`).join('\n'),
    );
  const cureFirstInPlace = () => write(root, 'src/main.js', server.replace(', options)', `, { ${cure} })`));

  async function answer(...flags: string[]) {
    const { code, stdout, stderr } = await fallacies(root, 'answer', ...flags);
    expect(code, stderr).toBe(0);
    return stdout;
  }
  const answerAt = (name: string, ...flags: string[]) => answer(`src/main.js:${LINES[name]}`, ...flags, '--by', 'team');

  /** By its reason, the line to which each answer applies, or else its status. */
  async function states() {
    const { triage = [], hotspotAnswers = [], guidelines } = await reviewOf(root);
    const hotspots = guidelines.flatMap(({ items }) => items.flatMap((item) => item.hotspots ?? []));
    const lineOf = (id: string) => hotspots.find(({ fingerprint }) => fingerprint === id)?.location.start.line;
    return Object.fromEntries<unknown>([
      ...triage.map(({ dismissed, status, target }) => [dismissed, status === 'applied' ? target.at.line : status] as const),
      ...hotspotAnswers.map(({ why, status, fingerprint }) => [why, status === 'applied' ? lineOf(fingerprint) : status] as const),
    ]);
  }

  cureElsewhere();
  return { root, cureElsewhere, cureFirstInPlace, answer, answerAt, states };
}

describe.each([
  ['findings', FINDING],
  ['hotspots', HOTSPOT],
])('equal %s', (_, subject) => {
  async function withTwoDismissed(...flags: string[]) {
    const routes = equalRoutes(subject);
    for (const name of 'ab') await routes.answerAt(name, '--dismiss', name, ...flags);
    return routes;
  }

  // A small letter dismisses that route. A capital cures it, or takes the cure back.
  it.each(['aAb', 'abAc', 'aAbA', 'aAbBc', 'bAc', 'AbcAa', 'abcAB', 'bBcBa'])('keep their own answers through %s', async (steps) => {
    const { cureElsewhere, answerAt, states } = equalRoutes(subject);
    const [cured, dismissed] = [new Set<string>(), new Set<string>()];
    for (const step of steps) {
      const name = step.toLowerCase();
      if (step === name) {
        await answerAt(name, '--dismiss', name);
        dismissed.add(name);
      } else if (!cured.delete(name)) cured.add(name);
      cureElsewhere(...cured);
      expect(await states(), step).toEqual(
        Object.fromEntries([...dismissed].map((one) => [one, cured.has(one) ? 'orphaned' : LINES[one]])),
      );
    }
  });

  it('keep them when the first is cured in place', async () => {
    const { cureFirstInPlace, answerAt, states } = await withTwoDismissed();
    cureFirstInPlace();
    expect(await states()).toEqual({ a: 'orphaned', b: 11 });
    await answerAt('c', '--dismiss', 'c');
    expect(await states()).toEqual({ a: 'orphaned', b: 11, c: 15 });
  });

  it('say which answer a new one replaces', async () => {
    const { answerAt } = await withTwoDismissed();
    expect(await answerAt('b', '--dismiss', 'Checked again')).toMatch(/It replaces (fine|why) "b", by team, on \d{4}/);
    expect(await answerAt('b', '--dismiss', 'Checked again')).not.toContain('replaces');
    expect(await answerAt('c', '--dismiss', 'c')).not.toContain('replaces');
  });

  it('are removed by their line, and not by an id that has passed on', async () => {
    const { root, cureElsewhere, answer, states } = await withTwoDismissed();
    cureElsewhere('a');
    const before = answersText(root);
    const { code, stderr } = await fallacies(root, 'answer', /[\da-f]{32}/.exec(before)[0], '--remove');
    expect([code, answersText(root)]).toEqual([2, before]);
    expect(stderr).toContain('FILE:LINE');
    await answer('src/main.js:7', '--remove');
    expect(await states()).toEqual({ b: 11 });
  });

  it('have only the draft confirmed whose subject remains', async () => {
    const { cureElsewhere, answer, states } = await withTwoDismissed('--proposed');
    cureElsewhere('a');
    await answer('--confirm-drafts', /--confirm-drafts (\w+)/.exec(await answer('--drafts'))[1], '--by', 'chair');
    expect(await states()).toEqual({ a: 'orphaned', b: 11 });
  });
});

it('keeps each action with the place that was answered no', async () => {
  const { root, cureElsewhere, answer, answerAt } = equalRoutes(HOTSPOT);
  for (const name of 'ab') {
    const id = /[\da-f]{8}/.exec(await answerAt(name, '--answer', 'no', '--why', name))[0];
    await answer('--action', `Fix ${name}`, '--risks', id, '--by', 'team');
  }
  async function subjects() {
    const { plannedActions, reviewerRisks } = await reviewOf(root);
    return plannedActions.map(({ action, risks }) => `${action}: ${reviewerRisks.find(({ id }) => id === risks[0])?.what}`).sort();
  }
  cureElsewhere('a');
  expect(await subjects()).toEqual(['Fix a: a', 'Fix b: b']);
  await answerAt('c', '--answer', 'no', '--why', 'c');
  expect(await subjects()).toEqual(['Fix a: a', 'Fix b: b']);
});
