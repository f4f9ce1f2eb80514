/** What the code of an election runs, and which variables and fields it shares between its callbacks. */
import type { FunctionRef } from '../../../link/callgraph/index.ts';
import { search, sourcesOf } from '../../../link/dataflow/index.ts';
import { contains, EXPRESSION, functionBody, isRegion, nodesIn, testOfRegion } from '../../../link/ir/index.ts';
import type { Block, FileUnit, Node, ValueId, WriteEvent } from '../../../link/ir/index.ts';
import { argumentsFrom, possibleValuesOf, projectCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import { isLog } from '../../errors/index.ts';

export interface Code {
  readonly unit: FileUnit;
  readonly block: Block;
}

export interface NodeRef {
  readonly unit: FileUnit;
  readonly node: Node;
}

export const LISTENER_METHODS = ['on', 'once', 'addListener', 'prependListener'];

export function codeOf({ unit, function: id }: FunctionRef): Code {
  return { unit, block: functionBody(unit, id) };
}

/** The project functions that a call receives as arguments. */
export function callbacksOf(program: Program, ref: CallRef): readonly FunctionRef[] {
  return argumentsFrom(program, ref, 0)
    .flatMap(possibleValuesOf)
    .filter((value) => value.is === 'function');
}

/** The nodes of the code, of its callees and of their callbacks. Log statements and event listeners are left out. */
export function reachableNodes(program: Program, starts: readonly Code[]): readonly NodeRef[] {
  const nodes: NodeRef[] = [];
  search(starts, {
    key: ({ block }) => block,
    next: (code) => {
      const own = withoutLogs(program, code);
      nodes.push(...own);
      return callsAmong(own).flatMap((ref) => {
        const callbacks = LISTENER_METHODS.includes(ref.unit.callName(ref.call)) ? [] : callbacksOf(program, ref);
        return [...projectCallees(program, ref), ...callbacks].map(codeOf);
      });
    },
  });
  return nodes;
}

/** A call that formats an argument, such as `String(error)`, is part of the log statement. */
export function withoutLogs(program: Program, { unit, block }: Code): readonly NodeRef[] {
  const nodes = nodesIn(block);
  const logs = nodes.filter((node) => node.kind === 'call' && isLog(program, unit, node));
  return nodes.filter((node) => !logs.some((log) => contains(log.span, node.span))).map((node) => ({ unit, node }));
}

export function callsAmong(nodes: readonly NodeRef[]): readonly CallRef[] {
  return nodes.flatMap(({ unit, node }) => (node.kind === 'call' ? [{ unit, call: node }] : []));
}

/** `isLeader` for `isLeader = …` and for `this.isLeader = …`. Empty for a computed member. */
export function assignedName(unit: FileUnit, { target }: WriteEvent): string {
  if (target.kind === 'binding') return unit.binding(target.binding)?.name ?? '';
  return typeof target.property === 'string' ? target.property : '';
}

/** The variables, fields and functions that an expression names. */
export function namesRead(unit: FileUnit, id: ValueId | undefined): readonly string[] {
  return sourcesOf(unit, id, { edges: EXPRESSION }).ids.flatMap((source) => unit.identifier(source) ?? []);
}

/** The names that a node tests, or returns for its caller to test. */
export function namesTested({ unit, node }: NodeRef): readonly string[] {
  if (node.kind === 'return') return namesRead(unit, node.value);
  if (node.kind === 'loop') return namesRead(unit, node.test);
  return isRegion(node) ? namesRead(unit, testOfRegion(node)) : [];
}
