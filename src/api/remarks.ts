/** What the library says about its caller's input. A review carries it over when it analyses again. */
import path from 'node:path';
import { provenanceOf } from '../engine/provenance.ts';
import type { Analysis, InputWarning } from '../engine/result.ts';
import { rememberTexts } from './node-at.ts';
import type { ResolvedOptions } from './options.ts';

const aboutOptions = new WeakSet<InputWarning>();

/** Adds the warnings about options and the note on a project to a fresh analysis, and prepares `nodeAt` for it. */
export function withRemarks(analysis: Analysis, { project, problems }: ResolvedOptions): Analysis {
  if (project) rememberTexts(project, analysis);
  if (project === undefined && problems.length === 0) return analysis;
  return {
    ...analysis,
    warnings: [...problems.map(optionWarning), ...analysis.warnings],
    notes: [...analysis.notes, ...projectNotes(analysis)],
  };
}

export function optionWarning(message: string): InputWarning {
  const warning = { path: '.', message };
  aboutOptions.add(warning);
  return warning;
}

export function isOptionWarning(warning: InputWarning): boolean {
  return aboutOptions.has(warning);
}

/** Says that the repository has source files which the project lacks. */
export function projectNotes(analysis: Analysis): readonly string[] {
  const { disk, options, sources = [] } = provenanceOf(analysis) ?? {};
  const texts = disk?.project?.texts;
  if (texts === undefined) return [];
  const [first, ...others] = sources.filter((file) => !texts.has(path.resolve(analysis.root, file)) && !options?.buffers?.has(file));
  if (first === undefined) return [];
  return [`not in the ts-morph project, and so not judged: ${first}${others.length > 0 ? ` and ${others.length} more` : ''}`];
}
