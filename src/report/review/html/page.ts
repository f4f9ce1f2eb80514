import { createHash } from 'node:crypto';
import { element, escapeHtml } from './element.ts';

/** The title and byline are plain text; the other parts are inserted as they are. */
interface HtmlPage {
  readonly title: string;
  readonly byline: string;
  readonly navigation?: string;
  readonly main: string;
  readonly style: string;
  readonly script?: string;
}

/** A self-contained HTML file. */
export function htmlPage({ title, byline, navigation, main, style, script }: HtmlPage): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${securityPolicy(style, script)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<link rel="icon" href="data:,">
<title>${escapeHtml(title)}</title>
<style>${style}</style>
</head>
<body>
<header>
<div><h1>${escapeHtml(title)}</h1><p class="muted">${escapeHtml(byline)}</p></div>
${navigation === undefined ? '' : element('nav', {}, navigation)}
</header>
<main>
${main}
</main>
${script === undefined ? '' : element('script', { type: 'module' }, script)}
</body>
</html>
`;
}

/** A second defence after escaping: only the report's own style and script apply, and nothing can be fetched. */
function securityPolicy(style: string, script: string | undefined): string {
  const hash = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  const scripts = script === undefined ? "'none'" : hash(script);
  return `default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; style-src ${hash(style)}; script-src ${scripts}`;
}
