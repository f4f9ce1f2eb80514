/** Hotspots have a rule of their own, so that they can warn where the rule that they ask about is an error. */
import { chooseRules } from '../engine/index.ts';
import type { RuleModule } from './create-rule.ts';
import { reportsOf } from './file-analysis.ts';
import { BELOW_THRESHOLD } from './gate.ts';
import { setupOf } from './lint-settings.ts';
import { lintedFile } from './linted-file.ts';
import { LocalAnalysis } from './local-analysis.ts';
import { pageUrl } from './page-url.ts';
import { refreshIfDue } from './workspaces.ts';

/** `fallacies/hotspots`, which no config enables. It sees the file and its imports. */
export const hotspotsRule: RuleModule = {
  meta: {
    type: 'suggestion',
    docs: { description: 'Ask about suspicious code that the rules cannot decide.', url: pageUrl('docs/hotspots.md') },
    messages: { hotspot: '{{question}} ({{rule}})' },
    schema: [],
  },
  create: (context) => ({
    Program() {
      const file = lintedFile(context);
      const setup = setupOf({}, context.settings);
      refreshIfDue({ file, setup }, 'hotspots');
      const local = new LocalAnalysis({ file, setup });
      if (local.settings.isIgnored(file.path) || !local.isServerCode()) return;
      for (const {
        rule,
        question,
        suppression,
        location: { start, end },
      } of local.hotspots(chooseRules({}, local.settings))) {
        const reports = [...reportsOf(rule, context), ...reportsOf(BELOW_THRESHOLD, context).filter(({ data }) => data.rule === rule)];
        if (suppression || reports.some(({ location }) => location.start.line === start.line)) continue;
        const loc = { start: { line: start.line, column: start.column - 1 }, end: { line: end.line, column: end.column - 1 } };
        context.report({ messageId: 'hotspot', data: { question, rule }, loc });
      }
    },
  }),
};
