/** The configured inputs of a delay: constants, settings and lists of delays. */
import { callsBehind } from '../../../link/dataflow/index.ts';
import { SETTINGS_CONVERSION, SETTINGS_SOURCE } from '../../../link/heuristics/index.ts';
import type { CallEvent } from '../../../link/ir/index.ts';
import { calleeText, parseDuration, possibleValuesOf, type MaybeRef, type Ref } from '../../../link/values/index.ts';
import { dependsOnIteration, type ShapeContext } from './context.ts';
import { constantShape, fixedShape, unknownShape, worstShape, type Shape } from './shape.ts';

/** The shape of a value that cannot change between attempts, such as an imported `RETRY_DELAY`. */
export function invariantShape({ program }: ShapeContext, ref: Ref): Shape {
  const [value, ...alternatives] = possibleValuesOf(program.evaluate(ref));
  if (value?.is !== 'constant' || alternatives.length > 0) return fixedShape;
  return typeof value.value === 'number' ? constantShape(value.value) : durationTextShape(String(value.value));
}

/** `'5m'`. A string without a unit, such as `'5'`, has an unknown length. */
export function durationTextShape(text: string): Shape {
  const ms = /[a-z]$/.test(text) ? parseDuration(text) : undefined;
  return ms === undefined ? fixedShape : constantShape(ms);
}

/** `[100, 500, 2000]`, with one element for each attempt. The delay grows if the elements differ, unless it ends below its start. */
export function listShape(context: ShapeContext, ref: Ref, { fromEnd = false } = {}): Shape {
  const list = context.program.evaluate(ref);
  if (list.is !== 'array') return unknownShape('the list of delays could not be resolved');
  const literal = list.ref.unit.value(list.ref.id);
  const elements = literal?.kind === 'array' ? literal.elements.map(({ value }) => ({ ...list.ref, id: value })) : [];
  if (elements.length === 0) return unknownShape('the list of delays is empty');
  const shapes = elements.map(context.shapeOf);
  if (fromEnd) shapes.reverse();
  const first = shapes[0]?.first;
  // A zero or null, as in `[100, 500, 0]`, marks the attempt after which nothing waits.
  const last = shapes.findLast((shape) => shape.first !== 0)?.first;
  const shrinks = first !== undefined && last !== undefined && last < first;
  // Two settings may differ at run time even if they have the same default.
  const hasSettings = elements.some((element) => element.id !== elements[0]?.id && context.program.evaluate(element).is !== 'constant');
  const differ = hasSettings || first === undefined || shapes.some((shape) => shape.first !== first);
  const worst = worstShape(shapes);
  return { ...worst, growth: differ ? 'other' : 'same', shrinks, first: first ?? worst.first };
}

/** `const policy = await store.load()` above the loop: every attempt sees the same result. */
export function isLoadedBeforeRetry({ iteration: { unit, body } }: ShapeContext, ref: Ref): boolean {
  if (body === undefined || unit !== ref.unit || ref.frame !== undefined) return false;
  const call = directProducingCall(ref);
  return call?.construct === false && call.span[1] <= body[0];
}

/** `config.getRetryDelay()`, `secondsToMilliseconds(2)`: with fixed arguments, every attempt gets the same result. */
export function isFixedSetting(context: ShapeContext, ref: Ref): boolean {
  const call = directProducingCall(ref);
  if (call === undefined) return false;
  const name = calleeText(ref.unit, call);
  if (!SETTINGS_SOURCE.test(name) && !SETTINGS_CONVERSION.test(name)) return false;
  const chain = callsBehind(ref.unit, call.result, { edges: ['member', 'callee'] });
  return chain
    .flatMap((link) => link.arguments)
    .every(({ value: id }) => {
      const { random, fromServer } = context.shapeOf({ ...ref, id });
      return !random && !fromServer && !dependsOnIteration(context, { ...ref, id });
    });
}

/** The call in `load()` or `await load()`. */
export function directProducingCall({ unit, id }: MaybeRef): CallEvent | undefined {
  const value = unit.value(id);
  return unit.callOf(value?.kind === 'awaited' ? value.value : id);
}
