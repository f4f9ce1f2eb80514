/** Scans the text of a file, without parsing it, for imports, directives and browser APIs. */
import { matchesInCode, withoutComments } from '../base/inert-text.ts';

export interface TextSignals {
  /** The file without its comments. */
  readonly text: string;
  /** Specifiers of the run-time imports. */
  imports(): readonly string[];
  directive(): 'client' | 'server' | undefined;
}

/** Every repetition is bounded and stops at the next import or export. Otherwise crafted input would take quadratic time. */
const IMPORT =
  /\b(?:import|export)\s{1,20}(type\s)?(?:(?!\b(?:import|export)\s)[^'"();=]){0,5000}?\bfrom\s{0,20}['"]([^'"\n]+)['"]|\bimport\s{0,20}(?:\(\s{0,20})?['"]([^'"\n]+)['"]|\brequire\s{0,20}\(\s{0,20}['"]([^'"\n]+)['"]/g;
const DIRECTIVE = /^\s*(?:['"]use strict['"];?\s*)?['"]use (client|server)['"]/;

export function readText(source: string): TextSignals {
  let code: string | undefined;
  let imports: readonly string[] | undefined;
  const text = (): string => (code ??= withoutComments(source));
  return {
    get text() {
      return text();
    },
    imports: () => (imports ??= matchesInCode(text(), IMPORT).flatMap((match) => specifierOf(match) ?? [])),
    directive: () => DIRECTIVE.exec(text())?.[1] as 'client' | 'server' | undefined,
  };
}

function specifierOf([statement, typeOnly, from, dynamic, required]: RegExpExecArray): string | undefined {
  const names =
    /^import\s*\{([^}]*)\}/
      .exec(statement)?.[1]
      ?.split(',')
      .filter((name) => name.trim() !== '') ?? [];
  const hasOnlyTypes = names.length > 0 && names.every((name) => /^\s*type\s+(?!as\b)\w/.test(name));
  return typeOnly === undefined && !hasOnlyTypes ? (from ?? dynamic ?? required) : undefined;
}

const RUNTIME_API = /(?<![.\w$])(?:Deno|Bun)\.[a-z$]/g;
/** `typeof Deno`, `'Bun' in globalThis`, `process.versions.bun`, `isDeno`, `runtime === 'deno'`, `typeof window`. */
const RUNTIME_GUARD =
  /\btypeof (?:deno|bun|window|document)\b|['"](?:deno|bun)['"](?: in\b|:)|== ['"](?:deno|bun)['"]|\b(?:globalThis|window|self|versions)\??\.(?:deno|bun)\b|\bis_?(?:deno|bun|browser|server)\b/i;

/** Whether the file uses `Deno.*` or `Bun.*` and never checks where it runs. */
export function usesServerRuntime({ text }: TextSignals): boolean {
  if (!text.includes('Deno.') && !text.includes('Bun.')) return false;
  return !RUNTIME_GUARD.test(text) && matchesInCode(text, RUNTIME_API).length > 0;
}

const HOOK_CALL = /\buse[A-Z]\w*\s*(<[^()\n]*>)?\(/;
const REACT_HOOK =
  /\b(useState|useEffect|useLayoutEffect|useReducer|useRef|useCallback|useContext|useSyncExternalStore|useTransition|createContext)\b/;
const QUERIES = /^(?:@tanstack\/react-query|react-query|swr)$/;
const QUERY_HOOK = /\b(?:use(?:Infinite)?Query|useMutation|useSWR)[<(]/;
const EVENT_HANDLER = /\son[A-Z]\w*=\{/;
const BROWSER_GLOBAL =
  /(?<![.\w$])(?:window\s*[.[]|(?:local|session)Storage\s*[.[]|navigator\.\w|document\.(?:getElement|querySelector|createElement|body|cookie|addEventListener|documentElement|head|visibilityState|activeElement))/;

/** APIs that only browser extensions have. */
const EXTENSION =
  /(?<![.\w$])(?:chrome\.(?:action|alarms|contextMenus|cookies|runtime|scripting|storage|tabs|webRequest)|browser\.(?:cookies|runtime|storage|tabs|webRequest))\./g;
/** `window.addEventListener(…)`, `window.location.assign(…)`. Browser automation has these too, inside `evaluate`. */
const PAGE_ACTION = /(?<![.\w$])window\.(?:addEventListener|open|location\.(?:assign|reload|replace))\(/;

/** `window.Orders = …`. */
const WINDOW_ASSIGNMENT = /^window\.[\w$]{1,60}\s{0,5}=(?!=)/m;

export const HAS_EXPORTS = /^[ \t]*export\b|\bexports\b/m;
const ELEMENT_LOOKUP = /(?<![.\w$])document\.(?:getElement|querySelector|addEventListener)/g;
/** A parsed page that is passed in or declared: `(document) =>`, `const { document } =`. */
const OWN_DOCUMENT = /(?<![.\w$'"`])document\s{0,3}(?:[,:)}]|=(?!=))/;

/** A DOM element type, such as `HTMLInputElement`. */
const ELEMENT = /\bHTML[A-Z]\w{0,30}Element\b/;

/** `fetch('/api/me')`: a relative URL works only in a page. */
const PATH_FETCHED = /(?<![.\w$])fetch\(\s*(['"`])\/(?!\/)/g;

/** True for a component or hook that a server cannot run: it has state, effects or event handlers. */
export function isInteractive(signals: TextSignals, jsx: boolean): boolean {
  const { text } = signals;
  if (jsx && (EVENT_HANDLER.test(text) || HOOK_CALL.test(text))) return true;
  return usesHooks(signals);
}

/** Whether the file uses React or query hooks, which only components can do. */
export function usesHooks(signals: TextSignals): boolean {
  return signals
    .imports()
    .some((specifier) =>
      (/^(preact|react)(\/|$)/.test(specifier) ? REACT_HOOK : QUERIES.test(specifier) ? QUERY_HOOK : undefined)?.test(signals.text),
    );
}

const FROM_DRIZZLE = /\bimport\s{0,20}\{([^{}]{0,2000})\}\s{0,20}from\s{0,20}['"]drizzle-orm['"]/;
const CONDITION = /\b(and|asc|count|desc|eq|gte?|inArray|isNull|isNotNull|lte?|ne|or|sql)\b/;

/** `import { and, eq } from 'drizzle-orm'` builds queries. Browser code imports only types from that package. */
export function queriesTables({ text }: TextSignals): boolean {
  return text.includes('drizzle-orm') && CONDITION.test(FROM_DRIZZLE.exec(text)?.[1] ?? '');
}

export function fetchesPath({ text }: TextSignals): boolean {
  return text.includes('fetch(') && matchesInCode(text, PATH_FETCHED).length > 0;
}

export function usesExtension({ text }: TextSignals): boolean {
  return (text.includes('chrome.') || text.includes('browser.')) && matchesInCode(text, EXTENSION).length > 0;
}

/** `declare const self: SharedWorkerGlobalScope`. The service worker scope is excluded, because Cloudflare Workers use it. */
const WORKER_SCOPE = /(?::|\bas) (?:Shared|Dedicated)WorkerGlobalScope\b/;

export function isWebWorker({ text }: TextSignals): boolean {
  return text.includes('WorkerGlobalScope') && WORKER_SCOPE.test(text);
}

const POSTS_TO_OWNER = /(?<![.\w$])self\.postMessage\(/g;
const SELF_IS_THIS = /\bself\s{0,3}=\s{0,3}this\b/;

/** Workers of Bun and Deno answer in the same way, so this shows a web worker only in a package with a front end. */
export function postsToOwner({ text }: TextSignals): boolean {
  return text.includes('self.postMessage(') && !SELF_IS_THIS.test(text) && matchesInCode(text, POSTS_TO_OWNER).length > 0;
}

export function actsOnPage(signals: TextSignals): boolean {
  const { text } = signals;
  const actsOnWindow = text.includes('window.') && (PAGE_ACTION.test(text) || WINDOW_ASSIGNMENT.test(text));
  // A file that a `<script>` tag loads has no imports or exports. Node has `navigator` and `localStorage` too, but no `document`.
  const isModule = (): boolean => signals.imports().length > 0 || HAS_EXPORTS.test(text);
  const isPlainScript = text.includes('document.') && !isModule() && matchesInCode(text, ELEMENT_LOOKUP).length > 0;
  const isOnPage = actsOnWindow || ELEMENT.test(text) || (isPlainScript && !OWN_DOCUMENT.test(text));
  return isOnPage && usesBrowser(signals) && !/evaluate|jsdom/i.test(text);
}

/** `window.user`. It counts only if `window` is not a local name, as it often is in a rate limiter. */
const WINDOW_PROPERTY = /(?<![.\w$'"`/-])window\.[a-z_$][\w$]{0,60}/g;
const POSSIBLY_LOCAL_WINDOW = /(?<![.\w$])window\s{0,3}(?:[,:)}]|=(?!=)|of\b|\?:)|\btypeof\s(?:window|document)\b(?!\.)/;
/** A certain declaration of `window`: a variable, a typed parameter or an arrow function's parameter. */
const DECLARED_WINDOW = /\b(?:const|let|var)\s{1,3}window\b|(?<![.\w$])window\)?\s{0,3}=>|[(,]\s{0,20}window\??:/;
/** `const [key, window] =`, `import { window }`. */
const DESTRUCTURED_WINDOW = /\b(?:const|let|var|import)\s{0,3}[[{][^;=()]{0,300}?(?<![\w$])window\s{0,20}[,=\]}]/;
/** A parameter without a type, plain or destructured. `if (window) {` only looks like one. */
const WINDOW_PARAMETER =
  /(?<!\b(?:if|while|with) ?)\((?:[^();]{0,200}[,[{])?\s{0,20}window\s{0,20}(?:[,=\]}][^()]{0,200})?\)(?::[^(){};=\n]{1,80}|\s{0,3})(?:=>|\{)/;
/** `(function (window) { … })(window)` passes the browser's own. */
const PASSED_WINDOW = /\}\)?\([^()]{0,80}\b(?:window|this|self|globalThis)\b/;

function declaresWindow(code: string): boolean {
  if (!code.includes('window')) return false;
  return DECLARED_WINDOW.test(code) || DESTRUCTURED_WINDOW.test(code) || (WINDOW_PARAMETER.test(code) && !PASSED_WINDOW.test(code));
}

/** `$('#list').html(…)`. */
const JQUERY = /(?<![\w$.])\$\([^\n]{1,200}\)\.(?:on|click|show|hide|addClass|removeClass|fadeIn|fadeOut)\(|(?<![\w$.])\$\.ajax\(/;

/** `codeOf` removes strings but keeps template substitutions. */
const STRING = /`[^`]{0,5000}`|'[^'\n]{0,500}'|"[^"\n]{0,500}"/g;

export function codeOf(text: string): string {
  return text.replace(STRING, (part) => (part.startsWith('`') ? (part.match(/\$\{[^{}]{0,200}\}/g) ?? []).join() : ''));
}

/** Whether the file uses properties of the global `window`, and neither generates HTML nor automates a browser. */
export function usesWindowGlobals({ text }: TextSignals): boolean {
  if (!text.includes('window.') || /evaluate|jsdom|cheerio|puppeteer|playwright|<script|<html/i.test(text)) return false;
  const code = codeOf(text);
  const propertyCount = new Set(code.match(WINDOW_PROPERTY)).size;
  return (propertyCount >= 2 || (propertyCount === 1 && JQUERY.test(text))) && !POSSIBLY_LOCAL_WINDOW.test(code) && !declaresWindow(code);
}

/** Whether the file uses browser globals, has no guard such as `typeof window`, and does not generate HTML. */
export function usesBrowser({ text }: TextSignals): boolean {
  if (
    !BROWSER_GLOBAL.test(text) ||
    /<script|<html/i.test(text) ||
    /typeof (window|document|navigator|localStorage|globalThis)\b/.test(text)
  )
    return false;
  const code = codeOf(text);
  return BROWSER_GLOBAL.test(declaresWindow(code) ? code.replaceAll('window', '') : code);
}
