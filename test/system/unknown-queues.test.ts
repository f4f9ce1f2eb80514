import { expect, it } from 'vitest';
import { analyse, buildReview } from '../../src/api/index.ts';
import { scratch } from '../support/scratch.ts';

it.each([
  ["import { rabbit } from '@acme/platform'; export const pay = async () => await rabbit.publish('paid', {});", ['@acme/platform']],
  ["import { connect } from '@acme/jobs'; export const jobs = connect();", ['@acme/jobs']],
  ["import { chat } from '@acme/platform'; export const greet = async () => await chat.sendMessage('bo', {});", []],
])('asks about an unknown package only if more than a verb suggests a queue: %s', async (code, asked) => {
  const root = scratch({ 'package.json': '{ "dependencies": { "@acme/platform": "1", "@acme/jobs": "1" } }', 'main.ts': code });
  const { unseenWork = [], blindSpots } = buildReview(await analyse({ root }));
  expect(unseenWork.map(({ what }) => what)).toEqual(asked.map((library): unknown => expect.stringContaining(library)));
  expect(JSON.stringify(blindSpots)).toContain('@acme/');
});
