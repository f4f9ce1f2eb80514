import { rules } from '../../rules/registry.ts';
import type { Judgement } from '../../rules/finding.ts';
import { writeEdits, type WrittenEdits } from '../edit/index.ts';
import { brokenOnServer, judge, shownIn, suppressionsIn, type ChosenRule, type View } from '../engine/index.ts';
import type { Settings } from '../settings/index.ts';
import { settingsFor } from './lint-settings.ts';
import type { LintedFile } from './linted-file.ts';
import { workspaceAt } from './workspaces.ts';

/** What the linter's configuration says for a file. */
export interface Setup {
  /** The rules that are on, with their options. */
  readonly given: Readonly<Record<string, object>>;
  /** `settings.fallacies`, not yet validated. */
  readonly over: unknown;
}

/** What is to be reported in this file? Plain data, as is the answer: either may go to another thread. */
export interface Question {
  readonly file: LintedFile;
  readonly setup: Setup;
}

export interface Report extends Pick<Judgement, 'rule' | 'location'> {
  readonly messageId: string;
  readonly data: NonNullable<Judgement['data']>;
  readonly suggestion: WrittenEdits | undefined;
}

/** Server code is judged, and nothing else. Throws what is wrong with the settings. */
export function answer({ file: { root, path, buffer }, setup: { given, over } }: Question): readonly Report[] {
  const workspace = workspaceAt(root);
  const { repository } = workspace;
  const settings = settingsFor(repository, path, over);
  if (settings.isIgnored(path)) return [];
  if ((settings.contextOf(path) ?? repository.classify(path, buffer.text).context) !== 'server') return [];
  const world = workspace.worldWith(path, buffer, settings);
  const shown = shownWith(world, path, chosenBy(given, settings));
  const file = shown.length === 0 ? undefined : world.sources.file(path);
  const suppressions = file && suppressionsIn(path, file, { ofLinters: false });
  return shown
    .filter((judgement) => suppressions?.of(judgement) === undefined)
    .map(({ rule, location, messageId = '', data = {}, edits = [] }) => ({ rule, location, messageId, data, suggestion: writeEdits(edits, buffer.text, settings) }));
}

/** Options that ESLint's configuration gives count more than those of the settings. */
function chosenBy(given: Setup['given'], settings: Settings): readonly ChosenRule[] {
  return rules.filter(({ id }) => id in given).map((rule) => ({ rule, options: { ...settings.rules.get(rule.id)?.options, ...given[rule.id] } }));
}

/** Sites that were left behind lie where anybody may write: those that no rule can judge do not count. */
function shownWith(view: View, path: string, chosen: readonly ChosenRule[]): readonly Judgement[] {
  try {
    return shownIn(path, (other) => {
      const sites = view.sites(other);
      return brokenOnServer(judge(sites, chosen), sites);
    });
  } catch (error) {
    if (view.open === undefined) throw error;
    return shownWith(view.open, path, chosen);
  }
}
