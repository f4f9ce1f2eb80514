// Cuts TypeScript modules down to what the types of their entry points depend on. It reads only syntax, so it may keep too much.
import { createRequire } from 'node:module';
import path from 'node:path';

// Unlike `import`, `require` does not first scan the compiler for its exports.
const ts = createRequire(import.meta.url)('typescript');
const EVERY_NAME = '*';

/** The remaining text of each module that is needed. `read` gives the text of a `.ts` file: its source, or its declarations. */
export function pruneModules(entryFiles, read) {
  const modules = new Map();
  const needed = new Set();
  const kept = new Set();

  function moduleAt(file) {
    if (!modules.has(file)) modules.set(file, parse(file, read(file)));
    return modules.get(file);
  }

  /** The parts that export a name, or else the `export *` that leads to it. */
  function exportersOf(file, name, passed = []) {
    const { parts } = moduleAt(file);
    const own = parts.filter(({ exported }) => (name === EVERY_NAME ? exported.length > 0 : exported.includes(name)));
    if (own.length > 0 || passed.includes(file)) return own;
    return parts.filter(isStar).filter(({ from }) => from === undefined || exportersOf(from, name, [...passed, file]).length > 0);
  }

  const asked = new Set();
  function keepExport(file, name) {
    if (file === undefined || asked.has(`${file}\0${name}`)) return;
    asked.add(`${file}\0${name}`);
    needed.add(file);
    for (const part of exportersOf(file, name)) {
      kept.add(part);
      if (isStar(part)) keepExport(part.from, name);
    }
  }

  for (const file of entryFiles) keepExport(file, EVERY_NAME);
  // This loop also visits the parts that are added while it runs.
  for (const part of kept) {
    if (part.imported === undefined) {
      const { names, imports } = referencesOf(part.node);
      for (const other of moduleAt(part.file).parts) if (other.declared.some((name) => names.has(name))) kept.add(other);
      for (const { specifier, name } of imports) keepExport(resolve(part.file, specifier), name);
    } else if (!isStar(part)) keepExport(part.from, part.imported);
  }
  const nodes = new Set([...kept].flatMap(({ statement, node }) => [statement, node]));
  return new Map([...needed].map((file) => [file, print(moduleAt(file).source, nodes)]));
}

function isStar({ exported }) {
  return exported.includes(EVERY_NAME);
}

/** Undefined for a package, JSON or JavaScript, which stay whole. */
function resolve(file, specifier = '') {
  return /^\..*\.[jt]s$/.test(specifier) ? path.resolve(path.dirname(file), specifier.replace(/\.js$/, '.ts')) : undefined;
}

function parse(file, text) {
  const source = ts.createSourceFile(file, text, {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  });
  const parts = source.statements.flatMap((statement) => {
    const from = resolve(file, statement.moduleSpecifier?.text);
    return partsOf(statement).map((part) => ({ file, statement, from, node: statement, declared: [], exported: [], ...part }));
  });
  return { source, parts };
}

/** What can be kept by itself: one name of an import or export, or any other statement. */
function partsOf(statement) {
  const originalName = (node) => (node.propertyName ?? node.name).text;
  if (ts.isImportDeclaration(statement)) {
    return bindingsOf(statement).map((node) => {
      if (ts.isIdentifier(node)) return { node, declared: [node.text], imported: 'default' };
      return { node, declared: [node.name.text], imported: ts.isNamespaceImport(node) ? EVERY_NAME : originalName(node) };
    });
  }
  if (ts.isExportDeclaration(statement)) {
    const { exportClause: clause, moduleSpecifier } = statement;
    if (clause?.elements === undefined)
      return [{ node: clause ?? statement, exported: [clause?.name.text ?? EVERY_NAME], imported: EVERY_NAME }];
    return clause.elements.map((node) => ({ node, exported: [node.name.text], imported: moduleSpecifier && originalName(node) }));
  }
  const has = (keyword) => statement.modifiers?.some(({ kind }) => kind === keyword);
  const declared = declaredNames(statement);
  if (ts.isExportAssignment(statement) || has(ts.SyntaxKind.DefaultKeyword)) return [{ declared, exported: ['default'] }];
  return [{ declared, exported: has(ts.SyntaxKind.ExportKeyword) ? declared : [] }];
}

function bindingsOf({ importClause: { name, namedBindings } = {} }) {
  return [name, ...(namedBindings?.elements ?? [namedBindings])].filter((node) => node !== undefined);
}

function declaredNames(node) {
  if (node === undefined) return [];
  if (ts.isIdentifier(node)) return [node.text];
  // `run.limit = 1` adds to the type of the function `run`.
  if (ts.isExpressionStatement(node)) return declaredNames(node.expression.left?.expression);
  return (node.elements ?? node.declarationList?.declarations ?? [node.name]).flatMap(declaredNames);
}

/** The names and the `import()`s on which the type of a node may depend. */
function referencesOf(root) {
  const names = new Set();
  const imports = [];
  function visit(node) {
    if (ts.isIdentifier(node)) names.add(node.text);
    if (ts.isImportTypeNode(node)) imports.push({ specifier: node.argument.literal.text, name: node.qualifier?.text ?? EVERY_NAME });
    if (node.expression?.kind === ts.SyntaxKind.ImportKeyword) imports.push({ specifier: node.arguments[0].text, name: EVERY_NAME });
    // An annotation makes the body or initial value irrelevant.
    const value = node.type === undefined ? undefined : (node.body ?? node.initializer);
    const isLabelled = ts.isTypeElement(node) || ts.isParameter(node) || ts.isPropertyAssignment(node);
    const label = isLabelled && node.name?.kind === ts.SyntaxKind.Identifier ? node.name : undefined;
    ts.forEachChild(node, (child) => {
      if (child !== value && child !== label) visit(child);
    });
  }
  visit(root);
  return { names, imports };
}

function print(source, nodes) {
  const isKept = (node) => nodes.has(node);
  const statements = source.statements.filter(isKept).map((statement) => {
    const clause = statement.importClause?.namedBindings ?? statement.exportClause;
    if (clause === undefined) return statement.getFullText(source);
    const defaultName = statement.importClause?.name;
    const list = (clause.elements ?? []).filter(isKept).map((node) => node.getFullText(source));
    const bindings = [isKept(clause) ? clause.getFullText(source) : ` {${list.join()} }`];
    if (isKept(defaultName)) bindings.unshift(defaultName.getFullText(source));
    return source.text.slice(statement.pos, (defaultName ?? clause).pos) + bindings.join() + source.text.slice(clause.end, statement.end);
  });
  // Without the last line, a declaration file would export its private names too.
  return `${statements.join('').trimStart()}\nexport {};\n`;
}
