/** Would a Lua script delete the lock of another holder, or accept a stale token? Its conditions are evaluated for that case. */
import { logical, not, type Truth } from '../../../link/ir/index.ts';

/** An open `if`, loop or function. */
interface Scope {
  /** Whether none of the arms so far is taken. */
  skipped: Truth;
  /** Whether one of the arms so far runs to its end. */
  completed: Truth;
}

const all = (...terms: Truth[]): Truth => logical('&&', terms);
const any = (...terms: Truth[]): Truth => logical('||', terms);

const STORED = '@stored';
const DELETE = '@delete';
const KEYWORD = /\b(if|then|elseif|else|end|do|function|return)\b/;
const ARGUMENT = /\b(?:ARGV|KEYS)\b/;

/** False for `if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end`, and true with `~=`. */
export function deletesForeignLock(script: string): Truth {
  return runsDelete(inlineLocals(markCommands(script)));
}

const ORDERING = /(@stored(?:\.part)?|ARGV(?:\[\d+\])?)\s*([<>])=?\s*(@stored(?:\.part)?|ARGV(?:\[\d+\])?)/g;

/** True for `if tonumber(ARGV[1]) < stored then redis.call('set', …) end`. Its writes are traced like the delete of a release. */
export function writesWithLowerToken(script: string): boolean {
  const marked = markCommands(script.replaceAll(/['"]hget['"]/gi, "'get'").replaceAll(/['"]h?m?set['"]/gi, "'del'"));
  const withoutDefaults = marked.replaceAll(/ or (?:''|-?\d+)/g, '');
  const code = inlineLocals(withoutDefaults.replaceAll(/tonumber\(([^()]*)\)/g, '$1'));
  const decided = code.replaceAll(ORDERING, (text, left: string, operator: string, right: string) =>
    left.startsWith(STORED) === right.startsWith(STORED) ? text : String(left.startsWith(STORED) === (operator === '>')),
  );
  return decided !== code && runsDelete(decided) === true;
}

function runsDelete(marked: string): Truth {
  const parts = ['', ...marked.split(KEYWORD)];
  const scopes: Scope[] = [];
  const deletes: Truth[] = [];
  let reached: Truth = true;
  for (let index = 0; index < parts.length; index += 2) {
    const [keyword = '', code = ''] = parts.slice(index, index + 2);
    if (['if', 'do', 'function'].includes(keyword)) scopes.push({ skipped: reached, completed: false });
    const scope = keyword === 'end' ? scopes.pop() : scopes.at(-1);
    if (scope !== undefined) reached = advance(scope, keyword, code, reached);
    if (code.includes(DELETE)) deletes.push(all(reached, reachesDelete(code)));
    if (keyword === 'return') reached = false;
    // These leave a block in ways that are not modelled.
    if (/\b(?:error|assert|goto|break)\b/.test(code)) reached = all(reached, undefined);
  }
  return deletes.length === 0 ? undefined : any(...deletes);
}

/** Updates the scope at a keyword, and returns whether the code after the keyword is reached. */
function advance(scope: Scope, keyword: string, code: string, reached: Truth): Truth {
  if (keyword === 'end') return any(scope.completed, scope.skipped, reached);
  if (keyword === 'else' || keyword === 'elseif') scope.completed = any(scope.completed, reached);
  else if (keyword !== 'if') return keyword === 'function' ? all(reached, undefined) : reached;
  const test = keyword === 'else' || evaluate(code);
  const entered = all(scope.skipped, test);
  scope.skipped = all(scope.skipped, not(test));
  return entered;
}

/** In `return stored == ARGV[1] and redis.call('del', …)`, the left operand decides. */
function reachesDelete(code: string): Truth {
  const before = code.slice(0, code.indexOf(DELETE)).trimEnd();
  if (/\band$/.test(before)) return evaluate(before.slice(0, -'and'.length));
  return /\bor$/.test(before) ? undefined : true;
}

/** Replaces reads and deletes with markers, and drops comments and the contents of strings. */
function markCommands(script: string): string {
  return script
    .replaceAll(/\b(?:redis|server)\.p?call ?\(\s*['"]get['"][^()]{0,200}\)/gi, STORED)
    .replaceAll(/\b(?:redis|server)\.p?call ?\(\s*['"](?:del|unlink)['"]/gi, `${DELETE}(`)
    .replaceAll(/--.*|'[^'\n]*'|"[^"\n]*"/g, (text) => (text.startsWith('--') ? '' : "''"));
}

/** After `local owner = ARGV[1]`, reads `owner` as an argument. `local lock = cjson.decode(stored)` is a part of the stored value. */
function inlineLocals(script: string): string {
  const locals = new Map<string, string>();
  const inline = (code: string): string => code.replaceAll(/(?<![@.])\b\w+/g, (name) => locals.get(name) ?? name);
  for (const declaration of script.split(/\blocal\s/).slice(1)) {
    const [, names = '', rest = ''] = /^([\w ,]+)=([^;\n]*)/.exec(declaration) ?? [];
    const value = inline(rest.split(KEYWORD)[0] ?? '').trim();
    const meaning = meaningOfLocal(value);
    if (meaning !== undefined) for (const name of names.split(',')) locals.set(name.trim(), meaning);
  }
  return inline(script);
}

function meaningOfLocal(value: string): string | undefined {
  if (/[=~]=/.test(value)) return evaluate(value)?.toString();
  if (value.includes(STORED)) return value === STORED ? STORED : `${STORED}.part`;
  return ARGUMENT.test(value) && !value.includes('call') ? 'ARGV' : undefined;
}

function evaluate(condition: string): Truth {
  const flat = condition.replaceAll(/\(([^()]*)\)/g, (group, inner: string) =>
    /[=~]=|\b(?:and|or|not)\b/.test(inner) ? ` ${String(evaluate(inner))} ` : group,
  );
  return any(...flat.split(/\bor\b/).map((option) => all(...option.split(/\band\b/).map(evaluateTerm))));
}

/** The key exists, and its value differs from every argument. */
function evaluateTerm(term: string): Truth {
  const [left = '', operator, right = ''] = term.split(/([=~]=)/).map((part) => part.replaceAll(/[()]/g, ' ').trim());
  const isNegated = /^not\b/.test(left);
  if (operator === undefined) {
    const operand = isNegated ? left.slice('not'.length).trim() : left;
    return [STORED, 'true', 'false'].includes(operand) ? (operand === 'false') === isNegated : undefined;
  }
  const [stored, other] = left.includes(STORED) ? [left, right] : [right, left];
  const differs = stored.includes(STORED) && (ARGUMENT.test(other) || (stored === STORED && ['nil', 'false'].includes(other)));
  return differs && !isNegated ? operator === '~=' : undefined;
}
