/** Plans the replacement of an ineffective timeout. The duration that its author chose is kept. */
import type { Advice, DeadlineOption, Operation } from '../../../catalog/schema.ts';
import { contains, type Span } from '../../../link/ir/index.ts';
import { lastSegment, optionAt, possibleValuesOf, type Abstract, type Program } from '../../../link/values/index.ts';
import { changeAt, type Plan } from '../../changes/index.ts';
import { acceptsTimeoutSignal } from '../advice/remedy.ts';
import { SHORTEST_PLAUSIBLE_MS } from '../advice/written-duration.ts';
import type { PassedOptions } from '../options/options.ts';

/** An ineffective option and the property that sets it. */
interface IneffectiveProperty {
  readonly row: DeadlineOption;
  readonly span: Span;
  readonly passed: PassedOptions;
}

/** Moves the value of an ignored option to the option that works: `timeout: 300` to `signal: AbortSignal.timeout(300)`. */
export function planMove(program: Program, property: IneffectiveProperty, operation: Operation, { suggest }: Advice): Plan {
  const { row, span, passed } = property;
  // One property replaces another, so the advice must need no companion options (`together`) and no change of unit.
  if (suggest === undefined || suggest.together !== undefined || row.unit !== 'ms' || !isInline(property)) return undefined;
  // An option with `needsDestroy` still emits a timeout event, which a listener may rely on.
  if (row.needsDestroy === true) return undefined;
  const asSignal = suggest.value === 'abort-signal';
  if (asSignal ? !acceptsTimeoutSignal(program, passed.call, operation) : suggest.value !== 'ms') return undefined;
  if (!possibleValuesOf(optionAt(program, passed.options, row.path)).every(isPlausibleMs)) return undefined;

  // The property is replaced in place, so the working option must belong in the same object.
  const parent = row.path.slice(0, row.path.lastIndexOf('.') + 1);
  if (!suggest.option.startsWith(parent)) return undefined;
  const path = suggest.option.slice(parent.length);
  const isTargetUnset = optionAt(program, passed.options, parent + (path.split('.')[0] ?? path)).is === 'undefined';
  return isTargetUnset ? [changeAt({ kind: 'property', span }, [{ path, value: { kind: 'previous', asSignal } }])] : undefined;
}

/** Rewrites a number literal that is in the wrong unit. */
export function planConversion(property: IneffectiveProperty, converted: number): Plan {
  const { row, span, passed } = property;
  const value = passed.call.unit.value(valueIdOf(property));
  if (!isInline(property) || value?.kind !== 'constant' || !contains(span, value.span)) return undefined;
  return [changeAt({ kind: 'property', span }, [{ path: lastSegment(row.path), value: { kind: 'literal', value: converted } }])];
}

/** Whether the property is written inside the call. An outside object may be shared, and a timeout signal in it would start too early. */
function isInline(property: IneffectiveProperty): boolean {
  return contains(property.passed.call.call.span, property.span) && valueIdOf(property) !== undefined;
}

/** The id of the option's value. Undefined when the span is that of an enclosing property. */
function valueIdOf({ row, span, passed }: IneffectiveProperty): number | undefined {
  const member = passed.call.unit.index.objects.flatMap(({ members }) => members).find((candidate) => candidate.span[0] === span[0]);
  return member?.kind === 'property' && member.key === lastSegment(row.path) ? member.value : undefined;
}

/** Whether the value is a plausible constant in milliseconds. An ignored option may hold zero, a string or seconds unnoticed. */
function isPlausibleMs(value: Abstract): boolean {
  return value.is === 'constant' && Number.isInteger(value.value) && Number(value.value) >= SHORTEST_PLAUSIBLE_MS;
}
