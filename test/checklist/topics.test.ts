import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { guidelines } from '../../checklist/guidelines/index.ts';

const root = path.resolve(import.meta.dirname, '../..');

function topicsIn(page: string) {
  const sections = readFileSync(path.join(root, page), 'utf8').split('\n## ');
  const lines = sections.find((text) => text.startsWith('Topics\n'))?.split('\n') ?? [];
  return lines
    .filter((line) => line.startsWith('| '))
    .slice(1)
    .map((line) => line.slice(2).split(' | '));
}

const rows = topicsIn('checklist/guidelines/README.md');
const allItems = guidelines.flatMap(({ items }) => items);
const allScenarios = ['hazards', 'coordination'].flatMap((lab) => readdirSync(path.join(root, 'lab', lab, 'results')));

/** The entries of a cell, without their markup. */
function idsIn(cell = ''): readonly string[] {
  return cell.split(', ').flatMap((entry) => /[\w.-]+/.exec(entry)?.[0] ?? []);
}

it.each(rows)('the topic "%s" names existing items', (_, ids) => {
  const items = allItems.filter(({ id }) => idsIn(ids).includes(id));
  expect(items.map(({ id }) => id)).toEqual(idsIn(ids));
});

it.each(topicsIn('lab/README.md'))(
  'the topic "%s" of the lab is a topic of the checklist, and its scenarios have run',
  (topic, scenarios) => {
    expect(rows.map(([name]) => name)).toContain(topic);
    for (const scenario of idsIn(scenarios)) expect(allScenarios).toContain(`${scenario}.json`);
  },
);

it('every rule of the checklist has a topic', () => {
  const covered = rows.flatMap(([, ids]) => idsIn(ids));
  const listed = allItems.filter(({ id }) => covered.includes(id)).flatMap(({ rules = [] }) => rules.map(({ rule }) => rule));
  expect(allItems.flatMap(({ rules = [] }) => rules).filter(({ rule }) => !listed.includes(rule))).toEqual([]);
});
