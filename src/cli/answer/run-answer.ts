import type { FileContext } from '../../../rules/finding.ts';
import { splitId } from '../../answers/index.ts';
import { belongsToScope, isDraft, planImport, type Entry, type ImportPlan } from '../../answers/record/index.ts';
import { InputError } from '../../base/input-error.ts';
import { visible } from '../../report/index.ts';
import type { CacheFlags } from '../check/cached-engine.ts';
import type { Io } from '../io.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { shellWord } from '../shell-word.ts';
import { terminalWidth } from '../terminal-width.ts';
import { batchSummary } from './batch-summary.ts';
import { reviewDiff } from './diff-command.ts';
import { confirmationOf, readDrafts } from './drafts.ts';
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
  readonly import?: string;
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
  const { list, drafts, confirmDrafts, stdin, import: file, service, format, by, proposed } = options;
  const fields = Object.fromEntries(ENTRY_FLAGS.map((flag) => [flag, options[flag]]));
  const hasEntry = ids.length > 0 || Object.values(fields).some((value) => value !== undefined);
  if ([list, drafts, confirmDrafts !== undefined, stdin, file !== undefined, hasEntry].filter(Boolean).length > 1)
    throw new InputError('use only one of --list, --drafts, --confirm-drafts, --import, --stdin, and the ids and flags of an entry');
  if (!list && options.hazard !== undefined) throw new InputError('--hazard needs --list');
  if (!list && options.checklist) throw new InputError('--checklist needs --list');
  const recorder = new Recorder(selectPaths([options.root], io.cwd, { ownRoot: true }), options, session);
  await warnOfUnionMerge(recorder.code.root, io);
  // A mistake in the file fails before the analysis.
  recorder.file();
  const isBatch = stdin === true || file !== undefined;
  const json = isBatch
    ? parseJson(file === undefined ? await io.readStdin() : readImport(file, io), visible(file ?? 'standard input'))
    : undefined;
  const page = readSavedPage(json, () => by ?? recorder.author(), file);
  if (page) return runImport(recorder, page, options, session);
  if ((options.from ?? options.overwrite) !== undefined)
    throw new InputError('--from and --overwrite need --import or --stdin, with the answers that the HTML page saved');
  if (service !== undefined) await recorder.narrowTo(service);
  if (list) return runList(recorder, options, io);
  if (drafts || confirmDrafts !== undefined) return runDrafts(recorder, options, io);
  if (isBatch || hasEntry) {
    const requests = isBatch ? requestsFromJson(json, { by, proposed }) : [toRequest({ ...fields, also: ids, by, proposed })];
    return printOutcomes(recorder, await recorder.record(requests), { format, isBatch }, io);
  }
  const terminal = io.terminal?.();
  if (terminal === undefined) throw new InputError(NO_TERMINAL);
  if (format === 'json') throw new InputError('--format json needs --list, --drafts, --import, --stdin or an entry');
  const { runPrompts } = await import('./interactive/run-prompts.ts');
  return runPrompts(recorder, toRequest({ by, proposed }), terminal, terminalWidth(io));
}

async function runImport(recorder: Recorder, page: SavedPage, options: AnswerOptions, session: Session): Promise<void> {
  const { from, overwrite = [], format, proposed } = options;
  if (proposed) throw new InputError("--proposed cannot be used with a page's saved answers, which are the team's own");
  const review = await recorder.repositoryReview();
  if (page.repository !== review.repository.name && page.repository !== from) {
    const advice = `If that is the same repository under another name, add --from ${shellWord(page.repository)}`;
    throw new InputError(
      visible(`these answers are for ${page.repository}, but this is ${review.repository.name}; nothing was recorded. ${advice}`),
    );
  }
  const service = await narrowToPage(recorder, page, options);
  let plan: ImportPlan | undefined;
  const outcomes = await recorder.recordPlanned(
    (entries, context) => (plan = planImport(page, overwrite, entries, { ...context, review })),
  );
  await printOutcomes(recorder, outcomes, { format, isBatch: true, plan }, session.io);
  const hasServices = (review.services ?? []).filter(({ analysed }) => analysed).length > 1;
  if (!page.hasScope && service === undefined && hasServices && outcomes.some(({ section, name }) => belongsToScope({ section, id: name })))
    await session.io.stderr.write(`warning: ${NO_SCOPE}\n`);
  if (options.import !== undefined && plan?.conflicts.length) session.exitCode = 1;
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
  const width = terminalWidth(io);
  await io.stdout.write(
    format === 'json'
      ? listAsJson(entries, diff, missing)
      : listAsText(entries, { diff, width, checklist }) + missingAsText(missing, width),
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
  const missing = await afterWriting(io, async () => {
    const gaps = await recorder.missing(hasDrafts);
    if (gaps === undefined && fillsPage && format === 'text') await io.stdout.write(progressAsText(await recorder.review(), width));
    return gaps;
  });
  const drafts = isBatch || missing !== undefined ? ownEntries(recorder).filter(({ values }) => isDraft(values)) : [];
  await io.stdout.write(
    format === 'json' ? outcomesAsJson(outcomes, missing, plan) : missingAsText(missing, width) + unconfirmedAsText(drafts, width),
  );
  await io.stderr.write(outcomes.map(({ problem }) => (problem ? `warning: ${visible(problem)} It does not count.\n` : '')).join(''));
}

/** Exit code 2 means that nothing was written, so a review that cannot run is only a warning here. */
async function afterWriting<Result>(io: Io, work: () => Promise<Result>): Promise<Result | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    await io.stderr.write(`warning: cannot tell what the review still lacks: ${visible(error.message)}\n`);
    return undefined;
  }
}
