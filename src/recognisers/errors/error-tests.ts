/** Finds tests of the error that a call resolves with: `const { data, error } = await load(); if (error) return [];`. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { ALIAS, atomsOf, functionBody, nodesIn, type Block, type FileUnit, type Span } from '../../link/ir/index.ts';

export interface ErrorTest {
  readonly span: Span;
  readonly then: Block;
  readonly errors: readonly number[];
  /** The values whose `error` is tested. */
  readonly sources: readonly number[];
}

/** The statements `if (error) …` and `if (error || !data) …` of a function. */
export function errorTests(unit: FileUnit, fn: number): readonly ErrorTest[] {
  return nodesIn(functionBody(unit, fn)).flatMap((node) => {
    if (node.kind !== 'branch' || node.form !== 'if') return [];
    const tested = atomsOf(unit.facts, node.test, false).flatMap(({ value: id, truth }) => {
      const value = unit.value(id);
      return !truth && value?.kind === 'member' && value.property === 'error' ? { id, result: value.object } : [];
    });
    const sources = sourcesOf(
      unit,
      tested.map(({ result }) => result),
      { edges: [...ALIAS, 'receiver'] },
    ).ids;
    return tested.length === 0 ? [] : { span: node.span, then: node.then, errors: tested.map(({ id }) => id), sources };
  });
}
