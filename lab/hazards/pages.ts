/** Puts the examples and their timelines on the rule pages. */
import { readFileSync, writeFileSync } from 'node:fs';
import { readExample, VARIANTS, type Lab, type Variant } from './examples.ts';
import type { HazardResult, Run } from './results.ts';

/** What a page needs to know of a scenario. */
interface Scenario {
  readonly rule: string;
  readonly observed: { readonly label: string };
  readonly correct: string;
}

export const HEADING = { flagged: 'Wrong', advised: 'Right' } as const;

const introOf = (name: string, variant: Variant, lab: Lab): string => `The ${variant} file of \`npm run lab -- ${lab} ${name}\`:`;
const OUTCOME = 'The correct result is';

/** A timeline as a Markdown list, which also reads well in a terminal. */
export function formatTimeline({ observed, correct }: Scenario, { timeline }: Run): string {
  const steps = timeline.map(({ event, value }, index) => `${index + 1}. ${event}. ${observed.label}: ${value}.`);
  return `${steps.join('\n')}\n\n${OUTCOME} ${correct}.`;
}

/** The part of a rule page that shows one file and its run. */
export function formatExample(name: string, scenario: Scenario, variant: Variant, run: Run, lab: Lab = 'hazards'): string {
  return `${introOf(name, variant, lab)}\n\n\`\`\`ts\n${readExample(name, variant, lab)}\`\`\`\n\n${formatTimeline(scenario, run)}`;
}

/** Replaces the scenario's examples on its rule page, or adds them as the first ones. */
export function updatePage(name: string, scenario: Scenario, result: HazardResult, lab: Lab = 'hazards'): void {
  const file = new URL(`../../rules/${scenario.rule}/index.md`, import.meta.url);
  let page = readFileSync(file, 'utf8');
  for (const variant of VARIANTS) {
    const example = formatExample(name, scenario, variant, result[variant], lab);
    const start = page.indexOf(introOf(name, variant, lab));
    page =
      start === -1
        ? page.replace(`\n## ${HEADING[variant]}\n`, (heading) => `${heading}\n${example}\n`)
        : page.slice(0, start) + example + page.slice(page.indexOf('\n', page.indexOf(OUTCOME, start)));
  }
  writeFileSync(file, page);
}
