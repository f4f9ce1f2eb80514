/** Finds the constant start of a string. */
import type { Abstract } from './abstract.ts';
import type { Program } from './program.ts';

/** The text of a string or template up to its first unresolved part. Empty for any other value. */
export function knownPrefix(program: Program, value: Abstract): string {
  if (value.is === 'constant') return typeof value.value === 'string' ? value.value : '';
  if (value.is !== 'template') return '';
  const { unit, id } = value.ref;
  const template = unit.value(id);
  if (template?.kind !== 'template') return '';
  let text = template.quasis[0] ?? '';
  for (const [index, part] of template.parts.entries()) {
    const filled = program.evaluate({ ...value.ref, id: part });
    if (filled.is !== 'constant') break;
    text += String(filled.value) + (template.quasis[index + 1] ?? '');
  }
  return text;
}
