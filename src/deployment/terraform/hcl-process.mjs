// Reads a JSON list of HCL texts from standard input and writes their syntax trees. See parse-hcl.ts.
import { existsSync, fstatSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { text as readText } from 'node:stream/consumers';
import { URL, fileURLToPath } from 'node:url';
import { Language, Parser } from 'web-tree-sitter';

const MAXIMUM_DEPTH = 500;

// The build puts the grammar beside this file; in a checkout it comes from the development dependency.
const shipped = new URL('tree-sitter-hcl.wasm', import.meta.url);
const grammar = existsSync(shipped) ? shipped : import.meta.resolve('@tree-sitter-grammars/tree-sitter-hcl/tree-sitter-hcl.wasm');

await Parser.init();
const parser = new Parser();
parser.setLanguage(await Language.load(fileURLToPath(grammar)));

/**
 * @param {import('web-tree-sitter').Node} node
 * @param {number} depth
 * @returns {unknown[]} type, line, start, end and children
 */
function serialise(node, depth) {
  const type = depth > MAXIMUM_DEPTH ? 'too_deep' : node.type;
  const children = type === 'too_deep' ? [] : node.children.filter((child) => child.type !== 'comment');
  return [type, node.startPosition.row + 1, node.startIndex, node.endIndex, children.map((child) => serialise(child, depth + 1))];
}

/**
 * @param {import('web-tree-sitter').Node} node
 * @returns {number}
 */
function errorLine(node) {
  const inner = node.children.find((child) => child.hasError);
  return inner ? errorLine(inner) : node.startPosition.row + 1;
}

/** @param {string} text */
function parse(text) {
  const tree = parser.parse(text);
  if (tree === null) return 1;
  const result = tree.rootNode.hasError ? errorLine(tree.rootNode) : serialise(tree.rootNode, 0);
  tree.delete();
  return result;
}

// Bun 1.3 passes the input as a file, and gives an empty stream for it.
const input = 'bun' in process.versions && fstatSync(0).isFile() ? readFileSync(0, 'utf8') : await readText(process.stdin);
/** @type {unknown} */
const parsed = JSON.parse(input);
const texts = /** @type {string[]} */ (parsed);
process.stdout.write(JSON.stringify(texts.map(parse)));
