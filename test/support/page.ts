import type { Rule } from '../../rules/shared/core/define-rule.ts';

export const HEADINGS = [
  'Wrong',
  'Right',
  'Why',
  'Common forms',
  'Other fixes',
  'What is reported',
  'What is not seen',
  'Options',
  'When not to use it',
  'Sources',
  'Recognised forms',
] as const;

export type Heading = (typeof HEADINGS)[number];

export const OPTIONAL_HEADINGS: readonly Heading[] = ['Common forms', 'Other fixes', 'Recognised forms'];

/** A headline rule says what it reports, and when to do without it, before its many examples. */
export const HEADLINE_HEADINGS: readonly Heading[] = [
  ...new Set<Heading>(['Wrong', 'Right', 'Why', 'What is reported', 'When not to use it', ...HEADINGS]),
];

/** The line of a rule's page that follows from its metadata. */
export function metadataLine({ preset, severity, items }: Rule): string {
  const answered = `item${items.length > 1 ? 's' : ''} ${new Intl.ListFormat('en-GB').format(items)}`;
  return `This rule is in the \`${preset}\` preset, and its usual severity is ${severity}. It helps to answer ${answered} of the [design review's checklist](../../docs/reference/checklist.md).`;
}

/** The text under one heading, or under each, if a page and its guide both have it. */
export function section(page: string, heading: Heading): string {
  const [, ...parts] = page.split(`\n## ${heading}\n`);
  return parts.map((part) => part.split('\n## ')[0]).join('');
}

/** The programs under one heading. */
export function blocks(page: string, heading: Heading): readonly string[] {
  return [...section(page, heading).matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map(([, text = '']) => text);
}
