import type { InputWarning } from '../engine-result.ts';
import type { FileContext } from '../../rules/finding.ts';
import { readText, type TextSignals } from '../contexts/index.ts';
import type { ModuleBinder } from '../link/index.ts';
import { importedByAnotherAlone, isEndToEnd, type SideOfFile } from './importers.ts';
import { readWarning } from './input-warnings.ts';
import { MOVES, type Move } from './moves.ts';
import { behindPages } from './packages-behind-pages.ts';
import { inPackagesOfPages } from './packages-of-pages.ts';
import type { Repository } from './repository.ts';
import { isUseOfTool } from './used-by-tools.ts';

/** One file, as far as it is known without being parsed. */
export interface SurveyedFile {
  readonly path: string;
  readonly context: FileContext;
  readonly contextCertain: boolean;
  readonly contextReason: string;
  readonly lines: number;
  /** Of files that will be parsed anyway. */
  readonly text?: string;
  /** What was read of that text. */
  readonly signals?: TextSignals;
}

export interface Survey {
  readonly files: readonly SurveyedFile[];
  /** Of files that nobody parses, tests aside: one of them may name a module, and start it by that. */
  readonly unparsed: ReadonlyMap<string, string>;
  /** Files that could not be read, or not as they stand. */
  readonly warnings: readonly InputWarning[];
}

/** Reads every file and tells its context, by what imports it where the file itself does not tell; texts of the wanted contexts are kept. */
export function surveyFiles({ host, classify }: Repository, paths: readonly string[], wanted: ReadonlySet<FileContext>, binder: Pick<ModuleBinder, 'resolve' | 'packageOf'>, onText?: (path: string, text: string) => void): Survey {
  const files: SurveyedFile[] = [];
  const sides: SideOfFile[] = [];
  const unparsed = new Map<string, string>();
  const warnings: InputWarning[] = [];
  for (const path of paths) {
    const { text, warning } = host.readSource(path);
    if (warning !== undefined) warnings.push(readWarning(warning));
    if (text === undefined) continue;
    onText?.(path, text);
    const signals = readText(text);
    const { context, certain, because, byPlace } = classify(path, text, signals);
    files.push({ path, context, contextCertain: certain, contextReason: because, lines: countLines(text), ...(wanted.has(context) && { text, signals }) });
    if (!wanted.has(context) && context !== 'test') unparsed.set(path, text);
    const side = sideOf(context, path);
    if (side !== undefined) sides.push({ path, context: side, told: byPlace !== true, movable: side === 'server' && !isPackageEntry(host, path), text, signals });
  }
  const moves = new Map([...importedByAnotherAlone(sides, binder), ...inPackagesOfPages(sides, binder).map((path) => [path, MOVES.amongPages] as const)]);
  const settled = files.map((file) => moved(file, moves.get(file.path), wanted));
  const behind = new Set(behindPages(host, settled));
  return { files: settled.map((file) => moved(file, behind.has(file.path) ? MOVES.behindPages : undefined, wanted)), unparsed, warnings };
}

/** An entry is imported by a name that its path does not show. */
function isPackageEntry(host: Repository['host'], path: string): boolean {
  const directory = /^(?:(.*?)\/)?(?:(?:src|lib)\/)?index\.[cm]?[jt]sx?$/.exec(path);
  return directory !== null && host.isFile(directory[1] === undefined ? 'package.json' : `${directory[1]}/package.json`);
}

function sideOf(context: FileContext, path: string): SideOfFile['context'] | undefined {
  if (context === 'server' || context === 'browser') return context;
  if (context === 'tooling') return isUseOfTool(path) ? 'tool' : undefined;
  return context === 'test' && isEndToEnd(path) ? 'end-to-end' : undefined;
}

function moved(file: SurveyedFile, move: Move | undefined, wanted: ReadonlySet<FileContext>): SurveyedFile {
  if (move === undefined) return file;
  const { path, lines, text, signals } = file;
  const { context, because } = move;
  return { path, context, contextCertain: true, contextReason: because, lines, ...(text !== undefined && wanted.has(context) && { text, ...(signals && { signals }) }) };
}

function countLines(text: string): number {
  let lines = text === '' || text.endsWith('\n') ? 0 : 1;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines += 1;
  return lines;
}
