/**
 * Removes what could be a credential from source text. A password can be any string in any position, so this works
 * from an allowlist: comments and literals are hidden unless their form is known to be harmless.
 */
import jsTokens, { type JSXToken, type Token } from 'js-tokens';

const HIDDEN = '…';
const SECRET_NAME = /secret|pass|pwd|token|credential|auth|key|salt|pin\b/i;
const ROUTE = /^(?:\/(?:[a-z-]{0,15}|v\d|:[a-zA-Z]{1,20}))+$/;
const KEYWORD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|SIGTERM|SIGINT|NX|EX|PX|error|message|close|connect|)$/;
const STATUS =
  /^(?:new|open|closed|pending|queued|scheduled|started|running|processing|processed|in[_-]progress|done|completed?|finished|ok|success|succeeded|failed|failure|cancell?ed|expired|(?:in)?active|(?:un)?paid|charged|refunded|sending|sent|shipped|delivered|approved|rejected|accepted|confirmed|created|updated|deleted|archived|draft|published|ready|idle|waiting|loading|retrying|reserved|claimed|(?:un)?locked|settled)$/i;
const SQL_VERB = /^(?:SELECT|INSERT INTO|UPDATE|DELETE FROM) /;
const SQL_CLAUSE =
  /^(?:SELECT|INSERT INTO|UPDATE|DELETE FROM|WITH|FROM|JOIN|SET|VALUES|WHERE|AND|OR|ON CONFLICT|ORDER BY|LIMIT|RETURNING) /i;

const MANIFEST_ENTRY = /^([ \t]*(?:- )?)([a-z][\w./-]*)(:(?: |$)| += )(.*)$/i;
const MANIFEST_NAME = /^(?:apiVersion|kind|name|app|host|image|mode|retryOn|restart|handler|runtime)$/;
const MANIFEST_QUANTITY = /replicas|port|timeout|seconds|threshold|attempts|count|size|cpu|memory/i;

/** The redacted lines of a file, or undefined for a kind of file that cannot be redacted. */
export function redactedLines(path: string, source: string): readonly string[] | undefined {
  if (/\.(?:ya?ml|tf)$/.test(path)) return redactManifest(source.split(/\r\n?|\n/));
  if (!/\.[cm]?[jt]sx?$/.test(path)) return undefined;
  try {
    return redactScript(source.replace(/\r\n?|[\u2028\u2029]/g, '\n'), !path.endsWith('ts'));
  } catch (error) {
    // The tokeniser overflows its stack on a literal of several megabytes.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function redactScript(source: string, jsx: boolean): readonly string[] | undefined {
  const namesSecret = source.split('\n').map((text) => SECRET_NAME.test(text));
  let line = 0;
  let redacted = '';
  for (const token of jsx ? jsTokens(source, { jsx }) : jsTokens(source)) {
    // After a misread quote or slash, the content of a string would pass for code.
    if ('closed' in token && !token.closed) return undefined;
    const lineBreaks = token.value.split('\n').length - 1;
    const replacement = replacementOf(token, namesSecret[line] ?? true);
    redacted += replacement ?? token.value;
    line += lineBreaks;
  }
  return redacted.split('\n');
}

/** What to show in place of a token, with as many lines; undefined if the token is safe. */
function replacementOf({ type, value }: Token | JSXToken, nearSecret: boolean): string | undefined {
  const literal = (closing: number): string => value.charAt(0) + redactString(value.slice(1, -closing), nearSecret) + value.slice(-closing);
  switch (type) {
    case 'StringLiteral':
    case 'JSXString':
    case 'NoSubstitutionTemplate':
    case 'TemplateTail':
      return literal(1);
    case 'TemplateHead':
    case 'TemplateMiddle':
      return literal(2);
    case 'SingleLineComment':
    case 'HashbangComment':
      return `// ${HIDDEN}`;
    case 'MultiLineComment':
      return `/* ${hideLines(value)} */`;
    case 'RegularExpressionLiteral':
      return `/${HIDDEN}/`;
    case 'JSXText':
      return value.trim() === '' ? undefined : hideLines(value);
    case 'NumericLiteral':
      return nearSecret ? HIDDEN : undefined;
    default:
      return undefined;
  }
}

function redactString(content: string, nearSecret: boolean): string {
  if (content.includes('\n')) return hideLines(content, SQL_CLAUSE);
  if (KEYWORD.test(content) || (!nearSecret && (ROUTE.test(content) || STATUS.test(content)))) return content;
  return (SQL_VERB.exec(content)?.[0] ?? '') + HIDDEN;
}

/** Marks each hidden line, which would otherwise look blank. It keeps its indentation, and a start that matches `harmlessStart`. */
function hideLines(text: string, harmlessStart?: RegExp): string {
  return text.replace(/\S.*/g, (line) => (harmlessStart?.exec(line)?.[0] ?? '') + HIDDEN);
}

/** The lines of a multi-line string and the values under `data` are hidden, even if they look like harmless entries. */
function redactManifest(lines: readonly string[]): readonly string[] {
  let scalarColumn = Infinity;
  let dataColumn = Infinity;
  let heredocEnd: string | undefined;
  return lines.map((line) => {
    const column = line.search(/\S/);
    if (column === -1) return line;
    if (heredocEnd !== undefined || column > scalarColumn || /^\s*(?:#|\{\{)/.test(line)) {
      if (line.trim() === heredocEnd) heredocEnd = undefined;
      return hideLines(line);
    }
    heredocEnd = /<<-?(\w+)\s*$/.exec(line)?.[1];
    const opener = /(:|-|^) (?:[&!]\S* ){0,2}(?:[|>][\d+-]{0,2}(?:\s+#.*|\s*)|"(?:[^"\\]|\\.)*\\?|'[^']*)$/.exec(
      line.replace(/[ \t]+/g, ' '),
    )?.[1];
    if (opener === undefined) scalarColumn = Infinity;
    else scalarColumn = opener === ':' ? line.search(/[^\s-]/) : column - (opener === '' ? 1 : 0);
    if (column <= dataColumn) dataColumn = /^\s*["']?(?:data|stringData|binaryData)["']? *[:=]/.test(line) ? column : Infinity;
    const redacted = redactManifestLine(line);
    return column >= dataColumn ? redacted.replace(/([:=] +)(?![{|>]$)\S.*/, `$1${HIDDEN}`) : redacted;
  });
}

/** Works on lines, because Helm templates are not valid YAML. */
function redactManifestLine(line: string): string {
  const [, indent = '', key, separator = '', value = ''] = MANIFEST_ENTRY.exec(line) ?? [];
  if (key !== undefined) return indent + key + separator + (isHarmless(key, value.trim()) ? value : HIDDEN);
  if (/^[\s{}[\]-]*$|^(?:resource|module|variable)(?: "[\w-]+")+ \{$/.test(line)) return line;
  return ' '.repeat(line.search(/\S/)) + HIDDEN;
}

function isHarmless(key: string, value: string): boolean {
  if (/^[{[|>]?$/.test(value)) return true;
  if (SECRET_NAME.test(key)) return false;
  if (/^\{[^{}]*\}$/.test(value))
    return value
      .slice(1, -1)
      .split(',')
      .every((entry) => redactManifestLine(entry) === entry);
  if (key === 'path') return ROUTE.test(value);
  if (MANIFEST_NAME.test(key)) return /^[\w./-]+(?::[\d.]+)?$/.test(value);
  return MANIFEST_QUANTITY.test(key) && /^[\d.]+[a-z]{0,2}$/i.test(value);
}
