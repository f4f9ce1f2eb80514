/** Which columns an SQL expression computes with. */

/** A bracket or a `CASE`. Its terms are separated by commas, comparisons and keywords. */
interface Group {
  hasColumn: boolean;
  term: { hasColumn?: boolean; hasOperator?: boolean };
}

const PARTS = /\w+|[-#]>>?|-(?=\s*[\w?$(])|[+*(),<=>]/g;
const SEPARATORS = new Set([',', '<', '=', '>', 'when', 'then', 'else', 'and', 'or']);

/** True for `n` in `COALESCE(n, 0) + 1`, and false in `CASE WHEN open THEN total - 1 ELSE n END`. Subqueries are not read. */
export function isArithmeticOperand(expression: string, isColumn: (word: string) => boolean): boolean {
  const [code = ''] = expression
    .replaceAll(/'[^']*'/g, '')
    .toLowerCase()
    .split(/\bselect\b/);
  const outer: Group[] = [];
  let group: Group = { hasColumn: false, term: {} };
  for (const [part] of code.matchAll(PARTS)) {
    const closes = part === ')' || (part === 'end' && !isColumn(part));
    const givesColumn = closes ? group.hasColumn : isColumn(part);
    if (part === '(' || part === 'case') {
      outer.push(group);
      group = { hasColumn: false, term: {} };
    } else if (closes) group = outer.pop() ?? group;
    else if (SEPARATORS.has(part)) group.term = {};
    else if (['+', '-', '*'].includes(part)) group.term.hasOperator = true;
    if (givesColumn) group.hasColumn = group.term.hasColumn = true;
    if (group.term.hasColumn === true && group.term.hasOperator === true) return true;
  }
  return false;
}
