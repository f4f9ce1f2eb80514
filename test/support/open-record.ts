/** The steps of `answer` that decide what the file holds, for properties that take hundreds of them. */
import type { Review } from '../../checklist/index.ts';
import type { FileContext } from '../../rules/shared/core/finding.ts';
import { parseValidAnswers, storedEntries } from '../../checklist/answers/index.ts';
import { editAnswers } from './edit-answers.ts';
import {
  changeRecord,
  needsAnalysis,
  planImport,
  type Context,
  type Entry,
  type ImportPlan,
  type Plan,
} from '../../checklist/answers/record/index.ts';
import { ANSWERS_FILE } from '../../checklist/answers/answers-file.ts';
import { fileVersions } from '../../src/cli/answer/file-versions.ts';
import { toRequest } from '../../src/cli/answer/parse-request.ts';
import { Recorder } from '../../src/cli/answer/recorder.ts';
import { readSavedPage } from '../../src/cli/answer/saved-page.ts';
import type { Io } from '../../src/cli/io.ts';
import { loadEngine } from '../../src/cli/load-engine.ts';
import { contextOption } from '../../src/cli/options.ts';
import { Reviewer } from '../../src/cli/review/reviewer.ts';
import { selectPaths } from '../../src/cli/select-paths.ts';
import type { Session } from '../../src/cli/session.ts';
import { answersText } from './answer-project.ts';
import { GIT_ENV, write } from './git-repository.ts';

export type OpenRecord = ReturnType<typeof openRecord>;

/** Analyses the code once, so only the answers file may change afterwards. A refused entry throws an `InputError`. */
export function openRecord(root: string) {
  const silent = { isTerminal: false, write: () => Promise.resolve() };
  const io: Io = {
    cwd: root,
    env: GIT_ENV,
    stdout: silent,
    stderr: silent,
    readStdin: () => Promise.resolve(''),
    today: () => '2026-03-01',
  };
  const session: Session = { io, engine: loadEngine, exitCode: 0, pending: [] };
  const selection = selectPaths(['.'], root, { ownRoot: true });
  const contexts = contextOption().defaultValue as readonly FileContext[];
  const common = new Recorder(selection, { context: contexts }, session).context();
  const reviewer = new Reviewer({ ...selection, paths: [], contexts }, { cache: false }, session);
  const reviews = new Map<string, Review>();
  const text = () => answersText(root);
  const setText = (next: string) => write(root, ANSWERS_FILE, next);
  const file = () => parseValidAnswers(ANSWERS_FILE, text());

  async function review(service?: string): Promise<Review> {
    const key = `${service ?? ''}\n${text()}`;
    const result = reviews.get(key) ?? (await reviewer.review({ date: common.date, ...(service && { service }) })).review;
    reviews.set(key, result);
    return result;
  }

  async function reviewed(service: string | undefined) {
    return { ...common, review: await review(), serviceReview: service === undefined ? undefined : await review(service) };
  }

  function change(context: Context, planFor: (entries: readonly Entry[]) => Plan): void {
    setText(editAnswers(ANSWERS_FILE, text(), changeRecord(file(), planFor, context).edits));
  }

  return {
    session,
    text,
    setText,
    review,
    /** Takes an entry as `answer --stdin` does. */
    async answer(entry: object, service?: string): Promise<void> {
      const request = toRequest(entry);
      const needsReview = service !== undefined || needsAnalysis(request, storedEntries(file()));
      change(needsReview ? await reviewed(service) : common, () => ({ requests: [request] }));
    },
    /** Takes the content of a file that the page saved. */
    async importPage(json: object, date = common.date): Promise<ImportPlan> {
      const page = readSavedPage(json, () => common.author);
      const context = { ...(await reviewed(page.service)), date };
      const versionsOf = fileVersions(page.code, context.serviceReview ?? context.review, root, io);
      let plan: ImportPlan;
      change(context, (entries) => (plan = planImport(page, [], entries, { ...context, versionsOf })));
      return plan;
    },
  };
}
