/**
 * Respells Effect's own syntax for async functions, `await` and `using`: generators, `Effect.fn` and `acquireRelease`. This is control
 * flow, which the catalog cannot state. Timeouts, retries and clients stay calls, and the catalog describes those.
 */
import { ts } from '../parse.ts';
import type { Callback } from '../steps.ts';
import { nameText, unwrap } from '../syntax.ts';
import { between, endOf, expressionAt, statementsAt, visitChildren } from './build.ts';
import { ASYNC_DISPOSE } from './disposals.ts';
import { awaitedCall, isCallback, isName } from './shapes.ts';

/** What one file calls Effect's exports. */
export interface EffectFile {
  readonly namespaces: readonly string[];
  readonly pipes: readonly string[];
}

export function effectFileOf({ statements }: ts.SourceFile): EffectFile | undefined {
  const imported = statements.filter(ts.isImportDeclaration).flatMap(({ moduleSpecifier, importClause }) => {
    const from = ts.isStringLiteral(moduleSpecifier) ? moduleSpecifier.text : '';
    const bindings = importClause?.namedBindings;
    if (bindings === undefined) return [];
    const names = ts.isNamespaceImport(bindings)
      ? [{ exported: from.split('/').at(-1), local: nameText(bindings.name) }]
      : bindings.elements.map(({ name, propertyName = name }) => ({ exported: propertyName.text, local: nameText(name) }));
    // A project's own module may pass the package on. One file's text cannot tell, so the name decides.
    return from.split('/')[0] === 'effect' || names.some(({ exported }) => exported === 'Effect') ? names : [];
  });
  const namesOf = (wanted: string): string[] => imported.filter(({ exported }) => exported === wanted).map(({ local }) => local);
  return imported.length === 0 ? undefined : { namespaces: namesOf('Effect'), pipes: namesOf('pipe') };
}

/** `orDie` for `Effect.orDie`, and `gen` for `Effect.gen(…)` and `Effect.gen(…)(…)`. */
function memberOf(file: EffectFile, node: ts.Expression): ts.PropertyAccessExpression | undefined {
  if (ts.isCallExpression(node)) return memberOf(file, node.expression);
  return ts.isPropertyAccessExpression(node) && isName(node.expression, ...file.namespaces) ? node : undefined;
}

function functionOf(file: EffectFile, node: ts.Expression): string {
  const member = memberOf(file, node);
  return member === undefined ? '' : nameText(member.name);
}

export function respellEffectCall(file: EffectFile, node: ts.CallExpression, isInFunction: boolean): ts.Expression {
  const [first, ...others] = node.arguments;
  if (first === undefined || node.arguments.some(ts.isSpreadElement)) return node;
  if (isName(node.expression, ...file.pipes)) {
    const chain = piped(node, first, others);
    return withExecution(chain) ?? chain;
  }
  const executed = withExecution(node);
  if (executed !== undefined) return executed;
  switch (functionOf(file, node)) {
    case 'runPromise':
      return others.length === 0 ? first : node;
    case 'raceFirst':
      return others.length === 1 ? expressionAt(node)`Promise.race([${first}, ${others}])` : node;
    case 'flatMap':
    case 'andThen':
      return others.length === 0 && isExecute(first)
        ? expressionAt(node)`${node.expression}(${expressionAt(first)`($sent) => ${first}($sent)`})`
        : node;
    case 'gen': {
      const steps = node.arguments.at(-1);
      return isGenerator(steps) ? expressionAt(node)`${node.expression}(${asyncFunction(file, steps, [])})` : node;
    }
    case 'fn':
    case 'fnUntraced':
      return isCallback(first) ? plainFunction(file, node, first, others) : node;
    case 'tryPromise':
      return ts.isObjectLiteralExpression(first) ? withTaskFirst(node, first) : node;
    case 'acquireRelease':
      // `export const lock = Effect.acquireRelease(…)` only describes the lock, so the rest of the module does not run under it.
      return others[0] === undefined || !isInFunction ? node : scopedResource(file, node, first, others[0]);
    case 'acquireUseRelease':
      return others[0] === undefined || others[1] === undefined ? node : usedResource(file, node, first, others[0], others[1]);
    default:
      return node;
  }
}

/** `Effect.tryPromise(load, { catch: explain })` for `Effect.tryPromise({ try: load, catch: explain })`. */
function withTaskFirst(node: ts.CallExpression, options: ts.ObjectLiteralExpression): ts.Expression {
  const member = options.properties.filter(ts.isPropertyAssignment).find(({ name }) => isName(name, 'try'));
  if (member === undefined) return node;
  const task = member.initializer;
  const others = ts.setTextRange(ts.factory.createNodeArray(options.properties.filter((one) => one !== member)), options.properties);
  return expressionAt(node)`${node.expression}(${task}, ${ts.factory.updateObjectLiteralExpression(options, others)})`;
}

const isExecute = (node: ts.Expression): boolean => ts.isPropertyAccessExpression(node) && isName(node.name, 'execute');

/** `client.execute(request).pipe(retry)` for `request.pipe(client.execute, retry)`. */
function withExecution(node: ts.Expression): ts.Expression | undefined {
  const [source, ...operators] = pipeOf(node);
  const position = operators.findIndex(isExecute);
  const execute = operators[position];
  if (execute === undefined) return undefined;
  const request = piped({ pos: node.pos, end: execute.pos }, source, operators.slice(0, position));
  return piped(node, expressionAt(between(node, execute))`${execute}(${request})`, operators.slice(position + 1));
}

function piped(range: ts.TextRange, source: ts.Expression, operators: readonly ts.Expression[]): ts.Expression {
  return operators.length === 0 ? source : expressionAt(range)`${expressionAt(source)`${source}.pipe`}(${operators})`;
}

function isGenerator(node: ts.Node | undefined): node is ts.FunctionExpression {
  return node !== undefined && ts.isFunctionExpression(node) && node.asteriskToken !== undefined;
}

/** `function* () { yield* load(); }` as `async () => { await load(); }`. */
function asyncFunction(file: EffectFile, generator: ts.FunctionExpression, parameters: readonly ts.ParameterDeclaration[]): ts.Expression {
  const failureOf = (node: ts.Node): ts.Expression | undefined => {
    const outcome = ts.isExpressionStatement(node) || ts.isReturnStatement(node) ? node.expression : undefined;
    const effect = outcome !== undefined && ts.isYieldExpression(outcome) ? outcome.expression : undefined;
    if (effect === undefined || ts.isNewExpression(effect)) return effect;
    return ts.isCallExpression(effect) && ['fail', 'die'].includes(functionOf(file, effect)) ? effect.arguments[0] : undefined;
  };
  const visit = (node: ts.Node): ts.Node => {
    if (ts.isFunctionLike(node)) return node;
    const failure = failureOf(node);
    if (failure !== undefined) return statementsAt(node)`throw ${visit(failure)};`[0] as ts.Statement;
    const visited = visitChildren(node, visit);
    return ts.isYieldExpression(visited) && visited.expression !== undefined ? run(file, visited.expression) : visited;
  };
  const { statements } = visit(generator.body) as ts.Block;
  return expressionAt(generator)`async (${parameters}) => { ${statements}; }`;
}

/** `Effect.fn('load')(function* (id) { … }, retry)` is `(id) => Effect.gen(function* () { … }).pipe(retry)`. */
function plainFunction(file: EffectFile, node: ts.CallExpression, body: Callback, operators: readonly ts.Expression[]): ts.Expression {
  const parameters = body.parameters.filter(({ name }) => !isName(name, 'this'));
  if (isGenerator(body) && operators.length === 0) return asyncFunction(file, body, parameters);
  const namespace = memberOf(file, node)?.expression as ts.Expression;
  const statements = ts.isBlock(body.body) ? body.body.statements : statementsAt(body.body)`return ${body.body};`;
  const steps = isGenerator(body) ? asyncFunction(file, body, []) : expressionAt(body)`() => { ${statements}; }`;
  return expressionAt(node)`(${parameters}) => ${piped(node, expressionAt(body)`${namespace}.gen(${steps})`, operators)}`;
}

/** Operators that change neither the result nor how often or how long the effect runs. */
const TRANSPARENT = new Set(['orDie', 'mapError', 'tapError', 'withSpan', 'annotateLogs', 'asVoid', 'uninterruptible']);

function pipeOf(node: ts.Expression): readonly [source: ts.Expression, ...operators: ts.Expression[]] {
  const effect = unwrap(node);
  const isPipe = ts.isCallExpression(effect) && ts.isPropertyAccessExpression(effect.expression) && isName(effect.expression.name, 'pipe');
  return isPipe ? [...pipeOf(effect.expression.expression), ...effect.arguments] : [effect];
}

/** The expression that runs the effect and gives its result: `await load()` for `Effect.promise(() => load())`. */
function run(file: EffectFile, effect: ts.Expression): ts.Expression {
  const [source, ...operators] = pipeOf(effect);
  const inlined = operators.every((one) => TRANSPARENT.has(functionOf(file, one))) ? runInPlace(file, source) : undefined;
  return inlined === undefined ? expressionAt(effect)`await ${effect}` : beside(operators, inlined);
}

/** Keeps the calls in expressions whose values no longer matter. */
function beside(others: readonly ts.Expression[], result: ts.Expression): ts.Expression {
  return others.length === 0 ? result : expressionAt(result)`([${others}], ${result})`;
}

function runInPlace(file: EffectFile, effect: ts.Expression): ts.Expression | undefined {
  if (!ts.isCallExpression(effect)) return undefined;
  const [given] = effect.arguments;
  const name = functionOf(file, effect);
  if (given === undefined) return undefined;
  if (name === 'succeed') return given;
  if (name === 'sync' && ts.isArrowFunction(given) && !ts.isBlock(given.body)) return given.body;
  if (name === 'scoped') return run(file, given);
  if (name === 'addFinalizer') return expressionAt(effect)`({ '${ASYNC_DISPOSE}': ${given} })`;
  if (!['promise', 'tryPromise'].includes(name)) return undefined;
  // A task that takes the signal remains a callback, so that the catalog can say what aborts it.
  if (!isCallback(given) || given.parameters.length > 0 || given.name !== undefined) return undefined;
  return beside(effect.arguments.slice(1), expressionAt(effect)`await Promise.try(${given})`);
}

/** Calls a function that returns an effect, and runs that. */
function runCall(file: EffectFile, fn: ts.Expression, ...names: readonly string[]): ts.Expression {
  // In `(key, work) => Effect.acquireUseRelease(take(key), () => work, release)`, the effect `work` is what a callback would be.
  return awaitedCall(fn, names, (body) => (ts.isIdentifier(body) ? expressionAt(body)`await ${body}()` : runSteps(file, body)));
}

/** Like `run`, but also inlines a generator, so that its steps belong to the function that holds the resource. */
function runSteps(file: EffectFile, effect: ts.Expression): ts.Expression {
  const [steps] = ts.isCallExpression(effect) && functionOf(file, effect) === 'gen' ? effect.arguments : [];
  return isCallback(steps) ? awaitedCall(steps, []) : run(file, effect);
}

/** Declares `$resource`. Unlike `run`, this inlines under any operator, since a lock must be taken in the function that holds it. */
function acquisition(file: EffectFile, effect: ts.Expression, keyword: 'const' | 'await using'): readonly ts.Statement[] {
  const [source, ...operators] = pipeOf(effect);
  const statements = [...statementsAt(source)`${keyword} $step0 = ${runSteps(file, source)};`];
  let result = '$step0';
  const others: ts.Expression[] = [];
  for (const operator of operators) {
    const name = functionOf(file, operator);
    const [fn, ...more] = ts.isCallExpression(operator) ? operator.arguments : [];
    if (isCallback(fn) && name === 'filterOrFail') {
      statements.push(...statementsAt(operator)`if (!${awaitedCall(fn, [result])}) throw [${more}];`);
    } else if (isCallback(fn) && ['flatMap', 'andThen', 'map'].includes(name)) {
      const next = `$step${String(statements.length)}`;
      statements.push(...statementsAt(operator)`${keyword} ${next} = ${awaitedCall(fn, [result], (body) => runSteps(file, body))};`);
      result = next;
    } else others.push(operator);
  }
  const applied = others.length === 0 ? [] : statementsAt(between(source, effect))`$step0.pipe(${others});`;
  return [...statements, ...applied, ...statementsAt(endOf(effect))`const $resource = ${result};`];
}

/** The resource is released when its scope closes, and not at the end of this block. So it gets a disposer, and no `finally`. */
function scopedResource(file: EffectFile, node: ts.CallExpression, acquire: ts.Expression, release: ts.Expression): ts.Expression {
  const disposer = expressionAt(release)`({ '${ASYNC_DISPOSE}': async () => ${runCall(file, release, '$resource')} })`;
  return expressionAt(node)`Promise.try(async () => { ${acquisition(file, acquire, 'await using')}; return $resource ?? ${disposer}; })`;
}

function usedResource(file: EffectFile, node: ts.Node, acquire: ts.Expression, use: ts.Expression, release: ts.Expression): ts.Expression {
  const work = statementsAt(use)`${runCall(file, use, '$resource')};`;
  const cleanup = statementsAt(release)`${runCall(file, release, '$resource')};`;
  const guarded = statementsAt(between(use, release))`try { ${work}; } finally { ${cleanup}; }`;
  return expressionAt(node)`Promise.try(async () => { ${acquisition(file, acquire, 'const')}; ${guarded}; })`;
}
