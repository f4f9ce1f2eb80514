/** Asks the compiler which programs that were written against a release's declarations no longer compile. */
import path from 'node:path';
import { Project, ts, type SourceFile } from 'ts-morph';

const ROOT = path.resolve(import.meta.dirname, '../..');
const VALUES = ['default', 'configs', 'meta', 'rules', 'analyse', 'buildReview', 'nodeAt', 'openWorkspace', 'toChecklist', 'InputError'];

/** Plain assignability accepts a removed optional field, and a method whose parameter became narrower. With `Strict`, it does not. */
const STRICT = `type Strict<T> =
  T extends Promise<infer R> ? Promise<Strict<R>> :
  T extends ReadonlyMap<infer K, infer V> ? ReadonlyMap<K, Strict<V>> :
  T extends (...args: infer A) => infer R ? (...args: A) => Strict<R> :
  T extends object ? { [K in keyof T]-?: Strict<T[K]> } : T;`;

const project = new Project({
  compilerOptions: {
    strict: true,
    exactOptionalPropertyTypes: true,
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.es2023.d.ts'],
    types: ['node'],
    typeRoots: [path.join(ROOT, 'node_modules/@types')],
    skipDefaultLibCheck: true,
  },
});

/** The compiler's message for each export of the `released` declarations that the built entry point no longer satisfies. */
export function typeBreaks(released: string, entryPoint = 'fallacies'): Record<string, string> {
  // Both files exist only in memory. They lie in the package, so that its name resolves through its `exports`.
  const create = (name: string, text: string): SourceFile => project.createSourceFile(path.join(ROOT, name), text, { overwrite: true });
  const symbols = create('released.d.ts', released).getExportSymbols();
  const uses = symbols.map((symbol) => useOf(symbol.getName(), (symbol.getAliasedSymbol() ?? symbol).compilerSymbol));
  const imports = ["import * as Old from './released.js';", `import * as New from '${entryPoint}';`];
  const program = create('program.ts', [...uses, ...imports, STRICT].join('\n'));
  return Object.fromEntries(
    project
      .getProgram()
      .getSemanticDiagnostics(program)
      .toReversed()
      .map((error) => [
        symbols[(error.getLineNumber() ?? 0) - 1]?.getName() ?? entryPoint,
        ts.flattenDiagnosticMessageText(error.compilerObject.messageText, '\n'),
      ]),
  );
}

/** Errors in the declarations themselves. A name that does not resolve becomes `any`, which would fit every type. */
export function declarationErrors(): string {
  return project.formatDiagnosticsWithColorAndContext(project.getPreEmitDiagnostics());
}

/** Like `declarationErrors`, for only the release that was compared last. */
export function errorsOfRelease(): string {
  const released = project.getSourceFileOrThrow('released.d.ts');
  return project.formatDiagnosticsWithColorAndContext(project.getProgram().getSemanticDiagnostics(released));
}

/** One line of code. A function fits its old type if it accepts the old arguments and returns the old result. */
function useOf(name: string, symbol: ts.Symbol): string {
  if (VALUES.includes(name)) return fits((release) => `typeof ${release}.${name}`);
  // `export type *` also exports the names of functions that no program can call.
  if (symbol.valueDeclaration !== undefined) return `import type { ${name} } from 'fallacies';`;
  const parameters = (symbol.declarations?.[0] as ts.InterfaceDeclaration).typeParameters?.map(() => 'never');
  return fits((release) => `${release}.${name}${parameters === undefined ? '' : `<${parameters.join()}>`}`);
}

function fits(typeIn: (release: string) => string): string {
  const [old, current] = [typeIn('Old'), typeIn('New')];
  return `(value: ${current}): ${old} => value; (value: Strict<${current}>): Strict<${old}> => value;`;
}
