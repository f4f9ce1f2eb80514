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

/** The line of a rule's page that follows from its metadata. */
export function metadataLine({ preset, severity, items, fallacy }: Rule): string {
  const [guideline] = items[0].split('.');
  return `Preset \`${preset}\` · severity ${severity} · design review G${guideline ?? ''}, item${items.length > 1 ? 's' : ''} ${items.join(', ')} · fallacy: ${fallacy}`;
}

/** The text under one heading. */
export function section(page: string, heading: Heading): string {
  return page.split(`\n## ${heading}\n`)[1]?.split('\n## ')[0] ?? '';
}

/** The programs under one heading. */
export function blocks(page: string, heading: Heading): readonly string[] {
  return [...section(page, heading).matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map(([, text = '']) => text);
}
