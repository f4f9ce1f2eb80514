/** Masks likely secrets in code frames. Unlike a review's excerpt, a frame keeps every other literal. */
import { secretsInUrls } from './url-secrets.ts';

/** How far outside the shown text the name or the end of a secret is looked for. */
const CONTEXT = 300;
const NAME = String.raw`(?:secret|pass(?:word|wd|phrase)?|pwd|token|credentials?|auth(?:orization)?|cookie|salt|signature|(?:api|access|private|secret|signing|encryption|account|license|master)[_-]?key|_key)\d{0,2}`;
const STRING = String.raw`(?<quote>['"\x60])(?<secret>(?:\\.|(?!\k<quote>)[^\\\n])*)`;

const PATTERNS: readonly RegExp[] = [
  // password: 'x', env.TOKEN ?? 'x', set('Authorization', 'x'), auth('x')
  new RegExp(
    String.raw`${NAME}(?:['"]?\]?(?:: string)?\s{0,40}(?:[:(]|!?={1,3}|\?\?=?|\|\|=?)|(?<=[([]['"][\w-]{1,40})['"],)\s{0,80}(?!['"\x60] \+ )${STRING}`,
    'dgi',
  ),
  new RegExp(String.raw`\b(?:createHmac|jwt\.sign|jwt\.verify|auth|login)\((?:\{[^{}]{0,200}\}|[^,(){}]{1,80}),\s{0,80}${STRING}`, 'dg'),
  // new Sequelize('shop', 'app', 'x'), Buffer.from('app:x'), redis-server --requirepass x
  new RegExp(String.raw`\bSequelize\((?:[^,(){}]{1,80},){2}\s{0,80}${STRING}`, 'dg'),
  new RegExp(
    String.raw`\b(?:Buffer\.from|btoa)\(\s{0,80}(?<quote>['"\x60])[^'"\x60:\s]{0,100}:(?<secret>(?:\\.|(?!\k<quote>)[^\\\n])*)`,
    'dg',
  ),
  /--(?:requirepass|masterauth)['"]?(?:,|\s+-\s)?\s{0,80}['"]?(?<secret>[^\s'"`,\]=][^\s'"`]*)/dg,
  // Query strings, connection strings and unquoted values.
  new RegExp(String.raw`(?:${NAME}|[?&](?:key|sig))=(?<secret>[^\s&;'"\x60=>][^\s&;'"\x60]*)`, 'dgi'),
  new RegExp(String.raw`(?:#|// ).{0,80}?${NAME}: (?<secret>\S+)`, 'dgi'),
  // Telegram's bot tokens and Discord's webhook tokens, however little random they look.
  /(?:\d{5}|\/bot\$\{[\w.]{1,80}\})(?::|%3A)(?<secret>[\w-]{30,})/dgi,
  /\/webhooks\/(?:\d{15,22}|\$\{[\w.]{1,80}\})\/(?<secret>[\w-]{30,})/dg,
  /\b(?:Bearer|Basic) (?<secret>[\w+/=.~-]{6,})/dg,
  /\b(?:[sr]k_(?:live|test)_|sk-|whsec_|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|AKIA|AIza|eyJ|hooks\.slack\.com\/services\/)(?<secret>[\w./-]{8,})/dg,
];
const PATH_SEGMENT = /(?<=\/|\/[\w-]{1,40}:)[\w-]{20,}/g;
const YAML_VALUE = new RegExp(String.raw`${NAME}(?:\s{1,80}value)?: (?<secret>[|>][^]*|.+)`, 'dgi');

/** `text.slice(from, to)` with `*` for each character of a likely secret, so that columns are unchanged. */
export function maskedSlice(path: string, text: string, from: number, to: number): string {
  const start = Math.max(0, from - CONTEXT);
  const around = text.slice(start, to + CONTEXT);
  let masked = around.replace(/[a-z\d+]{20,}/gi, (word) => (looksRandom(word) ? '*'.repeat(word.length) : word));
  for (const { 0: segment, index } of around.matchAll(PATH_SEGMENT)) {
    if (isPathToken(segment)) masked = masked.slice(0, index) + mask(segment) + masked.slice(index + segment.length);
  }
  masked = masked.replace(/^[ \t]*[a-z\d+/=]{60,}$/gim, mask);
  for (const pattern of /\.ya?ml$/.test(path) ? [...PATTERNS, YAML_VALUE] : PATTERNS) {
    for (const { indices } of around.matchAll(pattern)) {
      const [first, end] = indices?.groups?.secret ?? [0, 0];
      masked = masked.slice(0, first) + mask(masked.slice(first, end)) + masked.slice(end);
    }
  }
  for (const [first, end] of secretsInUrls(around)) masked = masked.slice(0, first) + '*'.repeat(end - first) + masked.slice(end);
  return masked.slice(from - start, to - start);
}

function looksRandom(word: string): boolean {
  return (word.match(/\d[a-z]/gi) ?? []).length >= 3;
}

/** A token in a path may hold `-` and `_`, and few digits. A name in mixed case consists mostly of words. */
function isPathToken(segment: string): boolean {
  const outsideWords = segment.replace(/[A-Z]?[a-z]{3,}|[A-Z][a-z]{2}|[-_]/g, '');
  const changesCase = (segment.match(/[a-z][A-Z]|[A-Z][a-z]/g) ?? []).length >= 2;
  return (looksRandom(segment) || changesCase) && outsideWords.length > segment.length / 3;
}

/** Keeps interpolated names, the authentication scheme and the values of fetch's `credentials`. */
function mask(secret: string): string {
  return secret.replace(/\$\{[\w.]+\}|^(?:Bearer |Basic |(?:include|omit|same-origin)$)|./g, (part) => (part.length > 1 ? part : '*'));
}
