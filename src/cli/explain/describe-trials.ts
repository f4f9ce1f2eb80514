import { provenEdits, triedLibraries, type LibraryFacts } from '../../catalog/index.ts';

/** Whether a library's timeout advice was run, and which of its edits plain `fix` writes. */
export function describeTrials({ id }: LibraryFacts): readonly string[] {
  const prefix = `${id}: `;
  const edits = [...provenEdits].filter((edit) => edit.startsWith(prefix)).map((edit) => `    ${edit.slice(prefix.length)}`);
  return [
    'Trials of the timeout advice',
    triedLibraries.has(id)
      ? '  run on ordinary calls, beside the same code without it; advice for other uses may not have been run'
      : '  not run against a slow write, a dead connection or a burst, so test those yourself',
    edits.length === 0
      ? '  no edit has passed, so any edit needs fix --unsafe'
      : '  these edits have passed, and any other needs fix --unsafe:',
    ...edits,
  ];
}
