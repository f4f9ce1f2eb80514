import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import jsTokens from 'js-tokens';
import { Project } from 'ts-morph';
import { expect, it } from 'vitest';

const FOLDER = path.resolve(import.meta.dirname, '../../dist/types');
const files = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.d.ts'));
const read = (file: string): string => readFileSync(path.join(FOLDER, file), 'utf8');

it('the shipped declarations stay small', () => {
  const advice = 'Does a public type name an internal one?';
  expect(files).toContain(path.join('src', 'index.d.ts'));
  expect(files.length, advice).toBeLessThanOrEqual(60);
  expect(files.flatMap((file) => read(file).split('\n')).length, advice).toBeLessThanOrEqual(3000);
});

// The build does not check types, so this is how an import that was wrongly pruned would show.
it('no shipped type is `any`', () => {
  expect(files.filter((file) => [...jsTokens(read(file))].some(({ value }) => value === 'any'))).toEqual([]);
});

it('the shipped declarations have no error', () => {
  const project = new Project({ tsConfigFilePath: path.resolve(FOLDER, '../../tsconfig.json'), skipAddingFilesFromTsConfig: true });
  project.compilerOptions.set({ skipLibCheck: false });
  const sources = files.map((file) => project.addSourceFileAtPath(path.join(FOLDER, file)));
  const errors = sources.flatMap((source) => project.getProgram().getSemanticDiagnostics(source));
  expect(project.formatDiagnosticsWithColorAndContext(errors)).toBe('');
});
