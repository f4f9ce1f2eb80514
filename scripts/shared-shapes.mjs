// In V8 11 (Node 20), `{ ...old, added }` gives each result a hidden class of its own, and every later read of it misses the caches.
// `{ ...null, ...old, added }` means the same and shares one class, so the bundle gets that form.
import { Visitor } from 'rolldown/utils';

/** @type {import('rolldown').Plugin} */
export const sharedShapesPlugin = {
  name: 'shared-shapes',
  // After rendering, since the bundler would drop an empty spread.
  generateBundle(_options, bundle) {
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk') continue;
      const cuts = [0];
      new Visitor({
        ObjectExpression({ properties: [first, second] }) {
          if (first?.type === 'SpreadElement' && second !== undefined) cuts.push(first.start);
        },
      }).visit(this.parse(chunk.code));
      const { code } = chunk;
      chunk.code = cuts
        .sort((a, b) => a - b)
        .map((start, at) => code.slice(start, cuts[at + 1]))
        .join('...null, ');
    }
  },
};
