/** Who listens for the errors of a client or of the process. */
import { factsOf, type FunctionRef } from '../../link/callgraph/callers.ts';
import { forwardSlice } from '../../link/dataflow/index.ts';
import { callsNamed } from '../../link/ir/calls.ts';
import { literalAt } from '../../link/ir/literals.ts';
import { nodesIn } from '../../link/ir/nodes.ts';
import type { FileUnit } from '../../link/ir/unit.ts';
import { defineLocalQuery, defineQuery } from '../../link/query/query.ts';
import type { CallRef } from '../../link/values/abstract.ts';
import { filesMentioning, unitsOf } from '../../link/values/mentions.ts';
import { calleeName } from '../../link/values/name.ts';
import type { Program } from '../../link/values/program.ts';
import { creationsOf, receiversOf } from '../../models/api-calls.ts';
import { isPassedToPackage } from '../deadlines/index.ts';
import type { ServedCode } from './served-code.ts';

export function listenersIn(unit: FileUnit, event: string): readonly CallRef[] {
  return callsNamed(unit, ['on', 'once', 'addListener', 'prependListener'])
    .filter((call) => literalAt(unit, call.arguments[0]?.value) === event)
    .map((call) => ({ unit, call }));
}

const listenersOf = defineQuery((program: Program, event: string): readonly CallRef[] =>
  unitsOf(program, filesMentioning(program, new RegExp(`\\(\\s*['"\`]${event}['"\`]\\s*,`))).flatMap((unit) => listenersIn(unit, event)),
);

function listenerAt(program: Program, { unit, call }: CallRef): FunctionRef | undefined {
  const id = call.arguments[1]?.value;
  const value = id === undefined ? undefined : program.evaluate({ unit, id });
  return value?.is === 'function' ? value : undefined;
}

/** How the listener that this call adds ends, if it never returns. */
export function endOfListener(program: Program, ref: CallRef): 'throws' | 'exits' | undefined {
  const fn = listenerAt(program, ref);
  const body = (fn && factsOf(fn)?.body) ?? [];
  const end = body.findIndex(
    (node) => node.kind === 'throw' || (fn && node.kind === 'call' && calleeName(fn.unit, node) === 'process.exit'),
  );
  if (end < 0 || nodesIn(body.slice(0, end)).some(({ kind }) => kind === 'return')) return undefined;
  return body[end]?.kind === 'throw' ? 'throws' : 'exits';
}

const applicationsOf = defineLocalQuery(
  ({ entries }: ServedCode, { binder }: Program): ReadonlySet<string> => new Set(entries.map(([{ path }]) => binder.packageOf(path))),
);

/** Whether a process-level listener may keep the file's process running. One in another application does not count. */
export function maySurvive(program: Program, unit: FileUnit, code: ServedCode, event: 'uncaughtException' | 'unhandledRejection'): boolean {
  const packageOf = ({ path }: FileUnit): string => program.binder.packageOf(path);
  const isApplication = (file: FileUnit): boolean => applicationsOf(code, program).has(packageOf(file));
  const ends = listenersOf(program, event)
    .filter((ref) => packageOf(ref.unit) === packageOf(unit) || !isApplication(ref.unit) || !isApplication(unit))
    .map((ref) => endOfListener(program, ref));
  if (ends.includes('exits')) return false;
  // A rejection that no listener takes becomes an uncaught exception.
  return ends.includes(undefined) || (event === 'unhandledRejection' && maySurvive(program, unit, code, 'uncaughtException'));
}

/** Code that is given the client may add a listener, and one on a value of unknown origin may be on the client. */
export function mayHaveListener(program: Program, { unit, call }: CallRef, library: string): boolean {
  if (forwardSlice(program, unit, call.result, { edges: ['same'] }).ends.some(({ as }) => as === 'argument' || as === 'element'))
    return true;
  if (isPassedToPackage(program, { unit, call })) return true;
  if (callsNamed(unit, ['on']).some((one) => literalAt(unit, one.arguments[0]?.value) === undefined)) return true;
  return listenersOf(program, 'error').some((ref) => {
    const creations = creationsOf(program, ref);
    const receivers = receiversOf(program, ref);
    if (creations.some((one) => one.call === call)) return true;
    if (creations.length > 0 && receivers.length === 1 && receivers[0]?.is === 'library') return false;
    return ref.unit === unit || receivers.some((one) => one.is === 'library' && one.library.id === library);
  });
}
