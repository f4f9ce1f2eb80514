/** Takes the worked example for a finding from its rule's page or guides. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { wholeRuleText } from '../rule-page.ts';
import { headingsFor } from './example-headings.ts';

interface Section {
  readonly heading: string;
  readonly body: string;
}

/** As Markdown, with the cautions. Empty if no example shows this fix. */
export function workedExample(finding: Finding): string {
  const { rule, headings } = headingsFor(finding);
  const sections = sectionsOf(wholeRuleText(rule));
  const chosen = headings.flatMap((start) => sections.find(({ heading }) => heading.startsWith(start)) ?? []);
  if (chosen.length === 0) return '';
  // An example may leave cautions to another: "The cautions for [a job that pays](#paying-from-a-job) apply too."
  const isLinked = ({ heading, body }: Section): boolean =>
    body.includes('\nRight:\n') && chosen.some((one) => one.body.includes(`](#${anchorOf(heading)})`));
  const shown = [...new Set([...chosen, ...sections.filter(isLinked)])];
  const opening =
    headings.length > 1
      ? 'Follow the example that fits your code, with its cautions.'
      : 'Where this example differs from the fix above, the fix applies.';
  return `\n${[opening, ...shown.map(printed)].join('\n\n')}\n`;
}

function sectionsOf(page: string): readonly Section[] {
  return page
    .replaceAll('\r\n', '\n')
    .split(/^#{1,3} /m)
    .slice(1)
    .map((text) => ({ heading: text.slice(0, text.indexOf('\n')), body: text.slice(text.indexOf('\n')) }));
}

function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w ]/g, '')
    .replaceAll(' ', '-');
}

/** The reader has the wrong code already. Links lead nowhere in a terminal. */
function printed({ heading, body }: Section): string {
  const right = body.replace(/^Wrong:\n\n```[\s\S]*?^```\n\n/m, '').replace(/^Right:\n\n/m, '');
  const text = right
    .split(/^(```[\s\S]*?^```)/m)
    .map((part) => (part.startsWith('```') ? part : part.replace(/\[([^[\]]+)\]\([^()]+\)/g, '$1')));
  return `${['Right', 'Other fixes'].includes(heading) ? 'Example:' : `Example: ${heading}`}\n\n${text.join('').trim()}`;
}
