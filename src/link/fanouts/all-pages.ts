/** What is asked for again and again, `while (next)`, or read to its end, comes to all that there is, however short one answer may be. */
import type { LoopRegion, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../program/unit.ts';
import { either, unbounded, type Size } from './sizes.ts';

/** `added`: how often the innermost loop goes round, and what is spread into the list in each turn. */
export function allPages(unit: FileUnit, list: ValueId, loops: readonly LoopRegion[], added: readonly Size[]): Size {
  const turn = either(added);
  const isRead = turn.kind !== 'bounded' && loops.some(({ form }) => form === 'for-await');
  const isPaged = turn.kind === 'unbounded' && loops.some(({ over }) => over === undefined);
  const isLimitOfPage = added.some((size) => size.kind === 'bounded' && size.answer === true) && loops.some((loop) => goesToTheEnd(loop) && !isKeptShort(unit, list, loop));
  return isRead || isPaged || isLimitOfPage ? unbounded('all that there are were gathered before') : turn;
}

/** `while (more)`, `for (;;)`, and not `while (page < 5)`. */
function goesToTheEnd({ over, head }: LoopRegion): boolean {
  return over === undefined && !head.some((node) => node.kind === 'compare' && /^[<>]/.test(node.operator));
}

/** The loop looks at how long the list is, or takes from it. */
function isKeptShort({ facts: { values } }: FileUnit, list: ValueId, { span }: LoopRegion): boolean {
  return values.some((value) => value.kind === 'member' && value.object === list && /^(length|size|splice|shift|pop|clear)$/.test(String(value.property)) && span[0] <= value.span[0] && value.span[1] <= span[1]);
}
