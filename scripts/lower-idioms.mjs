// Two idioms that the sources use everywhere are slow in V8 11 (Node 20). The build writes them another way, with the same meaning.
// - `list.flatMap(f)` has no fast path: every element is stored by a call into the runtime.
// - `{ ...one, more }` gets a hidden class of its own each time, which makes every place that reads it miss its inline cache.
import { fileURLToPath } from 'node:url';
import { RolldownMagicString } from 'rolldown';
import { parseSync, Visitor } from 'rolldown/utils';

const runtime = fileURLToPath(new URL('lowered-idioms.mjs', import.meta.url));

/** A plugin of the bundler, for the project's own sources. */
export const lowerIdioms = {
  name: 'lower-idioms',
  transform: {
    filter: { id: /\.ts$/, code: /\.\.\.|\.flatMap\(/ },
    handler: (code, id) => ({ code: lowered(code, id), map: null }),
  },
};

/** The module with the idioms replaced. */
export function lowered(code, id) {
  const text = new RolldownMagicString(code);
  new Visitor({
    'CallExpression:exit'(call) {
      const { callee, arguments: given } = call;
      if (callee.type !== 'MemberExpression' || callee.computed || callee.property.name !== 'flatMap' || given.length !== 1 || mayEndEarly(call)) return;
      text.prependRight(callee.start, 'loweredFlatMap(');
      text.update(code.lastIndexOf('.', callee.property.start), given[0].start, ', ');
    },
    'ObjectExpression:exit'({ start, end, properties: [first, ...others] }) {
      if (first?.type !== 'SpreadElement' || others.length === 0 || others.some(({ kind = 'init' }) => kind !== 'init')) return;
      text.update(start, first.start + '...'.length, 'Object.assign({}, ');
      text.prependRight(others[0].start, '{ ');
      text.appendLeft(end, ')');
    },
  }).visit(parseSync(id, code).program);
  return `import { loweredFlatMap } from ${JSON.stringify(runtime)}; ${text.toString()}`;
}

/** `a?.b.flatMap(f)` is not called where there is no `a`. */
function mayEndEarly(node) {
  return node !== undefined && (node.optional === true || mayEndEarly(node.object ?? node.callee ?? node.expression));
}
