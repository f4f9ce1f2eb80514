/** Regions are the control-flow nodes that contain blocks of other nodes. */
import type { Block, Node, Region } from './file-facts.ts';

/** Whether the node is a branch, switch, loop, `try` or labelled statement. */
export function isRegion(node: Node): node is Region {
  const { kind } = node;
  return kind !== 'call' && (kind === 'branch' || kind === 'switch' || kind === 'loop' || kind === 'try' || kind === 'label');
}

/** The blocks directly inside a region, in the order in which they run. */
export function innerBlocks(node: Region): readonly Block[] {
  switch (node.kind) {
    case 'branch':
      return [node.then, node.else];
    case 'switch':
      return node.cases.map(({ body }) => body);
    case 'loop':
      return node.form === 'do' ? [node.init, node.body, node.head] : [node.init, node.head, node.body, node.update];
    case 'try':
      return [node.block, ...(node.catch ? [node.catch.body] : []), ...(node.finally ? [node.finally] : [])];
    case 'label':
      return [node.body];
  }
}

/** Visits every node of a body in source order, regions before what they hold; functions within are not entered. */
export function walk(block: Block, visit: (node: Node) => void): void {
  for (const node of block) {
    visit(node);
    if (isRegion(node)) for (const inner of innerBlocks(node)) walk(inner, visit);
  }
}

/** Every node of a body in source order, as `walk` visits them. */
export function nodesIn(block: Block): readonly Node[] {
  const found: Node[] = [];
  walk(block, (node) => found.push(node));
  return found;
}
