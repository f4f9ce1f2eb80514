/** Bottom-up summaries of functions. Recursion in the analysed code is iterated to a fixpoint. */
import type { CallEvent, FunctionId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineFunctionQuery } from '../query/query.ts';
import type { CallRef, FunctionValue } from '../values/abstract.ts';
import { callees, type Callee } from '../values/callee.ts';
import type { Program } from '../values/program.ts';
import type { FunctionRef } from './callers.ts';

/** The part of the call graph that a summary covers. */
export interface EdgeFilter {
  /** The calls that count as those of a function: which of its nested functions are included. */
  readonly calls: (unit: FileUnit, id: FunctionId) => readonly CallEvent[];
  /** Resolves a call; by default `callees`. */
  readonly callees?: (program: Program, ref: CallRef) => readonly Callee[];
  /** Summarises a closure separately for each call that created it, so that captured arguments resolve. */
  readonly closures?: boolean;
  /** Follows `new` into the constructor. */
  readonly constructors?: boolean;
  /** Calls that contribute nothing and are not followed. */
  readonly barrier?: (ref: CallRef) => boolean;
}

export interface SummaryDefinition<V> {
  readonly edges: EdgeFilter;
  /** The summary of no calls, from which a cycle starts. */
  readonly empty: V;
  readonly join: (parts: readonly V[]) => V;
  /** After a call with such a value, the remaining calls of the function cannot change its summary. */
  readonly isFinal?: (value: V) => boolean;
  /** What one possible callee contributes. `body` summarises the function that it enters, or is `empty`. */
  readonly ofCallee: (program: Program, ref: CallRef, callee: Callee, body: V) => V;
  /** Replaces `join` for the possible callees of one call. */
  readonly ofCall?: (program: Program, ref: CallRef, parts: readonly V[], called: readonly Callee[]) => V;
  /** Replaces `join` for the calls of one function. */
  readonly ofFunction?: (program: Program, fn: FunctionValue, parts: readonly V[], calls: readonly CallEvent[]) => V;
}

export interface Summary<V> {
  readonly ofFunction: (program: Program, fn: FunctionValue) => V;
  readonly ofCall: (program: Program, ref: CallRef) => V;
}

/** Declares a summary, which is computed once for each function. */
export function defineSummary<V>(definition: SummaryDefinition<V>): Summary<V> {
  const { edges, empty, join, isFinal, ofCallee } = definition;

  const ofBody = defineFunctionQuery(
    (program: Program, fn: FunctionValue): V => {
      const calls = edges.calls(fn.unit, fn.function);
      const parts: V[] = [];
      for (const call of calls) {
        const part = ofCall(program, { unit: fn.unit, call, frame: fn.frame });
        parts.push(part);
        if (isFinal?.(part) === true) break;
      }
      return definition.ofFunction === undefined ? join(parts) : definition.ofFunction(program, fn, parts, calls);
    },
    { initial: empty },
  );

  function ofFunction(program: Program, fn: FunctionValue): V {
    return ofBody(program, edges.closures === true || fn.frame === undefined ? fn : withoutContext(fn));
  }

  function ofCall(program: Program, ref: CallRef): V {
    if (edges.barrier?.(ref) === true) return empty;
    const called = (edges.callees ?? callees)(program, ref);
    const parts = called.map((callee) => {
      const target = callee.is === 'class' && edges.constructors !== true ? undefined : functionEntered(callee);
      return ofCallee(program, ref, callee, target === undefined ? empty : ofFunction(program, target));
    });
    return definition.ofCall === undefined ? join(parts) : definition.ofCall(program, ref, parts, called);
  }

  return { ofFunction, ofCall };
}

/** The project function or constructor that a callee stands for. */
export function functionEntered(callee: Callee): FunctionValue | undefined {
  if (callee.is === 'function') return callee.fn;
  if (callee.is !== 'class') return undefined;
  const { unit } = callee.value;
  const id = unit.class(callee.value.class)?.constructor_;
  return id === undefined ? undefined : { is: 'function', unit, function: id };
}

/** The function without its receiver and closure. */
export function withoutContext({ unit, function: id }: FunctionRef): FunctionValue {
  return { is: 'function', unit, function: id };
}
