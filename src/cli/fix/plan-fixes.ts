/** Applies suggestions in memory and keeps those that a new analysis confirms. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import type { Analysis } from '../../engine/result.ts';
import { editsThatAddFindings } from './added-findings.ts';
import { applyReplacements } from './apply.ts';
import { Batch, editOf, startTogether } from './batch.ts';
import type { SourceFiles } from './source-files.ts';
import type { TypeCheck } from './type-check.ts';

export type Results = Pick<
  Analysis,
  'findings' | 'judgements' | 'warnings' | 'notes' | 'root' | 'files' | 'notJudged' | 'notCheckedInFull' | 'unreadPackages'
>;
export type Texts = ReadonlyMap<string, string>;

/** An unsuppressed finding, followed from one version of the text to the next. */
export interface Tracked {
  readonly finding: Finding;
  /** It appeared because of an edit. */
  readonly isNew: boolean;
  /** Why its suggestion is not applied. */
  readonly rejected?: string | undefined;
}

export interface FixPlan {
  /** The new text of each edited file. */
  readonly texts: Texts;
  /** The batches that led to `texts`, in order. */
  readonly batches: readonly Batch[];
  /** `version` is the number of batches that had been applied when the finding was located. */
  readonly fixed: readonly { readonly finding: Finding; readonly version: number }[];
  readonly remaining: readonly Tracked[];
  /** The findings at lines that were not chosen. They are neither edited nor counted. */
  readonly spared: readonly Finding[];
  /** The analysis of `texts`. */
  readonly after: Results;
}

export interface FixContext {
  readonly files: SourceFiles;
  readonly types: TypeCheck;
  /** Judges the chosen paths by the chosen rules. */
  readonly analyse: (texts: Texts) => Results;
  /** Judges all that a plain `check` does, since an edit can add a finding of another rule, or in another file. */
  readonly analyseAll: (texts: Texts) => Results;
  /** Says which of the first findings to leave alone. */
  readonly spare: (findings: readonly Finding[]) => readonly Finding[];
  /** Also apply the edits that change when a call fails. */
  readonly unsafe: boolean;
}

/** The reason for skipping an edit that changes when a call fails. */
const NEEDS_UNSAFE = 'needs --unsafe';

/** The findings that are left only because their edit is unsafe. */
export function needingUnsafe({ remaining }: FixPlan): readonly Finding[] {
  return remaining.filter(({ rejected }) => rejected === NEEDS_UNSAFE).map(({ finding }) => finding);
}

/** Guards against edits that keep producing findings. */
const MAX_PASSES = 25;

/** Repeats until no suggestion is left to try, so that a second run has nothing to do. */
export function planFixes(context: FixContext): FixPlan {
  const { files, analyse, spare, unsafe } = context;
  const texts: Texts = new Map();
  const initial = analyse(texts);
  const spared = spare(unsuppressed(initial));
  const remaining = unsuppressed(initial)
    .filter((finding) => !spared.includes(finding))
    .map((finding) => ({ finding, isNew: false }));
  let plan: FixPlan = { texts, batches: [], fixed: [], remaining, spared, after: initial };
  while (plan.batches.length < MAX_PASSES) {
    plan = reject(plan, candidatesOf(plan), ({ location: { path } }) => files.obstacle(path) ?? analysisProblem(initial, path));
    if (!unsafe) plan = reject(plan, candidatesOf(plan), ({ unsafeSuggestion: edit }) => edit && NEEDS_UNSAFE);
    const batch = new Batch(candidatesOf(plan));
    if (batch.findings.length === 0) return plan;
    plan = tryBatch(plan, batch, context);
  }
  return reject(plan, candidatesOf(plan), () => `still pending after ${MAX_PASSES} passes`);
}

/** Accepts the whole batch, or rejects the edits that fail and leaves the others for the next pass. */
function tryBatch(plan: FixPlan, batch: Batch, context: FixContext): FixPlan {
  const { files, analyse, analyseAll } = context;
  const { texts, unparsable } = applyBatch(plan, batch, files);
  const illTyped = typeFailures(plan, batch, texts, context);
  if (illTyped.size > 0) return reject(plan, batch.findings, (finding) => illTyped.get(finding));

  const after = analyse(texts);
  const failureOf = (finding: Finding): string | undefined => {
    if (unparsable.has(finding.location.path)) return 'the edited file would not parse';
    const suppressed = plan.after.findings.filter((other) => other.suppression !== undefined && startTogether(finding, other));
    if (suppressed.some((other) => whyNotCleared(other, batch, after) === undefined)) return 'the edit also affects a suppressed finding';
    return whyNotCleared(finding, batch, after);
  };
  if (batch.findings.some((finding) => failureOf(finding) !== undefined)) return reject(plan, batch.findings, failureOf);

  const findingsWith = (edits: Batch): readonly Finding[] =>
    analyseAll(edits === batch ? texts : applyBatch(plan, edits, files).texts).findings;
  const harmful = editsThatAddFindings(batch, analyseAll(plan.texts).findings, findingsWith);
  const reasons = new Map([...harmful].map(([edit, added]) => [edit, describeAdded(added)]));
  if (reasons.size > 0) return reject(plan, batch.findings, (finding) => reasons.get(finding));

  const cleared = candidatesOf(plan).filter((finding) => whyNotCleared(finding, batch, after) === undefined);
  const spared = unsuppressed(after).filter((finding) => plan.spared.some((earlier) => batch.isSameSite(earlier, finding)));
  const remaining = unsuppressed(after)
    .filter((finding) => !spared.includes(finding))
    .map((finding) => {
      const known = plan.remaining.find((tracked) => batch.isSameSite(tracked.finding, finding));
      return { isNew: true, ...known, finding };
    });
  const fixed = [...plan.fixed, ...cleared.map((finding) => ({ finding, version: plan.batches.length }))];
  return { texts, batches: [...plan.batches, batch], fixed, remaining, spared, after };
}

function applyBatch(plan: FixPlan, batch: Batch, files: SourceFiles): { texts: Texts; unparsable: ReadonlySet<string> } {
  const texts = new Map(plan.texts);
  const unparsable = new Set<string>();
  for (const [path, replacements] of batch.replacements) {
    const edited = applyReplacements(path, texts.get(path) ?? files.text(path), replacements);
    if (edited === undefined) unparsable.add(path);
    else texts.set(path, edited);
  }
  return { texts, unparsable };
}

function describeAdded({ severity, rule, location, what, message }: Finding): string {
  return `the edit would add a ${severity} finding of ${rule} in ${location.path}: ${what ?? message}`;
}

/** The edits that add a type error, with the reason. In a file that gains one, each edit is tried alone. */
function typeFailures(plan: FixPlan, batch: Batch, texts: Texts, { files, types }: FixContext): ReadonlyMap<Finding, string> {
  const errors = types.addedErrors(new Map([...texts].filter(([path]) => batch.replacements.has(path))));
  return new Map(
    [...errors].flatMap(([path, code]) => {
      const inFile = batch.findings.filter(({ location }) => location.path === path);
      const culprits =
        inFile.length === 1
          ? inFile
          : inFile.filter((finding) => {
              const alone = applyReplacements(path, plan.texts.get(path) ?? files.text(path), editOf(finding)?.replacements ?? []);
              return alone === undefined || types.addedErrors(new Map([[path, alone]])).size > 0;
            });
      return (culprits.length > 0 ? culprits : inFile).map((finding) => [finding, `the edit would add a type error (TS${code})`] as const);
    }),
  );
}

function whyNotCleared(finding: Finding, batch: Batch, after: Results): string | undefined {
  const verdicts = after.judgements.filter((judgement) => batch.isSameSite(finding, judgement)).map(({ verdict }) => verdict);
  if (verdicts.includes('breaks')) return 'the edit does not clear the finding';
  if (verdicts.includes('unknown')) return 'the effect of the edit cannot be verified';
  return analysisProblem(after, finding.location.path);
}

function analysisProblem({ warnings }: Results, path: string): string | undefined {
  const hasProblem = warnings.some((warning) => warning.path === path && warning.about !== 'suppression');
  return hasProblem ? 'the file could not be fully analysed' : undefined;
}

/** Marks those of `findings` for which there is a reason. */
function reject(plan: FixPlan, findings: readonly Finding[], reasonFor: (finding: Finding) => string | undefined): FixPlan {
  const remaining = plan.remaining.map((tracked) =>
    findings.includes(tracked.finding) ? { ...tracked, rejected: reasonFor(tracked.finding) } : tracked,
  );
  return { ...plan, remaining };
}

function candidatesOf({ remaining }: FixPlan): readonly Finding[] {
  return remaining.flatMap(({ finding, rejected }) => (editOf(finding) !== undefined && rejected === undefined ? [finding] : []));
}

function unsuppressed({ findings }: Results): readonly Finding[] {
  return findings.filter(({ suppression }) => suppression === undefined);
}
