// Writes the generated pages under docs/. `--check` writes nothing and fails when one is out of date.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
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
import { ruleIndex } from './rule-index.ts';

const pages = {
  'docs/reference/catalog.md': catalogPage(catalog),
  'docs/reference/checklist.md': checklistPage(guidelines),
  'docs/reference/commands.md': commandsPage(createProgram({ io: processIo(), engine: loadEngine, exitCode: 0, pending: [] })),
  'docs/reference/cures.md': curesPage(cures),
  'docs/reference/rules.md': ruleIndex(rules),
};

for (const [name, text] of Object.entries(pages)) {
  const file = new URL(`../${name}`, import.meta.url);
  if (existsSync(file) && readFileSync(file, 'utf8') === text) continue;
  if (process.argv.includes('--check')) {
    console.error(`${name} is out of date: run \`npm run generate\` and commit it`);
    process.exitCode = 1;
  } else {
    writeFileSync(file, text);
    console.log(`wrote ${name}`);
  }
}
