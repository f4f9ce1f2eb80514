/** Removes the lines of progress that a run prints after ten seconds, so that a busy machine gives the same standard error. */
export function withoutProgress(stderr: string): string {
  return stderr.replace(/^fallacies: .+(?: \d+\/\d+|\.{3}) \(\d+ s\)\n/gm, '');
}
