/** One file's facts, and the accessors through which they are read. */
import type {
  BindingFacts,
  BindingId,
  CallEvent,
  CallId,
  ClassFacts,
  ClassId,
  FileFacts,
  FunctionFacts,
  FunctionId,
  Span,
  Value,
  ValueId,
} from '../../extract/file-facts.ts';
import type { Location, Position } from '../program-facts.ts';
import { indexFile, type FileIndex, type MemberWrite } from './file-index.ts';
import { heightsOf } from './heights.ts';
import { wordIn } from './word.ts';

/**
 * Programs share a unit, so it must hold nothing that depends on another file.
 * Every accessor takes `undefined` and then finds nothing, so they chain: `unit.callName(unit.callOf(unit.receiverId(call)))`.
 */
export class FileUnit {
  readonly path: string;
  readonly facts: FileFacts;
  #index: FileIndex | undefined;
  #heights: Uint16Array | undefined;

  constructor(path: string, facts: FileFacts) {
    this.path = path;
    this.facts = facts;
  }

  /** How deep each value is nested in the file. */
  get heights(): Uint16Array {
    return (this.#heights ??= heightsOf(this.facts));
  }

  get index(): FileIndex {
    return (this.#index ??= indexFile(this.facts));
  }

  value(id: ValueId | undefined): Value | undefined {
    return id === undefined ? undefined : this.facts.values[id];
  }

  function(id: FunctionId | undefined): FunctionFacts | undefined {
    return id === undefined ? undefined : this.facts.functions[id];
  }

  class(id: ClassId | undefined): ClassFacts | undefined {
    return id === undefined ? undefined : this.facts.classes[id];
  }

  binding(id: BindingId | undefined): BindingFacts | undefined {
    return id === undefined ? undefined : this.facts.bindings[id];
  }

  call(id: CallId | undefined): CallEvent | undefined {
    return id === undefined ? undefined : this.facts.calls[id];
  }

  /** The call that a value is the result of. */
  callOf(id: ValueId | undefined): CallEvent | undefined {
    const value = this.value(id);
    return value?.kind === 'result' ? this.call(value.call) : undefined;
  }

  /** The name of a member (`b` of `a.b`), import, global, function, parameter or reassignable variable. For a constant, see `variableNamesOf`. */
  identifier(id: ValueId | undefined): string | undefined {
    return id === undefined ? undefined : wordIn(this.facts, id);
  }

  /** The expression `a.b` of `a.b()`. */
  callee(call: CallEvent | undefined): Value | undefined {
    return this.value(call?.callee);
  }

  /** A negative position counts from the end. A spread counts as one argument. */
  argument(call: CallEvent | undefined, position: number): Value | undefined {
    return this.value(call?.arguments.at(position)?.value);
  }

  /** The expression `a` of `a.b()`. Undefined for a plain call. */
  receiver(call: CallEvent | undefined): Value | undefined {
    return this.value(this.receiverId(call));
  }

  receiverId(call: CallEvent | undefined): ValueId | undefined {
    const callee = this.callee(call);
    return callee?.kind === 'member' ? callee.object : undefined;
  }

  /** `get` of both `cache.get(key)` and `get(key)`. Empty if the callee has no name. */
  callName(call: CallEvent | undefined): string {
    return this.identifier(call?.callee) ?? '';
  }

  /** The name of a call that has a receiver. Empty for `get(key)`. */
  methodName(call: CallEvent | undefined): string {
    return this.receiverId(call) === undefined ? '' : this.callName(call);
  }

  /** The calls of a function, without those of its nested functions. */
  callsIn(fn: FunctionId | undefined): readonly CallEvent[] {
    return fn === undefined ? [] : (this.index.callsOf.get(fn) ?? []);
  }

  /** The last call that receives the function as an argument. */
  passedTo(fn: FunctionId | undefined): { readonly call: CallEvent; readonly position: number } | undefined {
    return fn === undefined ? undefined : this.index.passedTo.get(fn);
  }

  /** The assignments `object.property = …`. */
  writesTo(object: ValueId | undefined): readonly MemberWrite[] {
    return object === undefined ? [] : (this.index.memberWrites.get(object) ?? []);
  }
}

const units = new WeakMap<FileFacts, FileUnit>();

/** The same unit for as long as the facts live, so that its index and its local queries serve every program. */
export function unitOf(path: string, facts: FileFacts): FileUnit {
  let unit = units.get(facts);
  if (unit?.path !== path) units.set(facts, (unit = new FileUnit(path, facts)));
  return unit;
}

/** Converts a span of offsets to a location with a path, lines and columns. */
export function locate(unit: FileUnit, span: Span): Location {
  return { path: unit.path, start: positionAt(unit.facts.lineStarts, span[0]), end: positionAt(unit.facts.lineStarts, span[1]) };
}

function positionAt(lineStarts: readonly number[], offset: number): Position {
  let low = 0;
  let high = lineStarts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((lineStarts[middle] ?? 0) <= offset) low = middle;
    else high = middle - 1;
  }
  return { line: low + 1, column: offset - (lineStarts[low] ?? 0) + 1, offset };
}
