/** Prints a fixture through every host, and finds the fixes that lack a note. */
import path from 'node:path';
import parser from '@typescript-eslint/parser';
import { Linter } from 'eslint';
import plugin from '../../src/eslint/index.ts';
import { hasCautions } from './cautions.ts';
import { checkJson, fallacies } from './real-cli.ts';
import { scratch } from './scratch.ts';

const COMMANDS = [
  ...['terminal', 'sarif', 'github', 'gitlab', 'compact', 'md'].map((format) => `check --preset all --format ${format}`),
  ...['md', 'html', 'summary', 'checklist'].map((format) => `review --format ${format}`),
  'answer --list',
];

/** Formats wrap, escape and mark up a text, but keep its letters and digits. */
const letters = (text: string) => text.replace(/<\/?code>|&#?\w+;/g, '').replace(/[^a-z\d]/gi, '');

/** An entry for several calls says "Adjust it" in place of these. */
const DIRECTION = /Raise the timeout if a healthy call can take longer\.|Lower it if your calls are much faster\./;

/** For each output that prints a fix with notes, whether all its notes are there. */
export async function adviceIn(files: ReadonlyMap<string, string>) {
  const root = scratch({ '.git/': '', ...Object.fromEntries(files) });
  const flags = ['--context', 'server,browser,test,tooling,generated', '--cache-location', scratch()];
  const { findings } = await checkJson(root, '--preset', 'all', ...flags);
  const outputs = new Map<string, string>();
  for (const command of COMMANDS) outputs.set(command, (await fallacies(root, ...command.split(' '), ...flags)).stdout);
  const rules = Object.fromEntries(findings.map(({ rule }) => [`fallacies/${rule}`, 'error']));
  const config = { files: ['**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx}'], languageOptions: { parser }, plugins: { fallacies: plugin }, rules };
  const linted = [...new Set(findings.map(({ location }) => location.path))].flatMap((name) =>
    new Linter({ cwd: root }).verify(files.get(name), config, path.join(root, name)),
  );
  outputs.set('eslint', linted.map(({ message }) => message).join('\n'));

  const advised = findings.flatMap((finding) => [finding, ...finding.related]).filter(({ fix }) => fix);
  // ESLint reads one file, so it cannot know the notes that come from a client's calls in others.
  const usedElsewhere = findings.filter(({ location, related }) => related.some((other) => other.location.path !== location.path));
  const inOneFile = advised.map((one) => (usedElsewhere.some((finding) => finding === one) ? { ...one, notes: [] } : one));
  return [...outputs].flatMap(([output, text]) => {
    const known = output === 'eslint' ? inOneFile : advised;
    // A rule's page has the general fix, among its own cautions.
    const printed = letters(text.replace(/<details[^>]* id="rule-[^]*/, ''));
    // The terminal lists the places of a caution in its own way.
    const partsOf = (words: string) => (output.endsWith('terminal') ? words.replace(/^At \S+:\d+, ./, '').split(/\S+:\d+/) : [words]);
    const saysAdjust = output.endsWith('terminal') && printed.includes(letters('Adjust it to your slowest healthy call'));
    const has = (words: string) =>
      (saysAdjust ? words.split(DIRECTION) : [words]).flatMap(partsOf).every((part) => printed.includes(letters(part)));
    // An output may print one of several places that share a fix. One place's fix may be another's note.
    const isWhole = (action: string) =>
      known.some(
        ({ fix, notes = [] }) => [fix, ...notes].some((text) => letters(text).includes(letters(action))) && [fix, ...notes].every(has),
      );
    // The sentences after the first are conditions.
    const actions = advised.filter(hasCautions).map(({ fix }) => fix.split('. ')[0]);
    return actions.filter(has).map((action) => ({ output, action, isWhole: isWhole(action) }));
  });
}
