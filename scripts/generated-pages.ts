import { guidelines } from '../checklist/index.ts';
import { cures } from '../rules/shared/advice/cures.ts';
import { rules } from '../rules/registry.ts';
import { catalog } from '../src/catalog/index.ts';
import { loadEngine } from '../src/cli/load-engine.ts';
import { processIo } from '../src/cli/process-io.ts';
import { createProgram } from '../src/cli/program.ts';
import { catalogPage } from './catalog-page/page.ts';
import { checklistPage } from './checklist-page.ts';
import { commandsPage } from './commands-page.ts';
import { curesPage } from './cures-page.ts';
import { recognisersPage } from './recognisers-page.ts';
import { ruleIndex } from './rule-index.ts';

/** The text of each generated page, by its path. */
export const pages: Readonly<Record<string, string>> = {
  'bench/cures/advice.md': curesPage(cures),
  'docs/reference/catalog.md': catalogPage(catalog),
  'docs/reference/checklist.md': checklistPage(guidelines),
  'docs/reference/commands.md': commandsPage(createProgram({ io: processIo(), engine: loadEngine, exitCode: 0, pending: [] })),
  'docs/reference/rules.md': ruleIndex(rules),
  'src/recognisers/README.md': recognisersPage(rules),
};
