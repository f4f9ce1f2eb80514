import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { marked, type MarkedToken } from 'marked';

export function tokensOf(file: string) {
  const tokens: MarkedToken[] = [];
  void marked.walkTokens(marked.lexer(readFileSync(file, 'utf8')), (token) => {
    tokens.push(token as MarkedToken);
  });
  return tokens;
}

export function relativeLinks(file: string) {
  const links = tokensOf(file).flatMap((token) => (token.type === 'link' || token.type === 'image' ? token.href : []));
  return [...new Set(links)].filter((link) => !/^\w+:/.test(link));
}

/** The links to a file or an anchor that does not exist. */
export function deadLinks(file: string, links = relativeLinks(file)) {
  const ownAnchors = anchorsOf(file);
  return links.filter((link) => {
    const [name = '', anchor] = link.split('#');
    const target = path.resolve(path.dirname(file), name);
    return !existsSync(target) || (anchor !== undefined && !(name === '' ? ownAnchors : anchorsOf(target)).includes(anchor));
  });
}

/** Explicit ids, and those that GitHub gives to headings. */
function anchorsOf(file: string) {
  return tokensOf(file).flatMap((token) => {
    if (token.type === 'heading')
      return token.text
        .toLowerCase()
        .replaceAll(/\]\([^()]*\)/g, '')
        .replaceAll(/[^\w -]/g, '')
        .replaceAll(' ', '-');
    return token.type === 'html' ? (/ id="([^"]+)"/.exec(token.text)?.[1] ?? []) : [];
  });
}
