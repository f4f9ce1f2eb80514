/** Three-valued logic, for tests that the code decides only in part. */

/** Undefined: not known. */
export type Truth = boolean | undefined;

export function not(truth: Truth): Truth {
  return truth === undefined ? undefined : !truth;
}

/** One deciding operand is enough, even beside unknown ones. */
export function logical(operator: '&&' | '||', operands: readonly Truth[]): Truth {
  const deciding = operator === '||';
  if (operands.includes(deciding)) return deciding;
  return operands.includes(undefined) ? undefined : !deciding;
}
