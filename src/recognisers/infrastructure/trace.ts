/** Follows a CDK or SST program from its entry files and records its library calls. Nothing is executed. */
import {
  contains,
  locate,
  type CallEvent,
  type ClassFacts,
  type Event,
  type FileUnit,
  type Span,
  type WriteEvent,
} from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { absent, builtinResult, choose, classAt, moduleExportsValue } from '../../link/values/index.ts';
import type { Abstract, FunctionValue, ProgramSource } from '../../link/values/index.ts';
import { ControlFlow } from './control-flow.ts';
import type { InfrastructureTrace, LibraryCall, LibraryReference, SourceLine, TraceRequest } from './facts.ts';
import { NOT_STATIC } from './heap.ts';
import { standardFunction, standardMethod, type StandardCall } from './standard-library.ts';
import { State, type Scope } from './state.ts';
import { staticValue } from './static-value.ts';

const UNRESOLVED: LibraryReference = { root: '', members: [] };

/** The library calls of the program, as far as its source determines them. */
export function traceInfrastructure(source: ProgramSource, request: TraceRequest): InfrastructureTrace {
  return new Tracer(source, request).trace();
}

class Tracer {
  readonly #request: TraceRequest;
  readonly #state: State;
  readonly #flow: ControlFlow;
  readonly #calls: LibraryCall[] = [];
  /** What the stack functions of SST returned, by `stackKey`. */
  readonly #stacks = new Map<string, Abstract>();
  readonly #active: FunctionValue[] = [];
  #complete = true;

  constructor(source: ProgramSource, request: TraceRequest) {
    this.#request = request;
    this.#state = new State(source, request.stage, (getter) => this.#invoke(getter, []));
    this.#flow = new ControlFlow(this.#state, (scope, event) => {
      this.#visit(scope, event);
    });
  }

  trace(): InfrastructureTrace {
    const finished = this.#state.program.effort.within('infrastructure', () => {
      for (const path of this.#request.entries) {
        this.#load(path);
        if (this.#request.stage !== undefined) this.#startSst(path);
        if (this.#request.configures !== undefined) this.#configure(path, this.#request.configures);
      }
      return this.#complete;
    });
    return { calls: this.#calls, files: [...this.#state.modules.keys()].map(({ path }) => path), complete: finished === true };
  }

  /** `export default function (app) {}`, `export default { stacks(app) {} }`, `export default $config({ run() {} })`. */
  #startSst(path: string): void {
    const config = this.#state.member({ is: 'namespace', path }, 'default');
    const main = [config, this.#state.member(config, 'stacks'), this.#state.member(config, 'run')].find((one) => one.is === 'function');
    const app = this.#record({ path, line: 1 }, 'new', { root: 'sst', members: ['/constructs', 'App'] }, []);
    if (main) this.#invoke(main, [this.#state.heap.instance(app)]);
  }

  /** `module.exports = { … }`, `export default (env) => ({ … })`. */
  #configure(path: string, tool: string): void {
    const exported = this.#state.member({ is: 'namespace', path }, 'default');
    const config = exported.is === 'function' ? this.#invoke(exported, [NOT_STATIC, NOT_STATIC]) : exported;
    const entry = this.#state.member(config, 'entry');
    if (entry.is === 'function') this.#setField(config, 'entry', this.#invoke(entry, []));
    this.#record({ path, line: 1 }, 'call', { root: tool, members: [] }, [config]);
  }

  #load(path: string): void {
    const { program, modules } = this.#state;
    const unit = program.unit(path);
    const top = unit?.facts.functions.find(({ kind }) => kind === 'module');
    if (unit?.facts.syntaxErrors.length !== 0) this.#complete = false;
    if (unit === undefined || top === undefined || modules.has(unit)) return;
    const scope = this.#state.open({ unit, function: top.id }, { span: top.span, args: [] });
    modules.set(unit, scope);
    for (const { specifier, kind, typeOnly } of unit.facts.imports) {
      const target = kind === 'dynamic' || typeOnly ? undefined : program.binder.resolve(path, specifier);
      if (target?.kind === 'file') this.#load(target.path);
    }
    this.#flow.run(scope, top.body);
  }

  #visit(scope: Scope, event: Event): void {
    if (event.kind === 'call') scope.results.set(event.result, this.#call(scope, event));
    if (event.kind === 'write') this.#write(scope, event);
    if (event.kind !== 'await') return;
    // `await import('./infra/api')`, alone or in `Promise.all`
    const awaited = this.#state.evaluate(scope, event.value);
    for (const one of this.#state.heap.itemsOf(awaited) ?? [awaited]) if (one.is === 'namespace' && one.path !== '') this.#load(one.path);
  }

  #write(scope: Scope, { target, value: id, span }: WriteEvent): void {
    if (target.kind !== 'member') return;
    const object = this.#state.evaluate(scope, target.object);
    const key = this.#state.keyOf(scope, target.property);
    const value = this.#state.evaluate(scope, id);
    const at = lineAt(scope.unit, span);
    const contents = this.#state.heap.contentsOf(object);
    if (contents === undefined) {
      const owner = this.#state.heap.referenceOf(object);
      if (typeof owner?.root === 'number') this.#record(at, 'assignment', { ...owner, members: [...owner.members, key ?? ''] }, [value]);
    } else if (key === undefined) {
      contents.open = true;
    } else {
      // An instance that is itself conditional still has the fields that its constructor sets.
      const before = contents.fields.get(key)?.value ?? absent;
      const isCertain = !this.#flow.conditional || (before === absent && object.is === 'instance' && value.is === 'namespace');
      contents.fields.set(key, { value: isCertain ? value : choose([before, value]), at });
    }
  }

  #call(scope: Scope, call: CallEvent): Abstract {
    const state = this.#state;
    const { unit, frame } = scope;
    const at = lineAt(unit, call.span);
    const args = call.arguments.flatMap(({ value: id, spread }) => {
      const value = state.evaluate(scope, id);
      return spread ? (state.heap.itemsOf(value) ?? [NOT_STATIC]) : [value];
    });
    const written = unit.callee(call);
    if (written?.kind === 'super') {
      const own = unit.class(written.class);
      if (own && frame.receiver) this.#initialise(unit, own, frame.receiver, args, at);
      return absent;
    }
    const method = written?.kind === 'member' ? state.keyOf(scope, written.property) : undefined;
    const receiver = written?.kind === 'member' ? state.evaluate(scope, written.object) : absent;
    const standard = this.#standardCall(unit, args);
    const ofMethod = standardMethod(receiver, method ?? '', standard);
    if (ofMethod) return ofMethod;

    const named = state.evaluate(scope, call.callee);
    const callee = named.is === 'namespace' ? (moduleExportsValue(state.program, named.path) ?? named) : named;
    if (callee.is === 'function') return this.#invoke(callee, args);
    if (callee.is === 'class') {
      const instance = state.heap.object({ is: 'instance', unit: callee.unit, class: callee.class });
      this.#construct(callee, instance, args, at);
      return instance;
    }
    const reference = state.heap.referenceOf(callee) ?? { root: '', members: [method ?? ''] };
    const name = [reference.root, ...reference.members].join('.');
    if (name === '$config' || name === 'Promise.all' || name.endsWith('.defineConfig')) return args[0] ?? absent;
    const known = standardFunction(name, standard) ?? builtinResult(state.program, { unit, call, frame }, name);
    return known.is === 'unknown' ? this.#callLibrary(at, call, reference, args) : known;
  }

  #standardCall({ path }: FileUnit, args: readonly Abstract[]): StandardCall {
    const [first] = args;
    const callback = (given: readonly Abstract[]): Abstract =>
      first?.is === 'function' ? this.#flow.conditionalIf(given[0] === NOT_STATIC, () => this.#invoke(first, given)) : NOT_STATIC;
    return { heap: this.#state.heap, args, file: path, directory: this.#request.directory, conditional: this.#flow.conditional, callback };
  }

  #callLibrary(at: SourceLine, { construct }: CallEvent, callee: LibraryReference, args: readonly Abstract[]): Abstract {
    const { heap } = this.#state;
    const result = this.#record(at, construct ? 'new' : 'call', callee, args);
    const [first] = args;
    const method = callee.members.at(-1);
    // SST: `app.stack(Storage)` calls the function, and `use(Storage)` gives what it returned.
    if (first?.is === 'function' && (method === 'use' || method === 'dependsOn')) return this.#stacks.get(stackKey(first)) ?? NOT_STATIC;
    if (first?.is === 'function' && method === 'stack') {
      this.#stacks.set(stackKey(first), this.#invoke(first, [heap.instance(result)]));
      return heap.instance({ root: callee.root, members: [] });
    }
    for (const callback of args.filter((one) => one.is === 'function')) {
      const unknowns = callback.unit.function(callback.function)?.parameters.map(() => NOT_STATIC) ?? [];
      this.#flow.conditionalIf(true, () => this.#invoke(callback, unknowns));
    }
    if (callee.root === '') return NOT_STATIC;
    // `props.timeout ?? Duration.seconds(30)` is decided only if a duration is known to be an object.
    return construct || callee.members.includes('Duration') ? heap.instance(result) : heap.reference(result);
  }

  #record(at: SourceLine, form: LibraryCall['form'], callee: LibraryReference, args: readonly Abstract[]): LibraryReference {
    const { program, heap } = this.#state;
    const copies = args.map((value) => staticValue(program, heap, value, at));
    return { root: this.#calls.push({ at, form, callee, arguments: copies, conditional: this.#flow.conditional }) - 1, members: [] };
  }

  #invoke(fn: FunctionValue, args: readonly Abstract[], result?: number): Abstract {
    const facts = fn.unit.function(fn.function);
    const depth = this.#active.filter((one) => one.unit === fn.unit && one.function === fn.function).length;
    // Recursion under a condition that is not static would only repeat the conditional calls already recorded.
    if (facts === undefined || (depth > 0 && this.#flow.conditional)) return NOT_STATIC;
    if (depth > limits.infrastructure.recursion) {
      this.#complete = false;
      return NOT_STATIC;
    }
    const scope = this.#state.open(fn, { span: facts.span, args });
    for (const [index, { name = '', field, initialiser }] of facts.parameters.entries()) {
      const given = args[index] ?? absent;
      if (field) this.#setField(fn.receiver, name, given.is === 'undefined' ? this.#state.evaluate(scope, initialiser) : given);
    }
    this.#active.push(fn);
    const owner = facts.kind === 'constructor' ? fn.unit.class(facts.class) : undefined;
    if (owner && owner.extends === undefined && fn.receiver) {
      this.#initialise(fn.unit, owner, fn.receiver, [], lineAt(fn.unit, facts.span));
    }
    const returned = this.#flow.run(scope, facts.body);
    this.#active.pop();
    return result === undefined ? returned : this.#state.evaluate(scope, result);
  }

  #construct(type: Abstract, instance: Abstract, args: readonly Abstract[], at: SourceLine): void {
    const { heap } = this.#state;
    const facts = type.is === 'class' ? type.unit.class(type.class) : undefined;
    if (type.is !== 'class' || facts === undefined) {
      heap.instance(this.#record(at, 'new', heap.referenceOf(type) ?? UNRESOLVED, args), instance);
      return;
    }
    const { unit, frame } = type;
    const id = facts.constructor_;
    if (id === undefined) this.#initialise(unit, facts, instance, args, at);
    else this.#invoke({ is: 'function', unit, function: id, frame, receiver: instance }, args);
  }

  /** The constructor of the superclass, then the field initialisers. */
  #initialise(unit: FileUnit, facts: ClassFacts, instance: Abstract, args: readonly Abstract[], at: SourceLine): void {
    const { program } = this.#state;
    if (facts.extends !== undefined) this.#construct(classAt(program, unit, facts.extends), instance, args, at);
    for (const { name, initialiser, span, parameter } of facts.fields.filter((field) => !field.static)) {
      if (parameter !== undefined) continue;
      const body = unit.facts.functions.find((one) => one.kind === 'field' && contains(span, one.span));
      const value = body && this.#invoke({ is: 'function', unit, function: body.id, receiver: instance }, [], initialiser);
      if (initialiser !== undefined) this.#setField(instance, name, value ?? program.evaluate({ unit, id: initialiser }));
    }
  }

  #setField(instance: Abstract | undefined, name: string, value: Abstract): void {
    if (instance) this.#state.heap.contentsOf(instance)?.fields.set(name, { value });
  }
}

function stackKey({ unit, function: id }: FunctionValue): string {
  return `${unit.path}:${id}`;
}

function lineAt(unit: FileUnit, span: Span): SourceLine {
  return { path: unit.path, line: locate(unit, span).start.line };
}
