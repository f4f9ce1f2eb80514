import type { Judgement } from '../../rules/shared/core/finding.ts';
import { rules } from '../../rules/registry.ts';
import { suggestionFor } from '../../src/edit/index.ts';
import type { FileSites, Suggestion } from '../../src/link/index.ts';
import { sitesOf } from '../../src/recognisers/index.ts';
import { programOf } from './program.ts';

export type Dependencies = Readonly<Record<string, string>>;

/** Applies a suggestion as a reader of the JSON report would. */
export function applySuggestion(text: string, { replacements }: Suggestion): string {
  return replacements.reduceRight((result, { start, end, text: added }) => result.slice(0, start) + added + result.slice(end), text);
}

/** The text after a fix with default settings; undefined when there is no fix. */
export function fixedText(text: string, fixable: Pick<Judgement, 'changes'> | undefined): string | undefined {
  const suggestion = fixable && suggestionFor(fixable, text, { suggestedTimeout: 5000 });
  return suggestion && applySuggestion(text, suggestion);
}

/** The sites of a program of one file. */
export function sitesIn(text: string, dependencies: Dependencies): FileSites {
  return sitesOf(programOf({ 'package.json': JSON.stringify({ dependencies }), 'index.ts': text }), 'index.ts');
}

/** What a rule says of a program of one file. */
export function judgeText(rule: string, text: string, dependencies: Dependencies): readonly Judgement[] {
  return rules.filter(({ id }) => id === rule).flatMap(({ judgeSites }) => judgeSites(sitesIn(text, dependencies), {}));
}
