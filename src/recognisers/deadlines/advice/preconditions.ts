/** Warns when the advised timeout could break healthy traffic. The catalog lists the preconditions of each advice, such as `no-upload`. */
import {
  advisedMs,
  inProcessMigrators,
  preconditionsOf,
  preconditionWarnings,
  SLOW_MS,
  withoutTimeoutSignal,
} from '../../../catalog/index.ts';
import type { DeadlineFacts, Precondition } from '../../../catalog/schema.ts';
import { versionSatisfies } from '../../../link/bind/version-range.ts';
import { QUEUE_OR_STREAM_PACKAGE } from '../../../link/heuristics/long-calls.ts';
import type { FileUnit } from '../../../link/ir/unit.ts';
import type { Deadline, Remedy } from '../../../link/program-facts.ts';
import type { CallRef } from '../../../link/values/abstract.ts';
import { libraryCalleeOf } from '../../../link/values/callee.ts';
import type { Program } from '../../../link/values/program.ts';
import type { Plan } from '../../changes/index.ts';
import { usesOfClient, type ClientUse } from '../clients/uses.ts';
import { errorHazardOf } from '../error-paths/index.ts';
import { violatedByWrite } from './abandoned-writes.ts';
import { adviceAt } from './advice.ts';
import { isPassedToPackage, staysInFile } from './client-escapes.ts';
import { isProvenEdit } from './edit-form.ts';
import { violatedByCall } from './long-calls.ts';
import { withChanges } from './remedy.ts';
import { specialCallAt } from './special-calls.ts';
import { misspeltDuration, withWrittenDuration } from './written-duration.ts';

/** These depend on the deployment or the traffic, so source code never proves them. */
const UNPROVABLE: ReadonlySet<Precondition> = new Set(['no-pooler', 'no-idle-transaction', 'no-idle-connection', 'small-payloads']);

/** Warns of healthy traffic that the advised timeout could interrupt and, unless `advice-only`, of harm that its error could cause. */
export function warningAt(program: Program, facts: DeadlineFacts, ref: CallRef, scope?: 'advice-only'): string | undefined {
  return joined(trafficWarning(program, facts, ref, scope), scope === undefined ? errorWarning(program, ref) : undefined);
}

function joined(first: string | undefined, second: string | undefined): string | undefined {
  return first !== undefined && second !== undefined ? `${first}; ${second}` : (first ?? second);
}

function errorWarning(program: Program, ref: CallRef, judged: FileUnit = ref.unit): string | undefined {
  const hazard = errorHazardOf(program, callsAt(program, ref, judged));
  return hazard === undefined || hazard === 'known-error-path' ? undefined : preconditionWarnings[hazard];
}

/**
 * Warns of healthy traffic that a timeout could interrupt. Unprovable preconditions come first. Otherwise the first violated one is used, a
 * check that `advice-only` skips. `judged` is the file being checked, which for a client from a factory is the caller's file.
 */
function trafficWarning(
  program: Program,
  facts: DeadlineFacts,
  ref: CallRef,
  scope?: 'advice-only',
  judged: FileUnit = ref.unit,
): string | undefined {
  const callee = libraryCalleeOf(program, ref);
  if (callee === undefined) return undefined;
  if (facts.transferClients?.includes(callee.name) === true) return preconditionWarnings['small-payloads'];
  const preconditions = preconditionsOf(callee.library, adviceAt(program, facts, ref));
  const unprovable = preconditions.filter((precondition) => UNPROVABLE.has(precondition));
  if (unprovable.length > 0) return unprovable.map((precondition) => preconditionWarnings[precondition]).join('; ');
  if (preconditions.length === 0 || scope === 'advice-only') return undefined;

  const uses = remoteUses(program, ref, judged);
  if (preconditions.includes('no-blocking-command')) {
    const blocks =
      uses.some(({ blocksConnection }) => blocksConnection) ||
      isPassedToPackage(program, ref, (name) => QUEUE_OR_STREAM_PACKAGE.test(name));
    return blocks ? preconditionWarnings['no-blocking-command'] : undefined;
  }
  const dependsOnMigrator = inProcessMigrators.some((name) => program.binder.packageVersion(ref.unit.path, name)?.range !== undefined);
  if (dependsOnMigrator && preconditions.includes('no-long-statement')) return preconditionWarnings['no-long-statement'];
  const calls = [ref, ...uses.map((use) => use.ref)];
  for (const call of calls) {
    const violated = violatedByCall(program, call, callee.library.category, preconditions);
    if (violated !== undefined) return preconditionWarnings[violated];
  }
  for (const call of preconditions.includes('no-keyless-write') ? calls : []) {
    const violated = violatedByWrite(program, call);
    if (violated !== undefined) return preconditionWarnings[violated];
  }
  return preconditions.includes('timeout-signal') && mayLackTimeoutSignal(program, ref)
    ? preconditionWarnings['timeout-signal']
    : undefined;
}

/** The requests on the client that `ref` creates, if it creates one. */
function remoteUses(program: Program, ref: CallRef, judged: FileUnit): readonly ClientUse[] {
  const files = libraryCalleeOf(program, ref)?.operation.is === 'remote-call' ? [] : [ref.unit, judged];
  return [...new Set(files.flatMap((unit) => usesOfClient(program, unit, ref.call)))].filter(({ local }) => !local);
}

function callsAt(program: Program, ref: CallRef, judged: FileUnit): readonly CallRef[] {
  return [ref, ...remoteUses(program, ref, judged).map((use) => use.ref)];
}

/** Adds warnings to a remedy, keeps the duration of a misspelt option, and marks calls for which the user must choose the duration. */
export function withWarning(
  program: Program,
  facts: DeadlineFacts,
  ref: CallRef,
  advised: Remedy,
  deadline: Deadline,
  judged: FileUnit = ref.unit,
): Remedy {
  // Only a missing timeout is reported, so the calls of other sites are not inspected.
  if (deadline.kind !== 'none') return warned(advised, warningAt(program, facts, ref, 'advice-only'));
  const special = specialCallAt(program, facts, ref, callsAt(program, ref, judged));
  const remedy = withWrittenDuration({ ...advised, ...(special && { special }) }, misspeltDuration(program, facts, ref));
  const isKeylessPayment = special === 'keyless-payment' && remedy.written === undefined;
  const ms = advisedMs(remedy.fix);
  // Advising the same duration as the existing limit would not shorten a hang.
  const repeatsLimit = ms >= SLOW_MS && deadline.says?.includes(`after ${ms / 1000} s`) === true;
  const isGuess = isKeylessPayment || (remedy.written === undefined && (repeatsLimit || (special !== undefined && ms < SLOW_MS)));
  const planned = isGuess
    ? withChanges(
        { ...remedy, needsDuration: true },
        remedy.changes?.map((change) => ({ ...change, needsDuration: true }) as const),
      )
    : remedy;
  const traffic = isKeylessPayment ? preconditionWarnings['no-keyless-payment'] : trafficWarning(program, facts, ref, undefined, judged);
  const warning = joined(traffic, errorWarning(program, ref, judged));
  return warned(planned, warning, warning ?? (remedy.changes && editOnlyWarning(program, facts, ref)));
}

function warned(remedy: Remedy, warning: string | undefined, editWarning = warning): Remedy {
  if (editWarning === undefined) return remedy;
  return withChanges({ ...remedy, ...(warning !== undefined && { warning }) }, markUnsafe(remedy.changes, editWarning));
}

/** Why the edit needs `--unsafe` although the code shows no hazard. The finding's message does not repeat it. */
export function editOnlyWarning(program: Program, facts: DeadlineFacts, ref: CallRef): string | undefined {
  if (!isProvenEdit(program, facts, ref)) return preconditionWarnings['proven-form'];
  if (hasUnresolvedRequests(program, facts, ref)) return preconditionWarnings['known-requests'];
  const hazard = errorHazardOf(program, callsAt(program, ref, ref.unit));
  return warningForOtherFiles(program, facts, ref) ?? (hazard && preconditionWarnings[hazard]);
}

/**
 * Whether a client may send requests that the analysis misses: it has no known use, is passed to an uncatalogued package, or escapes the
 * only analysed file. Applies only to advice with the `known-requests` precondition.
 */
function hasUnresolvedRequests(program: Program, facts: DeadlineFacts, ref: CallRef): boolean {
  const callee = libraryCalleeOf(program, ref);
  if (callee === undefined || callee.operation.is === 'remote-call') return false;
  if (!preconditionsOf(callee.library, adviceAt(program, facts, ref)).includes('known-requests')) return false;
  if (usesOfClient(program, ref.unit, ref.call).length === 0) return true;
  return program.files === undefined ? !staysInFile(program, ref) : isPassedToPackage(program, ref, () => true);
}

/**
 * In single-file analysis, warns that other files may run transactions on the client. The advice text already states this condition, so the
 * warning is only for the edit.
 */
function warningForOtherFiles(program: Program, facts: DeadlineFacts, ref: CallRef): string | undefined {
  if (program.files !== undefined || facts.withoutTransactions === undefined) return undefined;
  const isRequired = adviceAt(program, facts, ref).suggest?.requires?.includes('no-transaction') === true;
  return isRequired && !staysInFile(program, ref) ? preconditionWarnings['no-transaction'] : undefined;
}

/** Attaches the warning, if there is one, to every change of a plan. */
export function markUnsafe(plan: Plan, warning: string | undefined): Plan {
  return warning === undefined ? plan : plan?.map((change) => ({ ...change, warning }));
}

/** Whether the project's Node version, or one of its packages, does not support `AbortSignal.timeout`. */
function mayLackTimeoutSignal({ binder }: Program, { unit }: CallRef): boolean {
  const { node, packages } = withoutTimeoutSignal;
  return (
    versionSatisfies(binder.nodeVersion(unit.path), node) === 'yes' ||
    Object.entries(packages).some(([name, range]) => versionSatisfies(binder.packageVersion(unit.path, name), range) === 'yes')
  );
}
