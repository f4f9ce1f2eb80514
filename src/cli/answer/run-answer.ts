import type { FileContext } from '../../../rules/shared/core/finding.ts';
import { splitId } from '../../../checklist/answers/index.ts';
import { belongsToScope, hasAnswerTo, isDraft, planImport, type Entry, type ImportPlan } from '../../../checklist/answers/record/index.ts';
import { InputError } from '../../base/input-error.ts';
import { visible } from '../../report/index.ts';
import type { CacheFlags } from '../cache-directory.ts';
import type { Io } from '../io.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { shellWord } from '../shell-word.ts';
import { terminalWidth } from '../terminal-width.ts';
import { batchSummary } from './batch-summary.ts';
import { reviewDiff } from './diff-command.ts';
import { confirmationOf, readDrafts } from './drafts.ts';
import { fileVersions } from './file-versions.ts';
import { hazardFilter } from './hazards.ts';
import {
  describeExcluded,
  draftsAsJson,
  draftsAsText,
  exposureWarnings,
  listAsJson,
  listAsText,
  missingAsText,
  outcomeLines,
  outcomesAsJson,
  progressAsText,
  skippedLines,
  unconfirmedAsText,
} from './output.ts';
import { parseJson, requestsFromJson, toRequest } from './parse-request.ts';
import { readImport } from './read-import.ts';
import { recordPage } from './record-page.ts';
import { Recorder, type Outcome } from './recorder.ts';
import { readSavedPage, type SavedPage } from './saved-page.ts';
import { warnOfUnionMerge } from './union-merge.ts';

const ENTRY_FLAGS = [
  'risk',
  'dismiss',
  'place',
  'answer',
  'why',
  'expires',
  'evidence',
  'item',
  'severity',
  'stakes',
  'reason',
  'fix',
  'owner',
  'due',
  'ticket',
  'accept',
  'fixed',
  'duplicateOf',
  'reopen',
  'coveredBy',
  'removePlace',
  'movePlace',
  'rechecked',
  'recommendation',
  'system',
  'scope',
  'decision',
  'risks',
  'proposal',
  'alternative',
  'caution',
  'ask',
  'doneWhen',
  'decided',
  'decidedOn',
  'guideline',
  'rating',
  'next',
  'holds',
  'gaps',
  'exposure',
  'scenario',
  'action',
  'when',
  'size',
  'blocks',
  'dependency',
  'role',
  'outage',
  'usedBy',
  'meeting',
  'confirm',
  'remove',
] as const;

export interface AnswerOptions extends CacheFlags, Readonly<Partial<Record<(typeof ENTRY_FLAGS)[number], unknown>>> {
  readonly root: string;
  readonly context: readonly FileContext[];
  readonly format: 'text' | 'json';
  readonly list?: boolean;
  readonly checklist?: boolean;
  readonly service?: string;
  readonly hazard?: string;
  readonly drafts?: boolean;
  readonly confirmDrafts?: string;
  readonly stdin?: boolean;
  readonly import?: readonly string[];
  readonly from?: string;
  readonly overwrite?: readonly string[];
  readonly by?: string;
  readonly proposed?: boolean;
}

const NO_TERMINAL = `the prompts need a terminal. Without one:
  fallacies answer --list                        prints what is open, with ids
  fallacies answer ID --answer yes --why TEXT    records an answer; --help has the other flags
  fallacies answer --stdin                       records entries given as JSON`;

const NO_SCOPE =
  "This file does not say what its page reviewed, so its ratings, outcome and owners now hold for the whole repository. If the page was one service's, undo that change and import again with --service NAME.";

/** `fallacies answer`: lists what is open, records what the flags or standard input say, or asks. */
export async function runAnswer(ids: readonly string[], options: AnswerOptions, session: Session): Promise<void> {
  const { io } = session;
  const { list, drafts, confirmDrafts, stdin, import: files, service, format, by, proposed } = options;
  const fields = Object.fromEntries(ENTRY_FLAGS.map((flag) => [flag, options[flag]]));
  const hasEntry = ids.length > 0 || Object.values(fields).some((value) => value !== undefined);
  if ([list, drafts, confirmDrafts !== undefined, stdin, files !== undefined, hasEntry].filter(Boolean).length > 1)
    throw new InputError('use only one of --list, --drafts, --confirm-drafts, --import, --stdin, and the ids and flags of an entry');
  if (!list && options.hazard !== undefined) throw new InputError('--hazard needs --list');
  if (!list && options.checklist) throw new InputError('--checklist needs --list');
  const recorder = new Recorder(selectPaths([options.root], io.cwd, { ownRoot: true }), options, session);
  await warnOfUnionMerge(recorder.code.root, io);
  // A mistake in the file fails before the analysis.
  recorder.file();
  const batches = await readBatches(recorder, options, io);
  if ((options.from ?? options.overwrite) !== undefined && !batches.some(({ page }) => page))
    throw new InputError('--from and --overwrite need --import or --stdin, with the answers that the HTML page saved');
  if (batches.length > 0) return runBatches(recorder, batches, options, session);
  if (service !== undefined) await recorder.narrowTo(service);
  if (list) return runList(recorder, options, io);
  if (drafts || confirmDrafts !== undefined) return runDrafts(recorder, options, io);
  if (hasEntry) {
    const outcomes = await recorder.record([toRequest({ ...fields, also: ids, by, proposed })]);
    return printOutcomes(recorder, outcomes, { format, isBatch: false }, io);
  }
  const terminal = io.terminal?.();
  if (terminal === undefined) throw new InputError(NO_TERMINAL);
  if (format === 'json') throw new InputError('--format json needs --list, --drafts, --import, --stdin or an entry');
  const { runPrompts } = await import('./interactive/run-prompts.ts');
  return runPrompts(recorder, toRequest({ by, proposed }), terminal, terminalWidth(io));
}

/** One file of `--import`, or standard input. */
interface Batch {
  readonly name: string;
  readonly json: unknown;
  readonly page: SavedPage | undefined;
}

interface RecordedBatch {
  readonly outcomes: readonly Outcome[];
  readonly plan?: ImportPlan | undefined;
}

/** All are read and checked before the first is recorded. */
async function readBatches(recorder: Recorder, options: AnswerOptions, io: Io): Promise<readonly Batch[]> {
  const { stdin, import: files = [], by } = options;
  const batches: Batch[] = [];
  for (const file of stdin ? [undefined] : files) {
    const name = visible(file ?? 'standard input');
    const json = parseJson(file === undefined ? await io.readStdin() : readImport(file, io), name);
    try {
      const page = readSavedPage(json, () => by ?? recorder.author(), file);
      if (page) await checkPage(recorder, page, options);
      batches.push({ name, json, page });
    } catch (error) {
      throw error instanceof InputError && files.length > 1 ? new InputError(`${name}: ${error.message}`) : error;
    }
  }
  return batches;
}

/** In order. Exit code 2 means that nothing was written, so a later file that is refused gives 1. */
async function runBatches(recorder: Recorder, batches: readonly Batch[], options: AnswerOptions, session: Session): Promise<void> {
  const { io } = session;
  const { format, overwrite = [] } = options;
  const unknown = overwrite.find((id) => !batches.some(({ page }) => page && hasAnswerTo(page, id)));
  if (unknown !== undefined) throw new InputError(`--overwrite: no saved answer has the id '${unknown}'`);
  const recorded: RecordedBatch[] = [];
  for (const batch of batches) {
    const result = await recordBatch(recorder, batch, options, io).catch(async (error: unknown) => {
      if (!(error instanceof InputError) || batches.length === 1) throw error;
      if (recorded.length === 0) throw new InputError(`${batch.name}: ${error.message}`);
      await io.stderr.write(`Not recorded: ${batch.name}: ${error.message.split('\n').map(visible).join('\n')}\n`);
      return undefined;
    });
    const hasConflicts = (result?.plan?.conflicts.length ?? 0) > 0;
    if (result === undefined || hasConflicts) session.exitCode = 1;
    if (result === undefined) continue;
    recorded.push(result);
    if (format === 'json') continue;
    if (batches.length > 1) await io.stdout.write(`${batch.name}:\n`);
    await printOutcomes(recorder, result.outcomes, { format, isBatch: true, plan: result.plan }, io);
  }
  if (format === 'text') return;
  const plans = recorded.flatMap(({ plan }) => plan ?? []);
  const plan = plans[0] && {
    requests: [],
    unchanged: plans.flatMap((one) => one.unchanged),
    conflicts: plans.flatMap((one) => one.conflicts),
  };
  await printOutcomes(
    recorder,
    recorded.flatMap(({ outcomes }) => outcomes),
    { format, isBatch: true, plan },
    io,
  );
}

async function checkPage(recorder: Recorder, page: SavedPage, { from, proposed }: AnswerOptions): Promise<void> {
  if (proposed) throw new InputError("--proposed cannot be used with a page's saved answers, which are the team's own");
  const review = await recorder.repositoryReview();
  if (page.repository !== review.repository.name && page.repository !== from) {
    const advice = `If that is the same repository under another name, add --from ${shellWord(page.repository)}`;
    throw new InputError(
      visible(`these answers are for ${page.repository}, but this is ${review.repository.name}; nothing was recorded. ${advice}`),
    );
  }
}

async function recordBatch(recorder: Recorder, { json, page }: Batch, options: AnswerOptions, io: Io): Promise<RecordedBatch> {
  const { overwrite = [], by, proposed } = options;
  recorder.widen();
  if (page === undefined) {
    if (options.service !== undefined) await recorder.narrowTo(options.service);
    return { outcomes: await recorder.record(requestsFromJson(json, { by, proposed })) };
  }
  await recorder.prepareFor(page);
  const review = await recorder.repositoryReview();
  const service = await narrowToPage(recorder, page, options);
  const versionsOf = fileVersions(page.code, await recorder.review(), recorder.code.root, io);
  const { outcomes, plan } = await recordPage(recorder, page, (saved, entries, context) =>
    planImport(saved, overwrite, entries, { ...context, review, versionsOf }),
  );
  const hasServices = review.services.filter(({ analysed }) => analysed).length > 1;
  if (!page.hasScope && service === undefined && hasServices && outcomes.some(({ section, name }) => belongsToScope({ section, id: name })))
    await io.stderr.write(`warning: ${NO_SCOPE}\n`);
  return { outcomes, plan };
}

/** A file goes to the scope of its page. `--service` can only give that of an older file, or the new name of a service. */
async function narrowToPage(recorder: Recorder, page: SavedPage, { service: given, from }: AnswerOptions): Promise<string | undefined> {
  const wanted = given ?? page.service;
  const service = wanted === undefined ? undefined : await recorder.narrowTo(wanted);
  if (given === undefined || !page.hasScope || (page.service !== undefined && [given, service, from].includes(page.service)))
    return service;
  const [owner, advice] =
    page.service === undefined
      ? ['the whole repository', 'Leave out --service']
      : [`the service ${page.service}`, `If it was renamed, add --from ${shellWord(page.service)}`];
  throw new InputError(visible(`these answers are for ${owner}, not for ${given}; nothing was recorded. ${advice}`));
}

/** Without the entries that belong to the meetings on something else. */
function ownEntries(recorder: Recorder): readonly Entry[] {
  return recorder
    .entries()
    .filter(({ section, id }) => splitId(id).service === undefined || !belongsToScope({ section, id: splitId(id).id }));
}

async function runList(recorder: Recorder, { hazard, format, checklist = false }: AnswerOptions, io: Io): Promise<void> {
  const isWanted = hazard === undefined ? (): boolean => true : hazardFilter(hazard);
  const entries = (await recorder.open()).filter(isWanted);
  const missing = await recorder.missing(ownEntries(recorder).some(({ values }) => values.proposed));
  const review = await recorder.review();
  const wasReviewed = review.conclusion !== undefined || entries.some(({ change }) => change);
  const diff = wasReviewed ? reviewDiff(review, recorder.code, io) : undefined;
  const problems = hazard === undefined ? review.openWork.filter(({ kind }) => kind === 'problem').length : undefined;
  const width = terminalWidth(io);
  await io.stdout.write(
    format === 'json'
      ? listAsJson(entries, diff, missing)
      : listAsText(entries, { diff, width, checklist, problems }) + missingAsText(missing, width),
  );
}

/** Only `--drafts` prints the digest, so `--confirm-drafts` cannot confirm what was not shown. */
async function runDrafts(recorder: Recorder, { confirmDrafts, format, by, proposed }: AnswerOptions, io: Io): Promise<void> {
  if (proposed && confirmDrafts !== undefined) throw new InputError('--confirm-drafts cannot be used with --proposed');
  const signer = toRequest({ by }).by;
  if (signer !== undefined) recorder.signAs(signer);
  const drafts = await readDrafts(recorder);
  if (confirmDrafts === undefined)
    return io.stdout.write(format === 'json' ? draftsAsJson(drafts) : draftsAsText(drafts, recorder.code.root, terminalWidth(io)));
  if (drafts.ready.length === 0) throw new InputError('no draft is ready to confirm; see `fallacies answer --drafts`');
  if (confirmDrafts !== drafts.digest)
    throw new InputError(
      `'${confirmDrafts}' is not the digest of the current drafts and their code; read them with \`fallacies answer --drafts\``,
    );
  await printOutcomes(recorder, await recorder.record(drafts.ready.map(confirmationOf)), { format, isBatch: true }, io);
  await io.stderr.write(
    describeExcluded(drafts)
      .map((line) => `warning: ${visible(line)}\n`)
      .join(''),
  );
}

interface Layout extends Pick<AnswerOptions, 'format'> {
  /** The entries are summarised, and not described one by one. */
  readonly isBatch: boolean;
  readonly plan?: ImportPlan | undefined;
}

async function printOutcomes(recorder: Recorder, outcomes: readonly Outcome[], { format, isBatch, plan }: Layout, io: Io): Promise<void> {
  const width = terminalWidth(io);
  const lines = isBatch ? batchSummary(outcomes, width) : outcomes.flatMap((outcome) => outcomeLines(outcome).map(visible));
  const text = [...lines, ...(plan ? skippedLines(plan) : [])].map((line) => `${line}\n`).join('');
  // The analysis can take long, and the entries are already saved.
  if (format === 'text') await io.stdout.write(text);
  for (const warning of exposureWarnings(outcomes)) await io.stderr.write(`warning: ${visible(warning)}\n`);
  const hasDrafts = outcomes.some(({ action, proposed, outcome }) => proposed && !outcome && action !== 'removed');
  const fillsPage = plan !== undefined || outcomes.some(({ section }) => ['hotspots', 'guidelines', 'conclusion'].includes(section));
  const { judged = outcomes, missing } = await afterWriting(io, async () => {
    const reviewed = { judged: await recorder.withProblems(outcomes), missing: await recorder.missing(hasDrafts) };
    const showsProgress = reviewed.missing === undefined && fillsPage && format === 'text';
    if (showsProgress) await io.stdout.write(progressAsText(await recorder.review(), width));
    return reviewed;
  });
  const drafts = isBatch || missing !== undefined ? ownEntries(recorder).filter(({ values }) => isDraft(values)) : [];
  await io.stdout.write(
    format === 'json' ? outcomesAsJson(judged, missing, plan) : missingAsText(missing, width) + unconfirmedAsText(drafts, width),
  );
  await io.stderr.write(judged.map(({ problem }) => (problem ? `warning: ${visible(problem)} It does not count.\n` : '')).join(''));
}

/** Exit code 2 means that nothing was written, so a review that cannot run is only a warning here. */
async function afterWriting<Result>(io: Io, work: () => Promise<Result>): Promise<Partial<Result>> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    await io.stderr.write(`warning: cannot tell what the review still lacks: ${visible(error.message)}\n`);
    return {};
  }
}
