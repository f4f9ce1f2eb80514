/**
 * Separates SQL code from comments and quoted text. sql-highlight cannot do this for PostgreSQL: it takes `#>` for a comment,
 * `'\'` for an open string, and knows neither dollar quotes nor nested comments.
 */

export interface Region {
  /** 'open' and 'close' are the dollar quotes around the body of a function or a DO block, which is code. */
  readonly kind: 'code' | 'comment' | 'string' | 'name' | 'open' | 'close';
  readonly text: string;
}

const OPENER = /['"`]|--|\/\*|(?<!\S)#(?=\s)|(?<![\w$])\$(?:[a-z_]\w*)?\$/gi;
/** PostgreSQL's `flags # 4` or `flags # mask WHERE`, as opposed to MySQL's `# a comment`. */
const EXCLUSIVE_OR = /^# +(?:[\d$?(\0]|[\w."]+\s*(?:[,)=<>]|\s(?:where|from|as)\b))/i;
const CONTEXT_LENGTH = 80;

/** The regions add up to the text. An unclosed one runs to its end. */
export function regionsOf(text: string, isBody = false): readonly Region[] {
  const regions: (Region | readonly Region[])[] = [];
  // The dialect is unknown, but `'it\'s'` is valid only where a backslash escapes.
  const hasEscapes = /\\['"]\w/.test(text);
  const openers = new RegExp(OPENER);
  let end = 0;
  let codeBefore = '';
  for (let match = openers.exec(text); match !== null; match = openers.exec(text)) {
    const { 0: opener, index } = match;
    const code = text.slice(end, index);
    const recent = code.slice(-CONTEXT_LENGTH);
    const startsLine = index === 0 || /\n[ \t]*$/.test(recent);
    if (opener === '#' && !startsLine && EXCLUSIVE_OR.test(text.slice(index, index + CONTEXT_LENGTH))) continue;
    codeBefore = recent.trim() || codeBefore;
    end = openers.lastIndex = endOf(text, opener, index + opener.length, hasEscapes || /\be$/i.test(recent));
    const content = text.slice(index, end);
    const opensBody = !isBody && opener.startsWith('$') && /\b(?:as|do|plpgsql)$/i.test(codeBefore);
    regions.push({ kind: 'code', text: code }, opensBody ? bodyRegions(content, opener) : { kind: kindOf(opener), text: content });
  }
  return [...regions.flat(), { kind: 'code', text: text.slice(end) }];
}

function kindOf(opener: string): Region['kind'] {
  if (opener === '"' || opener === '`') return 'name';
  return opener === "'" || opener.startsWith('$') ? 'string' : 'comment';
}

function bodyRegions(quoted: string, tag: string): readonly Region[] {
  const [, body = '', after] = quoted.split(tag);
  return [{ kind: 'open', text: tag }, ...regionsOf(body, true), { kind: 'close', text: after === undefined ? '' : tag }];
}

function endOf(text: string, opener: string, from: number, hasEscapes: boolean): number {
  if (opener === '/*') return endOfBlockComment(text, from);
  const closer = kindOf(opener) === 'comment' ? '\n' : opener;
  const isQuote = /^['"`]/.test(opener);
  for (let at = from; at < text.length; at++) {
    if (isQuote && (text.startsWith(closer + closer, at) || (hasEscapes && text[at] === '\\'))) at++;
    else if (text.startsWith(closer, at)) return at + closer.length;
  }
  return text.length;
}

/** Only some dialects nest comments, so an inner opener counts only if a further closer follows. */
function endOfBlockComment(text: string, from: number): number {
  const marks = /\/\*|\*\//g;
  marks.lastIndex = from;
  let end: number | undefined;
  for (let depth = 1; depth > 0;) {
    const mark = marks.exec(text)?.[0];
    if (mark === undefined || (mark === '/*' && end !== undefined)) break;
    if (mark === '*/') end = marks.lastIndex;
    depth += mark === '/*' ? 1 : -1;
  }
  return end ?? text.length;
}
