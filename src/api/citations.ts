import { Citations } from '../citations/index.ts';
import { createFileHost, type FileSystem } from '../discover/index.ts';
import { redactedLines } from '../report/index.ts';

/** Cites and resolves places in a repository. It reads each file once, so it does not see later edits. */
export function openCitations(root: string, fileSystem?: FileSystem): Citations {
  return new Citations(createFileHost(root, { fileSystem }), redactedLines);
}
