// The words that SQL text begins with.

export const DATA_STATEMENT = /^\s*(select|insert|update|delete|with)\s/i;
export const ANY_STATEMENT = /^\s*(?:with\b[\s\S]*\b)?(select|insert|update|delete|truncate|begin|start|commit|rollback|set|savepoint)\b/i;

/** A verb with its clause or a function call, which tells `UPDATE users SET …` from a label such as `update users`. */
export function isSqlStatement(text: string): boolean {
  return DATA_STATEMENT.test(text) && /\s(?:from|into|set)\s|\w\(/i.test(text);
}
