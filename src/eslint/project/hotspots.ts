/** The hotspots that `check` lists for a file, followed through unsaved edits. */
import type { ReviewedHotspot } from '../../../checklist/index.ts';
import type { Hotspot } from '../../../rules/shared/core/finding.ts';
import { suppressionsIn } from '../../engine/index.ts';
import { isWholeSource } from '../linted-file.ts';
import { LocalAnalysis } from '../local-analysis.ts';
import type { Question } from '../question.ts';
import { workspaceFor } from '../workspaces.ts';
import { unsettled } from './answers.ts';
import { scopeOf } from './edited-scope.ts';
import { createRelocator, without } from './relocate.ts';
import { verdictsFor } from './verdicts.ts';

/** The hotspots of these rules that no suppression or answer settles. */
export function hotspotsInProject(question: Question, rules: readonly string[]): readonly ReviewedHotspot[] {
  const { file, setup } = question;
  const local = new LocalAnalysis(question);
  const workspace = workspaceFor(question);
  const { host } = workspace.local.repository;
  const isWanted = ({ rule }: Hotspot): boolean => rules.includes(rule);
  const text = isWholeSource(file) && host.realPath(file.path) === file.path ? host.readSource(file.path).text : undefined;
  if (text === undefined) {
    return local.isServerCode() && !host.isIgnored(file.path) ? unsettled(question, local.hotspots().filter(isWanted), []) : [];
  }
  const scope = scopeOf(question, local, text);
  if (scope !== 'program') return scope === 'imports' ? unsettled(question, local.hotspots().filter(isWanted), []) : [];
  const saved = verdictsFor(workspace.revision, setup).hotspotsIn(file.path, rules);
  return unsettled(question, text === file.buffer.text ? saved : applyToEdited(saved, text, local, isWanted), saved);
}

/** The local hotspots of the edited text, corrected by what the whole program added or ruled out in the saved text. */
function applyToEdited(
  saved: readonly Hotspot[],
  savedText: string,
  local: LocalAnalysis,
  isWanted: (hotspot: Hotspot) => boolean,
): readonly Hotspot[] {
  const current = local.hotspots().filter(isWanted);
  const source = local.source();
  if (source === undefined || saved.length + current.length === 0) return current;
  const relocate = createRelocator(savedText, source);
  const relocated = (hotspots: readonly Hotspot[]): readonly Hotspot[] =>
    hotspots.flatMap(({ rule, source: kind, question, items, fingerprint, location: before }) => {
      const location = relocate(before);
      if (location === undefined) return [];
      const moved = { rule, source: kind, question, items, fingerprint, location };
      const suppression = suppressionsIn(location.path, source, { ofLinters: true }).of(moved);
      return [{ ...moved, ...(suppression && { suppression }) }];
    });
  const savedLocally = local.withText(savedText).hotspots();
  const ruledOut = relocated(without(savedLocally, saved));
  return [...without(current, ruledOut), ...without(relocated(without(saved, savedLocally)), current)];
}
