import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pruneModules } from './prune-modules.mjs';

// Unlike `import`, `require` does not first scan the compiler for its exports.
const ts = createRequire(import.meta.url)('typescript');

/**
 * Writes the declarations that the exports of the entry points need: a small part of the sources.
 * Throws if one names a package that users do not get.
 */
export function writeDeclarations(configFile, entryFiles, outDir, isProvided) {
  const configHost = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: (error) => throwIfAny([error]) };
  const { fileNames, options, errors } = ts.getParsedCommandLineOfConfigFile(configFile, { outDir }, configHost);
  throwIfAny(errors);
  const sources = pruneModules(entryFiles, (file) => readFileSync(file, 'utf8'));
  const program = ts.createProgram(fileNames, options, createHost(options, sources));
  throwIfAny(program.getOptionsDiagnostics());

  const outputs = new Map();
  function emit(file) {
    const source = program.getSourceFile(file);
    if (source === undefined) throw new Error(`the declarations need ${file}, which is not a source of ${configFile}`);
    throwIfAny(program.emit(source, (name, text) => outputs.set(file, { name, text })).diagnostics);
    return outputs.get(file).text;
  }
  // The second pass drops what served only to infer a type, and what only `@internal` exports name.
  for (const [file, text] of pruneModules(entryFiles, emit)) {
    ts.sys.writeFile(outputs.get(file).name, withPublishedImports(file, text, isProvided));
  }
}

function createHost(options, sources) {
  return Object.assign(ts.createCompilerHost(options), {
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    readFile: (file) => sources.get(path.resolve(file)) ?? ts.sys.readFile(file),
  });
}

function withPublishedImports(file, declaration, isProvided) {
  let text = declaration;
  for (const { fileName: specifier } of ts.preProcessFile(declaration).importedFiles) {
    if (isProvided(specifier)) continue;
    if (!/^\..*\.[jt]s$/.test(specifier)) throw new Error(`${file} names the types of '${specifier}', which users do not have installed`);
    // Every version of TypeScript understands `.js`. The compiler rewrites the extension only in code.
    text = text.replaceAll(specifier, specifier.replace(/\.ts$/, '.js'));
  }
  return text;
}

function throwIfAny(diagnostics) {
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
}
