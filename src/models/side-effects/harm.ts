/** What a write does if it runs twice, so that a question can name the worst one. */
import { withFileIfMethod } from '../../base/handler-name.ts';
import { passedValue, search, sourcesOf } from '../../link/dataflow/index.ts';
import { enclosing, isInCatch, locate, rootOf, usesOfValue, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import type { RepeatedWrite } from '../../link/program-facts.ts';
import { libraryCalleeOf, type CallRef, type Program } from '../../link/values/index.ts';
import { arrayCallbackOf, isFinishedBefore } from '../calls/index.ts';
import { shortName } from './exposure.ts';
import { functionNames, type ReachedEffect } from './reached.ts';
import type { Names } from './requests/non-idempotent.ts';
import { memberSent } from './requests/payload.ts';
import { stakeOf } from './stake.ts';

const WORST_FIRST: readonly RepeatedWrite['kind'][] = ['payment', 'credit', 'bulk', 'creation', 'message', 'other', 'incidental'];

/** The item with the most harmful write, and of equal ones the first. Undefined if none has a write. */
export function mostHarmful<T extends { readonly repeats?: RepeatedWrite | undefined }>(items: readonly T[]): T | undefined {
  return WORST_FIRST.flatMap((kind) => items.filter(({ repeats }) => repeats?.kind === kind))[0];
}

/** Describes the harm of repeating a write. `repeated` lists the calls inside the repeated code; loops outside it are ignored. */
export function repeatedWriteOf(
  program: Program,
  reached: ReachedEffect,
  repeated = [...reached.hops, reached.effect.ref],
  names?: Names,
  isLast?: () => boolean,
): RepeatedWrite {
  const { unit, call } = reached.effect.ref;
  const kind = kindOf(program, reached, repeated, names);
  // A promise in a list is awaited together with other work.
  const hasCompany = (hop: CallRef): boolean =>
    (usesOfValue(hop.unit, hop.call.result).some((use) => use.as === 'element') && !isFinishedBefore(hop.call)) ||
    enclosing(hop.unit, hop.call).some(({ region }) => region.kind === 'loop');
  const isLastNotice = kind === 'message' && isLast?.() === true && !repeated.some(hasCompany);
  return { kind, call: shortName(reached.effect), location: locate(unit, call.span), ...(isLastNotice && { isLastNotice }) };
}

/** An unresolved table is known by its `path:offset`, which tells a reader nothing. */
export function namedTableOf({ resource: { table } }: ReachedEffect['effect']): string | undefined {
  return table?.includes(':') === false ? table : undefined;
}

/**
 * A write in words that lead a reader to it: its call, and its table or else the function that makes it.
 * A handler such as `POST` is named with its file, unless the words stand `besidePlace`.
 */
export function describeWrite(reached: ReachedEffect, { besidePlace = false } = {}): string {
  const table = namedTableOf(reached.effect);
  const name = shortName(reached.effect);
  const call = name.includes(' ') ? name : `\`${name}\``;
  if (table !== undefined && !call.toLowerCase().includes(table.toLowerCase())) return `${call} on \`${table}\``;
  const [host] = functionNames(reached);
  if (host === undefined) return call;
  return `${call} in \`${besidePlace ? host : withFileIfMethod(host, reached.effect.ref.unit.path)}\``;
}

function kindOf(program: Program, reached: ReachedEffect, repeated: readonly CallRef[], names?: Names): RepeatedWrite['kind'] {
  const stake = stakeOf(program, reached, names).kind;
  if (stake === 'payment' || stake === 'credit') return stake;
  // A dead letter or an alert is sent only after a failure.
  if (repeated.some(({ unit, call }) => isInCatch(unit, call))) return 'incidental';
  if (stake !== 'message') return stake;
  return hasBccList(program, reached.effect.ref) || repeated.some((hop) => runsForEachElement(program, hop)) ? 'bulk' : stake;
}

/** A `bcc` that is seen to be built from a list. One that is unknown, fixed, configured or written out may be only a copy. */
function hasBccList(program: Program, ref: CallRef): boolean {
  const sent = memberSent(program, ref, (key) => /^bcc(?:Addresses)?$/i.test(key));
  if (sent === undefined) return false;
  const { unit, id } = passedValue(sent);
  const written = unit.value(id);
  if (written?.kind === 'array') {
    const isFilledLater = written.elements.length === 0 && usesOfValue(unit, id).length > 1;
    return isFilledLater || written.elements.some(({ spread }) => spread);
  }
  const steps = sourcesOf(unit, id, { edges: ['receiver'] }).ids.flatMap((step) => unit.callOf(step) ?? []);
  const methods = steps.map((call) => unit.methodName(call));
  // `process.env.ARCHIVE.split(',').map(trim)` is a setting.
  return methods.includes('map') && !methods.includes('split');
}

/** Whether the call runs for each element of a list, in a loop or array callback, even through a concurrency limiter. */
function runsForEachElement(program: Program, start: CallRef): boolean {
  return search([start], {
    key: ({ call }) => call,
    matches: ({ unit, call }) =>
      (arrayCallbackOf(unit, call) !== undefined && !isDeliveredBatch(unit, unit.receiverId(call))) ||
      enclosing(unit, call).some(
        ({ region }) => region.kind === 'loop' && region.over !== undefined && !isDeliveredBatch(unit, region.over),
      ),
    next: ({ unit, call }) => {
      const host = unit.passedTo(call.function)?.call;
      const isInline =
        host && (arrayCallbackOf(unit, host) !== undefined || libraryCalleeOf(program, { unit, call: host })?.operation.is === 'limit');
      return host && isInline ? [{ unit, call: host }] : [];
    },
  }).found;
}

/** `event.Records`, `batch.messages`: each element is a message of its own. */
function isDeliveredBatch(unit: FileUnit, list: ValueId | undefined): boolean {
  return unit.value(rootOf(unit.facts, list))?.kind === 'parameter' && ['Records', 'messages'].includes(unit.identifier(list) ?? '');
}
