/** What the text of a file shows without being parsed. */
export interface TextSignals {
  readonly text: string;
  /** Specifiers of imports that are there at run time. */
  imports(): readonly string[];
  directive(): 'client' | 'server' | undefined;
}

/** Each stretch ends, at the latest where the next statement begins: in a text made for it an open one would be searched from every `import` to the last line. */
const IMPORT =
  /\b(?:import|export)\s{1,20}(type\s)?(?:(?!\b(?:import|export)\s)[^'"();=]){0,5000}?\bfrom\s{0,20}['"]([^'"\n]+)['"]|\bimport\s{0,20}(?:\(\s{0,20})?['"]([^'"\n]+)['"]|\brequire\s{0,20}\(\s{0,20}['"]([^'"\n]+)['"]/g;
/** A comment ends at the first end that there is: one that might end at any later would take for ever in a long file. */
const DIRECTIVE = /^(?:\s|\/\/[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/|['"]use strict['"];?)*['"]use (client|server)['"]/;

export function readText(text: string): TextSignals {
  let imports: readonly string[] | undefined;
  return {
    text,
    imports: () => (imports ??= [...text.matchAll(IMPORT)].flatMap((match) => specifierOf(text, match) ?? [])),
    directive: () => (text.includes('use client') || text.includes('use server') ? (DIRECTIVE.exec(text)?.[1] as 'client' | 'server' | undefined) : undefined),
  };
}

function specifierOf(text: string, match: RegExpExecArray): string | undefined {
  const [whole, typeOnly, from, dynamic, required] = match;
  return typeOnly !== undefined || isCommentedOut(text, match.index + whole.length) ? undefined : (from ?? dynamic ?? required);
}

/** By the line on which it ends: a comment among the names of an import may well begin like one. */
function isCommentedOut(text: string, end: number): boolean {
  const before = text.slice(Math.max(0, end - 300), end);
  return before.includes('//') && before.slice(before.lastIndexOf('\n') + 1).trimStart().startsWith('//');
}

const HOOK_CALL = /\buse[A-Z]\w*\s*(<[^()\n]*>)?\(/;
const REACT_HOOK = /\b(useState|useEffect|useLayoutEffect|useReducer|useRef|useCallback|useContext|useSyncExternalStore|useTransition|createContext)\b/;
const QUERIES = /^(?:@tanstack\/react-query|react-query|swr)$/;
const QUERY_HOOK = /\b(?:use(?:Infinite)?Query|useMutation|useSWR)[<(]/;
const EVENT_HANDLER = /\son[A-Z]\w*=\{/;
const BROWSER_GLOBAL =
  /(?<![.\w$])(?:window\s*[.[]|(?:local|session)Storage\s*[.[]|navigator\.\w|document\.(?:getElement|querySelector|createElement|body|cookie|addEventListener|documentElement|head|visibilityState|activeElement))/;

/** What browsers give to extensions alone. */
const EXTENSION = /(?<![.\w$])(?:chrome\.(?:action|alarms|contextMenus|cookies|runtime|scripting|storage|tabs|webRequest)|browser\.(?:cookies|runtime|storage|tabs|webRequest))\./;
/** It hears or leaves its page. Code that a server hands to a page that it drives is given to `evaluate`. */
const ON_PAGE = /(?<![.\w$])window\.(?:addEventListener|open|location\.(?:assign|reload|replace))\(/;

/** `window.Orders = …`: it gives the page something. */
const GIVEN_TO_PAGE = /^window\.[\w$]{1,60}\s{0,5}=(?!=)/m;

/** A type of the page's elements. */
const ELEMENT = /\bHTML[A-Z]\w{0,30}Element\b/;

/** `fetch('/api/me')`: only a page has an origin to which a path belongs. */
const PATH_FETCHED = /(?<![.\w$])fetch\(\s*(['"`])\/(?!\/)/;

/** True for a component or hook that a server cannot run: it has state, effects or event handlers. */
export function isInteractive(signals: TextSignals, jsx: boolean): boolean {
  const { text } = signals;
  if (jsx && (EVENT_HANDLER.test(text) || HOOK_CALL.test(text))) return true;
  return usesHooks(signals);
}

/** True when it keeps state, effects or queries by hooks, which nothing but a component does. */
export function usesHooks(signals: TextSignals): boolean {
  return signals.imports().some((specifier) => (/^(preact|react)(\/|$)/.test(specifier) ? REACT_HOOK : QUERIES.test(specifier) ? QUERY_HOOK : undefined)?.test(signals.text));
}

const FROM_DRIZZLE = /\bimport\s{0,20}\{([^{}]{0,2000})\}\s{0,20}from\s{0,20}['"]drizzle-orm['"]/;
const CONDITION = /\b(and|asc|count|desc|eq|gte?|inArray|isNull|isNotNull|lte?|ne|or|sql)\b/;

/** `import { and, eq } from 'drizzle-orm'`: conditions of statements, and no types that a page shares. */
export function queriesTables({ text }: TextSignals): boolean {
  return text.includes('drizzle-orm') && CONDITION.test(FROM_DRIZZLE.exec(text)?.[1] ?? '');
}

export function fetchesPath({ text }: TextSignals): boolean {
  return text.includes('fetch(') && PATH_FETCHED.test(text);
}

export function usesExtension({ text }: TextSignals): boolean {
  return (text.includes('chrome.') || text.includes('browser.')) && EXTENSION.test(text);
}

/** `declare const self: SharedWorkerGlobalScope`; Cloudflare's workers call themselves service workers. */
const WORKER_SCOPE = /(?::|\bas) (?:Shared|Dedicated)WorkerGlobalScope\b/;

export function isWebWorker({ text }: TextSignals): boolean {
  return text.includes('WorkerGlobalScope') && WORKER_SCOPE.test(text);
}

export function actsOnPage(signals: TextSignals): boolean {
  const { text } = signals;
  const isOnPage = (text.includes('window.') && (ON_PAGE.test(text) || GIVEN_TO_PAGE.test(text))) || ELEMENT.test(text);
  return isOnPage && usesBrowser(signals) && !/evaluate|jsdom/i.test(text);
}

/** `window.user`, where nothing in the file is called `window`: a limiter has windows, too. */
const OF_WINDOW = /(?<![.\w$'"`/-])window\.[a-z_$][\w$]{0,60}/g;
const OWN_WINDOW = /(?<![.\w$])window\s{0,3}(?:[,:)}]|=(?!=)|of\b|\?:)|\btypeof\s(?:window|document)\b(?!\.)/;
/** The same where it leaves no doubt: a variable, or a parameter with a type or before an arrow. */
const DECLARED_WINDOW = /\b(?:const|let|var)\s{1,3}window\b|(?<![.\w$])window\)?\s{0,3}=>|[(,]\s{0,20}window\??:/;
/** `$('#list').html(…)`. */
const JQUERY = /(?<![\w$.])\$\([^\n]{1,200}\)\.(?:on|click|show|hide|addClass|removeClass|fadeIn|fadeOut)\(|(?<![\w$.])\$\.ajax\(/;

/** Of comments and strings, nothing runs here but what a template computes. */
const NO_CODE = /^[ \t]*(?:\*|\/\/|\/\*)[^\n]*| \/\/ [^\n]*|`[^`]{0,5000}`|'[^'\n]{0,500}'|"[^"\n]{0,500}"/gm;

function codeOf(text: string): string {
  return text.replace(NO_CODE, (part) => (part.startsWith('`') ? (part.match(/\$\{[^{}]{0,200}\}/g) ?? []).join() : ''));
}

/** True when it lives on the globals of a page, and neither makes one nor drives one. */
export function livesOnWindow({ text }: TextSignals): boolean {
  if (!text.includes('window.') || /evaluate|jsdom|cheerio|puppeteer|playwright|<script|<html/i.test(text)) return false;
  const code = codeOf(text);
  const read = new Set(code.match(OF_WINDOW)).size;
  return (read >= 2 || (read === 1 && JQUERY.test(text))) && !OWN_WINDOW.test(code);
}

/** True when it touches what only browsers have, without asking first whether it is there, or writing a page that does. */
export function usesBrowser({ text }: TextSignals): boolean {
  if (!BROWSER_GLOBAL.test(text) || /<script|<html/i.test(text) || /typeof (window|document|navigator|localStorage|globalThis)\b/.test(text)) return false;
  const code = codeOf(text);
  return BROWSER_GLOBAL.test(DECLARED_WINDOW.test(code) ? code.replaceAll('window', '') : code);
}
