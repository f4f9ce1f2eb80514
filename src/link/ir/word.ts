/** Finds the identifier by which the source refers to a value. */
import type { FileFacts, ValueId } from '../../extract/file-facts.ts';

/** Like `wordIn`, but a default import is `default`, as its own module knows it. */
export function exportedWordIn(facts: FileFacts, id: ValueId): string | undefined {
  const value = facts.values[id];
  return value?.kind === 'import' ? value.name : wordIn(facts, id);
}

/** The name of a member (`b` of `a.b`), import, global, function, parameter or reassignable variable. Undefined for other values. */
export function wordIn(facts: FileFacts, id: ValueId): string | undefined {
  const value = facts.values[id];
  switch (value?.kind) {
    case 'member':
      return typeof value.property === 'string' ? value.property : undefined;
    case 'import':
      return value.local ?? value.name;
    case 'global':
      return value.name;
    case 'function':
      return facts.functions[value.function]?.name;
    case 'parameter':
      return facts.functions[value.function]?.parameters[value.index]?.name;
    case 'variable':
    case 'merge':
      return facts.bindings[value.binding]?.name;
    default:
      return undefined;
  }
}
