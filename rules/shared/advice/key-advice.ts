/** The advice on keys, in the syntax of the write that lacks one. */
import type { WriteSyntax } from '../../../src/link/program-facts.ts';
import { codeLines, withCode, type CodeLine } from './code-lines.ts';
import { cures } from './cures.ts';

export function keyLine(syntax: WriteSyntax | undefined): CodeLine | undefined {
  return syntax === 'keyHeader' || syntax === 'keyOption' ? codeLines[syntax] : undefined;
}

export function deduplicationFor(syntax: WriteSyntax | undefined): string {
  const { fix, variants } = cures.deduplication;
  return syntax === 'postgres' ? variants.postgres : withCode(syntax === 'mongodb' ? codeLines.uniqueDocument : undefined, fix);
}
