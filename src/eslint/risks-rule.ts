/** Shows the risks of `design-review.yml` at their cited code. */
import type { ListedRisk } from '../../checklist/index.ts';
import { RISKS_RULE, riskSentences, riskText } from '../report/index.ts';
import { messageFor, pointerTo } from './brief.ts';
import type { RuleModule } from './create-rule.ts';
import { setupOf } from './lint-settings.ts';
import { lintedFile } from './linted-file.ts';
import { visibleData } from './message-data.ts';
import { pageUrl } from './page-url.ts';
import { risksInFile } from './project/risks.ts';
import { onProgram, UNUSABLE_INPUT } from './unusable-input.ts';

const FILE_START = { line: 1, column: 0 } as const;

/** `fallacies/risks`. No config enables it. */
export const risksRule: RuleModule = {
  meta: {
    type: 'suggestion',
    docs: { description: 'Show the risks that reviewers recorded in design-review.yml.', url: pageUrl('docs/review.md') },
    messages: { risk: '{{message}} ({{label}})', ...UNUSABLE_INPUT },
    schema: [],
  },
  create(context) {
    return onProgram(RISKS_RULE, context, () => {
      // The lines of a processor's block are not those of its file.
      if (context.filename !== context.physicalFilename) return;
      const { text, lines } = context.sourceCode;
      const file = lintedFile(context);
      for (const risk of risksInFile({ file, setup: setupOf({}, context.settings, file) }, text)) {
        const [title = ''] = riskSentences(risk);
        const label = labelOf(risk);
        const endings = [riskText(risk).slice(title.length + 1), pointerTo('check --show risks')];
        const data = visibleData({ message: messageFor({ head: title, endings }, `{{message}} (${label})`), label });
        // Its places in this file are lost, so the report is about the file and underlines no code.
        if (risk.places.length === 0) context.report({ messageId: 'risk', data, loc: { start: FILE_START, end: FILE_START } });
        // Only the first line of a range is marked, so that a long one does not hide other reports.
        for (const line of new Set(risk.places.map((place) => place.line))) {
          const code = lines[line - 1] ?? '';
          const loc = { start: { line, column: Math.max(0, code.search(/\S/)) }, end: { line, column: code.trimEnd().length } };
          context.report({ messageId: 'risk', data, loc });
        }
      }
    });
  },
};

/** The severity of an answered hotspot comes from the analysis, which this rule does not run. */
function labelOf({ origin, severity, id }: ListedRisk): string {
  return origin === 'hotspot' ? `risk ${id}` : `${severity} risk ${id}`;
}
