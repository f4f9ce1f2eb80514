import type { LocalAnalysis } from '../local-analysis.ts';
import type { Question } from '../question.ts';
import { workspaceFor } from '../workspaces.ts';

/**
 * What a text is judged against. The whole program knows only the saved text, so an edit such as `'use client'` overrules it.
 * `imports`: the edit makes server code of a file that `check` skips.
 */
export function scopeOf(question: Question, local: LocalAnalysis, savedText: string): 'program' | 'imports' | 'nothing' {
  const { path, buffer } = question.file;
  const { revision } = workspaceFor(question);
  const asSaved = revision.paths.has(path) ? 'program' : 'nothing';
  if (buffer.text === savedText) return asSaved;
  const edited = local.side();
  const saved = local.withText(savedText).side();
  if (edited.isServer === saved.isServer && (saved.isCertain || !edited.isCertain)) return asSaved;
  if (!edited.isServer || !revision.sources.includes(path)) return 'nothing';
  return asSaved === 'program' ? 'program' : 'imports';
}
