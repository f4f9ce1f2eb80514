// The words that SQL text begins with.

export const STARTS_WITH_DATA_VERB = /^\s*(select|insert|update|delete|with)\s/i;
export const ANY_STATEMENT = /^\s*(?:with\b[\s\S]*\b)?(select|insert|update|delete|truncate|begin|start|commit|rollback|set|savepoint)\b/i;

/** A verb with its clause or a function call, which tells `UPDATE users SET …` from a label such as `update users`. */
export function isSqlStatement(text: string): boolean {
  return STARTS_WITH_DATA_VERB.test(text) && /\s(?:from|into|set)\s|\w\(/i.test(text);
}
