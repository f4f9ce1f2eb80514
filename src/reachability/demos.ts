/** Finds a demo block: `if (require.main === module) { … }` in a module that is imported but that no manifest starts. */
import type { Span } from '../extract/index.ts';
import type { Modules } from './modules.ts';
import { startsModule } from './syntax/mentions.ts';
import type { Source } from './syntax/source.ts';
import { codeOf, withoutComments } from './syntax/views.ts';

const MAIN_GUARD = /^if\s{0,3}\((?:require\.main\s{0,3}={2,3}\s{0,3}module|import\.meta\.main)\)\s{0,3}\{/m;
const STARTS_SERVICE = /\.(?:listen|bindAsync|start|run|launch)\(|\bsetInterval\(/;

export function demoIn(modules: Modules, file: Source): Span | undefined {
  const { path, text } = file;
  const block = text.includes('.main') && MAIN_GUARD.test(text) ? guardedBlock(codeOf(file)) : undefined;
  if (block === undefined || STARTS_SERVICE.test(withoutComments(file).slice(...block)) || modules.importersOf(path).length === 0)
    return undefined;
  const stem = /([^/]+?)\.[cm]?[jt]sx?$/.exec(path)?.[1] ?? path;
  return stem === 'index' || modules.manifests(path).some((manifest) => startsModule(manifest, stem)) ? undefined : block;
}

function guardedBlock(code: string): Span | undefined {
  const start = code.search(MAIN_GUARD);
  if (start === -1) return undefined;
  let depth = 0;
  for (const { 0: brace, index } of code.slice(start).matchAll(/[{}]/g)) {
    depth += brace === '{' ? 1 : -1;
    if (depth === 0) return [start, start + index];
  }
  return undefined;
}
