/** Members of rows that are assigned, in functions that save. */
import type { Block, Span, ValueId } from '../../extract/file-facts.ts';
import { once, type Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { walk } from '../tree/walk.ts';
import { calledName } from '../calls/words.ts';

export interface MemberWritten {
  readonly property: string;
  readonly span: Span;
  readonly value: ValueId | undefined;
}

/** `task.lockedUntil = until; await task.save()`. */
export function membersWritten(program: Program, unit: FileUnit): readonly MemberWritten[] {
  if (unit.index.memberWrites.size === 0) return [];
  return once<readonly MemberWritten[]>(program, 'members written', unit, [], () => {
    const saved = new Set(unit.facts.calls.flatMap((call) => (/^(save|persist|flush|store)/i.test(calledName(unit, call) ?? '') ? [call.function] : [])));
    return unit.facts.functions.flatMap((fn) => (saved.has(fn.id) ? writesIn(fn.body) : []));
  });
}

function writesIn(body: Block): readonly MemberWritten[] {
  const found: MemberWritten[] = [];
  walk(body, (node) => {
    if (node.kind === 'write' && node.target.kind === 'member' && typeof node.target.property === 'string') found.push({ property: node.target.property, span: node.span, value: node.value });
  });
  return found;
}
