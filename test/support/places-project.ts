import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { QuestionPlace, Review } from '../../checklist/index.ts';
import { RELEASE, SIGNED } from './answer-project.ts';
import { fetching } from './git-repository.ts';
import { fallacies } from './real-cli.ts';
import { scratch } from './scratch.ts';

const route = (name: string): string => `app.post('/${name}', async (req, res) => {
  await db.query('INSERT INTO ${name}s (name) VALUES ($1)', [req.body.name]);
  await db.query('DELETE FROM ${name}_invitations WHERE code = $1', [req.body.code]);
  res.end();
});\n`;

/** Places that are no hotspots, at lines 6 and 11. */
export const JOIN = `import express from 'express';
import { Pool } from 'pg';
const db = new Pool({ connectionTimeoutMillis: 2000, query_timeout: 5000 }); db.on('error', console.error);
const app = express();
${route('member')}${route('guest')}app.listen(3000);\n`;

/** One place: a row of the inventory, and the hotspot that joins it. */
export const LEAVE = `import express from 'express';
import mongoose from 'mongoose';
const Team = mongoose.model('Team', new mongoose.Schema({}));
express().post('/leave', async ({ body }) => {
  const team = await Team.findById(body.id);
  if (team.players.length < 2) return;
  team.players = team.players.filter((name) => name !== body.name);
  await team.save();
}).listen(3000);\n`;

/** Also has a hotspot and a finding. */
export function placesProject(files: Readonly<Record<string, string>> = {}): string {
  return scratch({
    '.git/': '',
    'package.json': JSON.stringify({ dependencies: { express: '5', pg: '8' } }),
    'design-review.yml': SIGNED,
    'src/join.js': JOIN,
    'src/lock.js': RELEASE,
    'src/orders.js': fetching('orders'),
    ...files,
  });
}

export const reviewOf = async (root: string): Promise<Review> => JSON.parse((await fallacies(root, 'review', '--json')).stdout) as Review;
export const placesOf = ({ pageQuestions }: Review): readonly QuestionPlace[] => pageQuestions.flatMap(({ places }) => places);
export const statesOf = async (root: string): Promise<readonly string[]> => placesOf(await reviewOf(root)).map(({ state }) => state);

export function editJoin(root: string, from: string | RegExp, to: string): void {
  const file = path.join(root, 'src/join.js');
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
}
