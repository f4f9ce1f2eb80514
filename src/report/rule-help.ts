/** The part of a rule's page that reports embed. A report's reader has the finding already, so the reason comes first. */
const SECTIONS = ['Why', 'Wrong', 'Right', 'When not to use it'];

/** Code, which can look like a link (`senders[kind](order)`), or a link with its label and target. */
const CODE_OR_LINK = /^```[\s\S]*?^```|`[^`\n]*`|\[([^[\]]+)\]\(([^()\s]+)\)/gm;

/** The help as Markdown. Relative links lead nowhere from a report, so only their labels remain. */
export function helpAsMarkdown(page: string): string {
  const sections = page.replaceAll('\r\n', '\n').split(/^(?=## )/m);
  const chosen = SECTIONS.flatMap((heading) => sections.filter((section) => section.startsWith(`## ${heading}\n`)));
  return replaceLinks(chosen.join('').trimEnd(), (label, target) => (target.startsWith('https://') ? `[${label}](${target})` : label));
}

/** The same help for a viewer that does not render Markdown. */
export function helpAsText(page: string): string {
  return replaceLinks(helpAsMarkdown(page), (label, target) => `${label} (${target})`)
    .replace(/^#+ (.+)$/gm, '$1:')
    .replace(/^```.*\n?/gm, '');
}

function replaceLinks(markdown: string, replace: (label: string, target: string) => string): string {
  return markdown.replace(CODE_OR_LINK, (code: string, label?: string, target?: string) =>
    label === undefined || target === undefined ? code : replace(label, target),
  );
}
