/** Narrows a search of the whole program to the files whose text can match, so that the others need not be parsed. */
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import type { Program } from './program.ts';

const NO_FILES: readonly string[] = [];

/**
 * The files of a closed world with this text, in order. Others may be included, so the search must still test the facts.
 * The list can key an index: once every file is parsed, all texts give the same one.
 */
export function filesMentioning(program: Program, wanted: string | RegExp): readonly string[] {
  // The facts give `import load from './load'` this name, which its text lacks.
  const found = wanted === 'default' ? undefined : program.filesMentioning?.(wanted);
  return found ?? program.files ?? NO_FILES;
}

/** Like `filesMentioning`, but a longer name that contains this one does not count. `suffix` continues the regular expression. */
export function filesNaming(program: Program, name: string, suffix = ''): readonly string[] {
  if (name === 'default') return filesMentioning(program, name);
  const word = /^\w+$/.test(name) ? String.raw`\b${name}\b` : name.replace(/\W/g, '[^]');
  return filesMentioning(program, patternOf(program, word + suffix));
}

const patternOf = defineQuery((_program: Program, source: string): RegExp => new RegExp(source));

/** The readable ones of these files. */
export function unitsOf(program: Program, files: readonly string[]): readonly FileUnit[] {
  return files.flatMap((path) => program.unit(path) ?? []);
}

/** The key of an index over these files. An open world makes a new list for each question. */
export function keyOfFiles(program: Program, files: readonly string[]): string | object {
  return program.files === undefined ? files.join() : files;
}
