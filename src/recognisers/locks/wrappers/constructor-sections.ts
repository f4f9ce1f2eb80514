/**
 * Does a class run a constructor argument under a lock? Then each `new Repeater(task)` is an acquisition with `task` as its section.
 *
 *     class Repeater { constructor(private task) {}  tick() { return withLock(key, () => this.task()); } }
 */
import { WORK_NAME } from '../../../link/heuristics/index.ts';
import { callsIncludingCallbacks, callsWithin, contains, startsAfter } from '../../../link/ir/index.ts';
import type { CallEvent, ClassFacts, ClassId, FileUnit } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { outermostFrame, type Abstract, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { electsLeader } from '../leadership/election.ts';
import type { Acquisition, SectionParameter, Wrapper } from '../model/acquisition.ts';
import { callsAfter } from '../model/position.ts';
import { releasesInFunction } from '../releases/release-calls.ts';
import { sectionArgument } from './section-parameters.ts';

/** `acquisitionAt` is a parameter because its file imports this one. */
type FindAcquisition = (program: Program, ref: CallRef) => Acquisition | undefined;
type Field = ClassFacts['fields'][number];

export function viaConstructor(
  program: Program,
  ref: CallRef,
  { unit, class: id }: Extract<Abstract, { is: 'class' }>,
  find: FindAcquisition,
): Acquisition | undefined {
  const wrapper = wrapperOfClass(program, unit, id, find);
  const callback = wrapper?.section && sectionArgument(ref, wrapper.section);
  if (wrapper === undefined || callback === undefined) return undefined;
  const { call } = wrapper;
  const receiver = { is: 'instance', unit, class: id, creation: ref } as const;
  const inner = find(program, { unit, call, frame: outermostFrame({ unit, function: call.function, receiver }) });
  const fn: FunctionValue = { is: 'function', unit, function: call.function };
  return (
    inner && {
      primitive: inner.primitive,
      callback,
      via: { fn, wrapper: { ...wrapper, inner: inner.via && inner }, isInlineCallback: false },
    }
  );
}

export function wrapperOfClass(program: Program, unit: FileUnit, id: ClassId, find: FindAcquisition): Wrapper | undefined {
  const facts = unit.class(id);
  const field = facts?.fields.find(({ name }) => WORK_NAME.test(name.replace(/^[_#]/, '')) && unit.index.callsNamed.has(name));
  return facts && field && wrapperForField(program, facts, unit, field, find);
}

const wrapperForField = defineQuery(
  (program: Program, facts: ClassFacts, unit: FileUnit, field: Field, find: FindAcquisition): Wrapper | undefined => {
    const section = parameterOfField(unit, facts, field);
    // The field is called directly, or by one method of the class.
    const runsField = (call: CallEvent): boolean => {
      const method = facts.methods.find(({ name }) => name === unit.methodName(call));
      return [call, ...(method === undefined ? [] : callsIncludingCallbacks(unit, method.function))].some(
        (inner) => unit.methodName(inner) === field.name,
      );
    };
    const acquire =
      section &&
      facts.methods
        .flatMap((method) => callsIncludingCallbacks(unit, method.function))
        .find((call) => callsUnderLock(program, { unit, call }, find).some(runsField));
    return acquire && { kind: 'runs-section', section, call: acquire, unit };
  },
  { initial: undefined },
);

function callsUnderLock(program: Program, ref: CallRef, find: FindAcquisition): readonly CallEvent[] {
  const { unit, call } = ref;
  const acquisition = find(program, ref);
  if (acquisition === undefined || electsLeader(program, ref, acquisition.primitive)) return [];
  if (acquisition.callback === undefined) return releasesInFunction(program, ref, acquisition).length > 0 ? callsAfter(unit, call) : [];
  return callsWithin(unit, call.function).filter((inner) => startsAfter(inner, call) && contains(call.span, inner.span));
}

/** `constructor(private task)`, `this.task = task`, `this.task = options.task`. */
function parameterOfField(unit: FileUnit, { constructor_: id }: ClassFacts, field: Field): SectionParameter | undefined {
  if (id === undefined || field.writes.length > 1) return undefined;
  if (field.parameter !== undefined) return { function: id, index: field.parameter, path: [] };
  const value = unit.value(field.writes[0]?.value);
  const [source, path] =
    value?.kind === 'member' && typeof value.property === 'string' ? [unit.value(value.object), [value.property]] : [value, []];
  return source?.kind === 'parameter' && source.function === id ? { function: id, index: source.index, path } : undefined;
}
