/** Extracts the text of log and error messages. "Still pending" or "failed, retrying" can distinguish a poll from a retry. */
import { search } from '../../../link/dataflow/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';

/** The literal text in the arguments of each call. Calls without any are omitted. */
export function messageTextsOf(unit: FileUnit, calls: readonly CallEvent[]): readonly string[] {
  return calls
    .map((call) =>
      call.arguments
        .map(({ value }) => concatenatedText(unit, value))
        .join(' ')
        .trim(),
    )
    .filter((text) => text !== '');
}

/** The constant parts of a string, a template or a concatenation, joined by `…`. */
function concatenatedText(unit: FileUnit, id: ValueId): string {
  const { visited } = search([unit.value(id)], {
    next: (value) => (value?.kind === 'binary' ? [unit.value(value.left), unit.value(value.right)] : []),
  });
  return visited
    .filter((value) => value?.kind !== 'binary')
    .map((value) => {
      if (value?.kind === 'template') return value.quasis.join('…');
      return value?.kind === 'constant' && typeof value.value === 'string' ? value.value : '';
    })
    .join('…');
}
