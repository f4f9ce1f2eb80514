import path from 'node:path';
import type { FileContext } from '../../../rules/shared/core/finding.ts';
import { answersTemplate, unansweredItems, ANSWERS_FILE, findAnswersFile } from '../../../checklist/answers/index.ts';
import { createFile } from '../write-file.ts';
import { InputError } from '../../base/input-error.ts';
import { toWarnings, visible } from '../../report/index.ts';
import type { CacheFlags } from '../cache-directory.ts';
import { reviewDate } from '../review/review-date.ts';
import { Reviewer } from '../review/reviewer.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';

export interface InitOptions extends CacheFlags {
  readonly context: readonly FileContext[];
  readonly print?: boolean;
}

/** `fallacies init`: reviews the whole repository and writes a blank answer for each open item. */
export async function runInit(given: string, options: InitOptions, session: Session): Promise<void> {
  const { io } = session;
  const selection = selectPaths([given], io.cwd, { ownRoot: true });
  const { root } = selection;
  const existing = findAnswersFile(root);
  const file = path.join(root, existing ?? ANSWERS_FILE);
  const shown = path.relative(io.cwd, file);
  if (existing !== undefined && !options.print) {
    throw new InputError(`${shown} exists and was not changed; \`fallacies init --print\` shows the items that have no answer`);
  }
  const reviewer = new Reviewer({ ...selection, paths: [], contexts: options.context }, options, session);
  const { review } = await reviewer.review({ date: reviewDate(undefined, io) });
  await io.stderr.write(toWarnings(review.looked.warnings, review.looked.notes));
  const text = answersTemplate(review);
  if (options.print) return io.stdout.write(text);
  try {
    createFile(file, text);
  } catch (error) {
    throw new InputError(`${shown} cannot be written: ${(error as Error).message}`);
  }
  const open = unansweredItems(review).length;
  await io.stdout.write(
    `Wrote ${visible(shown)} with ${open} open items. Answer them with \`fallacies answer\`, then run \`fallacies review\`.\n`,
  );
}
