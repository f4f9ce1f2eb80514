import { createRequire } from 'node:module';
import path from 'node:path';

// Unlike `import`, `require` does not first scan the compiler for its exports.
const ts = createRequire(import.meta.url)('typescript');

/**
 * Writes the declarations of the entry points and of the files that those declarations import: a small part of the sources.
 * Throws if one names a package that users do not get.
 */
export function writeDeclarations(configFile, entryFiles, outDir, isProvided) {
  const configHost = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: (error) => throwIfAny([error]) };
  const { fileNames, options, errors } = ts.getParsedCommandLineOfConfigFile(configFile, { outDir }, configHost);
  throwIfAny(errors);
  const program = ts.createProgram(fileNames, options);
  throwIfAny(program.getOptionsDiagnostics());

  // The loop below also visits the files that are added while it runs.
  const needed = new Set(entryFiles);
  function write(file, output, declaration) {
    let text = declaration;
    for (const { fileName: specifier } of ts.preProcessFile(declaration).importedFiles) {
      if (isProvided(specifier)) continue;
      if (!specifier.startsWith('.')) throw new Error(`${file} names the types of '${specifier}', which users do not have installed`);
      needed.add(path.resolve(path.dirname(file), specifier.replace(/\.js$/, '.ts')));
      // Every version of TypeScript understands `.js`. The compiler rewrites the extension only in code.
      text = text.replaceAll(specifier, specifier.replace(/\.ts$/, '.js'));
    }
    ts.sys.writeFile(output, text);
  }
  for (const file of needed) {
    const source = program.getSourceFile(file);
    if (source === undefined) throw new Error(`the declarations need ${file}, which is not a source of ${configFile}`);
    throwIfAny(program.emit(source, (output, declaration) => write(file, output, declaration)).diagnostics);
  }
}

function throwIfAny(diagnostics) {
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
}
