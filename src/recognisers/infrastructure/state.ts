/** Answers the evaluator from what a trace has done so far: arguments, call results, loop elements and written fields. */
import { posix } from 'node:path';
import { endsAfter, startsBefore, type FileUnit, type Span, type Value, type ValueId } from '../../link/ir/index.ts';
import { absent, choose, createCatalogIndex, createProgram, frameOf, lineage, outermostFrame } from '../../link/values/index.ts';
import type { Abstract, Frame, FunctionValue, Program, ProgramSource, Ref } from '../../link/values/index.ts';
import { constant, Heap, NOT_STATIC, textOf } from './heap.ts';

/** One execution of a module, a function or a loop body. */
export interface Scope {
  readonly unit: FileUnit;
  readonly frame: Frame;
  readonly span: Span;
  readonly args: readonly Abstract[];
  /** The results of the calls made so far. */
  readonly results: Map<ValueId, Abstract>;
  readonly element?: { readonly of: ValueId | undefined; readonly value: Abstract };
}

export class State {
  /** A program of its own, because its answers hold for this trace only. */
  readonly program: Program;
  readonly heap: Heap;
  readonly modules = new Map<FileUnit, Scope>();
  readonly #scopes = new Map<Frame | undefined, Scope>();
  readonly #stage: string | undefined;
  readonly #callGetter: (getter: FunctionValue) => Abstract;

  constructor({ facts, binder }: ProgramSource, stage: string | undefined, callGetter: (getter: FunctionValue) => Abstract) {
    this.program = createProgram({
      facts: (path) => (path === '' ? undefined : facts(path)),
      binder,
      catalog: createCatalogIndex([]),
      files: undefined,
      override: (ref, value) => this.#valueOf(ref, value),
    });
    this.heap = new Heap(this.program);
    this.#stage = stage;
    this.#callGetter = callGetter;
  }

  /** A scope for a call of the function, or for one iteration of a loop in it. */
  open(fn: Omit<FunctionValue, 'is'>, rest: Pick<Scope, 'span' | 'args' | 'element'>): Scope {
    const { unit } = fn;
    const parent = fn.frame ?? this.modules.get(unit)?.frame;
    const frame = { ...outermostFrame({ unit, function: fn.function, receiver: fn.receiver ?? parent?.receiver }), parent };
    const scope = { ...rest, unit, frame, results: new Map<ValueId, Abstract>() };
    this.#scopes.set(frame, scope);
    return scope;
  }

  evaluate({ unit, frame }: Scope, id: ValueId | undefined): Abstract {
    return id === undefined ? absent : this.program.evaluate({ unit, id, frame });
  }

  /** The name in `object.name` or `object[name]`. */
  keyOf(scope: Scope, property: string | ValueId): string | undefined {
    return typeof property === 'string' ? property : textOf(this.evaluate(scope, property));
  }

  member(object: Abstract, name: string): Abstract {
    const { heap, program } = this;
    if (object.is === 'choice') return choose(object.options.map((option) => this.member(option, name)));
    if (object.is === 'constant' && name === 'pathname' && String(object.value).startsWith('/')) return object;
    const items = heap.itemsOf(object);
    if (items?.includes(NOT_STATIC) === true) return NOT_STATIC;
    if (items) return name === 'length' ? constant(items.length) : (items[Number(name)] ?? NOT_STATIC);
    const contents = heap.contentsOf(object);
    const own = contents?.fields.get(name)?.value ?? this.#method(object, name);
    if (own) return own;
    const { root, members = [] } = heap.referenceOf(object) ?? {};
    if (this.#stage !== undefined && (typeof root === 'number' || root === '$app')) {
      // `stack.stage`, `$app.stage`, `app.local`, `app.mode`
      const setting = new Map<string, string | boolean>([
        ['stage', this.#stage],
        ['local', false],
        ['mode', 'deploy'],
      ]).get(name);
      if (setting !== undefined) return constant(setting);
    }
    if (typeof root === 'number') return heap.reference({ root, members: [...members, name] });
    if (contents) return contents.open ? NOT_STATIC : absent;
    return program.property(object, name);
  }

  #method(receiver: Abstract, name: string): Abstract | undefined {
    for (const [{ unit }, { methods }] of receiver.is === 'instance' ? lineage(this.program, receiver) : []) {
      const method = methods.findLast((one) => one.name === name && !one.static && one.kind !== 'setter');
      if (method === undefined) continue;
      const fn = { is: 'function', unit, function: method.function, receiver } as const;
      return method.kind === 'getter' ? this.#callGetter(fn) : fn;
    }
    return undefined;
  }

  #valueOf(ref: Ref, value: Value): Abstract | undefined {
    const scope = this.#scopes.get(ref.frame) ?? this.modules.get(ref.unit);
    if (scope === undefined) return undefined;
    if (ref.frame === undefined) return this.evaluate(scope, ref.id);
    const outer = this.#scopes.get(scope.frame.parent);
    const inOuterScope = (): Abstract => (outer ? this.evaluate(outer, ref.id) : NOT_STATIC);
    switch (value.kind) {
      case 'object':
      case 'array':
      case 'rest':
        // A literal has one identity, in the scope that contains it.
        return outer && (startsBefore(value, scope) || endsAfter(value, scope)) ? inOuterScope() : undefined;
      case 'result':
        return scope.results.get(ref.id) ?? inOuterScope();
      case 'element':
        return scope.element?.of === value.of ? scope.element.value : inOuterScope();
      case 'this':
        return scope.frame.receiver;
      case 'parameter': {
        const args = this.#scopes.get(frameOf(ref.frame, ref.unit, value.function))?.args;
        if (args === undefined) return NOT_STATIC;
        return value.rest ? this.heap.list(args.slice(value.index)) : (args[value.index] ?? absent);
      }
      case 'member': {
        const name = this.keyOf(scope, value.property);
        const object = this.evaluate(scope, value.object);
        if (name === undefined) return NOT_STATIC;
        const isMeta = object.is === 'unknown' && object.reason === 'import.meta';
        return isMeta ? moduleConstant(ref.unit, name === 'url' ? '__filename' : `__${name}`) : this.member(object, name);
      }
      case 'global':
        return moduleConstant(ref.unit, value.name);
      case 'choice':
        return value.operator === '??' || value.operator === '||' ? this.#fallback(scope, value.options) : undefined;
      default:
        return undefined;
    }
  }

  /** The default in `process.env.STAGE ?? 'dev'` says nothing about production, so it must decide no condition. */
  #fallback(scope: Scope, [given]: readonly ValueId[]): Abstract | undefined {
    return ['environment', 'external', 'unknown'].includes(this.evaluate(scope, given).is) ? NOT_STATIC : undefined;
  }
}

function moduleConstant({ path }: FileUnit, name: string): Abstract | undefined {
  if (name === '__dirname') return constant(posix.dirname(`/${path}`));
  if (name === '__filename') return constant(`/${path}`);
  return name === '$dev' ? constant(false) : undefined;
}
