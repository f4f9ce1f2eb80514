import path from 'node:path';
import { Linter } from 'eslint';
import { expect, it, onTestFinished, vi } from 'vitest';
import plugin from '../../src/eslint/index.ts';
import { ACTING } from '../support/hostile.ts';
import { scratch } from '../support/scratch.ts';

/** As it is spelt in a string literal. */
const NAME = String.raw`wallets\x1b[31m\n::notice::hello##[error]\u202e`;

const CREDIT = `import express from 'express';
import Stripe from 'stripe';
import { MongoClient } from 'mongodb';
const stripe = new Stripe(process.env.STRIPE_KEY, { timeout: 10000 });
const db = new MongoClient(process.env.MONGO_URL).db();
express().get('/success', async (req, res) => {
  const session = await stripe.checkout.sessions.retrieve(req.query.session_id);
  await db.collection('${NAME}').updateOne({ _id: session.metadata.userId }, { $inc: { credits: 100 } });
  res.end();
});`;

const LIMITED = `import { PrismaClient } from '@prisma/client';
const db = new PrismaClient();
export const load = (url) => db.$transaction(async () => { await fetch(url); }, { timeout: 10000 });`;

const LOCKED = `export async function take(store, id) { await store['${NAME}'].put('lock/' + id, process.pid); }`;

const HOSTILE_FILE = 'wallets##[error]\u202e.js';

it.each<[string, string, string, () => Linter.Config[]]>([
  ['a finding', 'a.js', CREDIT, () => [plugin.configs.check]],
  ['a suggestion', HOSTILE_FILE, LIMITED, () => [{ plugins: { fallacies: plugin }, rules: { 'fallacies/require-timeout': 'error' } }]],
  ['a hotspot', 'a.js', LOCKED, () => [{ plugins: { fallacies: plugin }, rules: { 'fallacies/hotspots': 'warn' } }]],
])('writes out the control characters and CI commands in %s', (_kind, name, code, config) => {
  const root = scratch({ '.git/': '', 'package.json': '{"type":"module"}', [name]: code });
  const messages = new Linter({ cwd: root }).verify(code, config(), path.join(root, name));
  const texts = messages.flatMap(({ message, suggestions = [] }) => [message, ...suggestions.map(({ desc }) => desc)]);
  expect(texts).toContainEqual(expect.stringMatching(/wallets.*#\\u0023\[error\]\\u\{202e\}/));
  expect(texts.filter((text) => ACTING.test(text) || /\n|##\[/.test(text))).toEqual([]);
});

function lintWith(files: Readonly<Record<string, string>>, config: Linter.Config) {
  const root = scratch({ '.git/': '', 'package.json': '{"type":"module"}', 'a.js': LIMITED, ...files });
  return new Linter({ cwd: root }).verify(LIMITED, [config], path.join(root, 'a.js'));
}

it('escapes a CI command in broken settings', () => {
  const files = { 'fallacies.config.json': '{ "##[error]": 1 }' };
  expect(lintWith(files, plugin.configs.recommended)[0].message).toContain(String.raw`#\u0023[error]`);
});

it.each([
  ['fallacies.config.json', String.raw`{ "ignore": ["##[error]\\a"] }`],
  ['design-review.yml', 'version: 1\n"##[error]": 1\n'],
])('escapes a CI command in a warning about %s', (name, text) => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  lintWith(
    { [name]: text },
    { plugins: { fallacies: plugin }, rules: { 'fallacies/require-timeout': 'error', 'fallacies/risks': 'warn' } },
  );
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(String.raw`#\u0023[error]`), 'FallaciesWarning');
});
