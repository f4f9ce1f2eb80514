/** Users read one word for code that a person must judge: hotspot. A question is the checklist's, and a place is a location. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '..');

const RETIRED = [
  /\bplaces? to (?:check|review)\b/i,
  /\b(?:open|unanswered|next|grouped|kind of|answering a) places?\b/i,
  /\b(?:new|reopened) place\b/i,
  /\b(?:is a|are|only a|gets a) \[?questions?\b(?! for the meeting)/i,
  /\bquestions? for a reviewer|\bquestion, called\b/i,
  /['(]to check[':)]/i,
];
const COMMENT = /^\s*(?:\/\/|\/?\*)/;

function filesIn(folder: string, kind: RegExp): readonly string[] {
  const names = readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => kind.test(name)).map((name) => path.join(folder, name));
}

function retiredIn(file: string): readonly string[] {
  const lines = readFileSync(path.join(root, file), 'utf8').split('\n');
  const shown = file.endsWith('.ts') ? lines.filter((line) => !COMMENT.test(line)) : lines;
  return shown.filter((line) => RETIRED.some((words) => words.test(line))).map((line) => `${file}: ${line.trim()}`);
}

it('no page, schema or message has a retired name for a hotspot', () => {
  const pages = ['docs', 'rules', 'schema'].flatMap((folder) => filesIn(folder, /\.(?:md|json)$/));
  const sources = ['src', 'rules', 'checklist'].flatMap((folder) => filesIn(folder, /\.ts$/));
  expect(['README.md', 'action.yml', ...pages, ...sources].flatMap(retiredIn)).toEqual([]);
});
