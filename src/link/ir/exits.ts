/** How control leaves a block. Exceptions thrown by calls are not exits. */
import { walk } from '../../extract/index.ts';
import type { Block, JumpEvent, Node, ReturnEvent, ThrowEvent, ValueId } from '../../extract/file-facts.ts';

export type Exit = ReturnEvent | ThrowEvent | JumpEvent;

/** Whether the node is a `return`, `throw`, `break` or `continue`. */
export function isExit(node: Node | undefined): node is Exit {
  const kind = node?.kind;
  return kind === 'return' || kind === 'throw' || kind === 'break' || kind === 'continue';
}

/**
 * The exit statements of a block at any depth, in source order; with `kinds`, only those.
 * It includes a jump whose target is inside the block, and a `throw` that is caught there.
 */
export function exitsOf<Kind extends Exit['kind'] = Exit['kind']>(
  block: Block,
  kinds?: readonly Kind[],
): readonly (Exit & { readonly kind: Kind })[] {
  const isWanted = (node: Node): node is Exit & { readonly kind: Kind } =>
    isExit(node) && (kinds?.some((kind) => kind === node.kind) ?? true);
  const exits: (Exit & { readonly kind: Kind })[] = [];
  walk(block, (node) => {
    if (isWanted(node)) exits.push(node);
  });
  return exits;
}

/** The `return` statements of a body at any depth. Those in the block `except`, such as a catch clause, are left out. */
export function returnsOf(body: Block, except: Block = []): readonly ReturnEvent[] {
  const excluded = exitsOf(except, ['return']);
  return exitsOf(body, ['return']).filter((exit) => !excluded.includes(exit));
}

/** Whether the block ends in `return` or `throw`, or in an `if` whose arms both do. */
export function endsInReturnOrThrow(block: Block): boolean {
  const last = block.at(-1);
  if (last?.kind === 'branch') return last.form === 'if' && endsInReturnOrThrow(last.then) && endsInReturnOrThrow(last.else);
  return last?.kind === 'return' || last?.kind === 'throw';
}

/** Whether the next node is unreachable. False for loops, switches and labels, whose jumps may land there. */
export function alwaysLeaves(node: Node): boolean {
  if (node.kind === 'branch') return node.form === 'if' && node.then.some(alwaysLeaves) && node.else.some(alwaysLeaves);
  if (node.kind !== 'try') return isExit(node);
  if (node.finally?.some(alwaysLeaves) === true) return true;
  return node.block.some(alwaysLeaves) && node.catch?.body.some(alwaysLeaves) !== false;
}

/** Whether the block has a `throw` statement at any depth. */
export function containsThrow(block: Block): boolean {
  return exitsOf(block, ['throw']).length > 0;
}

/** The expressions that a block returns. A bare `return` has none. */
export function returnedIds(block: Block): readonly ValueId[] {
  return returnsOf(block).flatMap(({ value }) => value ?? []);
}
