import type { ObjectMember } from '../file-facts.ts';
import { ts } from '../parse.ts';
import { isAmbient, nameText } from '../syntax.ts';
import { exportDeclared } from './declarations.ts';
import { exportBinding } from './exporting.ts';
import { visitStatements } from './hoisting.ts';
import { declareObject, finalValue } from './names.ts';
import type { Walk } from './walk.ts';

const { Identifier, ModuleBlock, ModuleDeclaration } = ts.SyntaxKind;
const { GlobalAugmentation } = ts.NodeFlags;

/** Models a namespace as an object of its exports. Its statements are walked inline, as part of the enclosing body. */
export function visitNamespace(walk: Walk, node: ts.ModuleDeclaration): void {
  const { body, name } = node;
  if (body === undefined || name.kind !== Identifier || isAmbient(node.modifiers) || (node.flags & GlobalAugmentation) !== 0) return;
  const { exports, exportedBindings, scope: outer } = walk;
  const outerExportCount = exports.length;
  const outerBindingCount = exportedBindings.length;
  walk.scope = walk.scan.scopes.get(node) ?? outer;
  visitNamespaceBody(walk, body);
  walk.scope = outer;
  const span = walk.span(node);
  const members: ObjectMember[] = exportedBindings.splice(outerBindingCount).map(({ name: key, binding }) => ({
    kind: 'property',
    key,
    value: finalValue(walk, binding),
    span,
  }));
  exports.length = outerExportCount;
  const anchors = { open: body.pos, afterLast: body.pos, multiline: true };
  declareObject(walk, name, walk.add({ kind: 'object', span, members, anchors }));
  exportDeclared(walk, node);
}

function visitNamespaceBody(walk: Walk, body: ts.ModuleBody | ts.JSDocNamespaceBody): void {
  if (body.kind === ModuleBlock) visitStatements(walk, body.statements);
  else if (body.kind === ModuleDeclaration) {
    // `namespace A.B {}`: B is an export of A.
    walk.perform(body);
    exportBinding(walk, nameText(body.name), body.name);
  }
}
