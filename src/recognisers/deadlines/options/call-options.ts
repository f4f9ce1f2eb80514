/**
 * Reads a client option that supplies the options of every call, separately for streams and for other calls:
 *
 *     new Etcd3({ defaultCallOptions: (context) => (context.isStream ? {} : { deadline: Date.now() + 5000 }) });
 */
import type { CallOptionsFactory } from '../../../catalog/schema.ts';
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { atomsOf, functionBody, literalProperty, stepsIn, type ValueId } from '../../../link/ir/index.ts';
import { absent, choose, isParameterOf, optionAt, unknown } from '../../../link/values/index.ts';
import type { Abstract, FunctionValue, Program } from '../../../link/values/index.ts';

/** One call of the function that supplies the options, for either a streaming or an ordinary request. */
interface Invocation {
  readonly fn: FunctionValue;
  readonly factory: CallOptionsFactory;
  readonly isStream: boolean;
}

/** The deadlines that the function may return. */
export function returnedDeadline(program: Program, invocation: Invocation): Abstract {
  const { unit, function: id } = invocation.fn;
  const reached = stepsIn(functionBody(unit, id)).filter(({ passed }) =>
    passed.every(({ value, truth }) => mayHaveTruth(program, invocation, value, truth)),
  );
  return choose(
    reached.flatMap(({ node }) => {
      if (node !== undefined && node.kind !== 'return') return [];
      if (node?.value === undefined) return [absent];
      return selectedValues(program, invocation, node.value).flatMap((options) => deadlinesIn(program, invocation, options));
    }),
  );
}

function deadlinesIn(program: Program, invocation: Invocation, options: ValueId): readonly Abstract[] {
  const { unit, frame } = invocation.fn;
  const { deadline } = invocation.factory;
  const literal = unit.value(options);
  const hasSpread = literal?.kind === 'object' && (literal.written ?? literal.members).some(({ kind }) => kind === 'spread');
  // `options.deadline = …` and `...(isStream ? {} : limit)` may apply to some calls only.
  if (hasSpread || unit.index.memberWrites.has(options)) return [unknown('the options are built in several steps')];
  const written = literalProperty(unit, options, deadline);
  if (written !== undefined) return selectedValues(program, invocation, written).map((id) => program.evaluate({ unit, id, frame }));
  if (literal?.kind === 'result') return [unknown('another function builds the options')];
  return [optionAt(program, program.evaluate({ unit, id: options, frame }), deadline)];
}

/** The arms of `test ? a : b` that this invocation may take. Any other value stands for itself. */
function selectedValues(program: Program, invocation: Invocation, start: ValueId): readonly ValueId[] {
  return sourcesOf(invocation.fn.unit, start, {
    edges: [],
    matches: (value) => value.kind !== 'choice' || value.test === undefined,
    follow: (value) => {
      if (value.kind !== 'choice' || value.test === undefined) return undefined;
      const { test, options } = value;
      return options.filter((_arm, index) => mayHaveTruth(program, invocation, test, index === 0));
    },
  }).ids;
}

/** Whether `test` can evaluate to `truth`, given the value of the stream flag in this invocation. */
function mayHaveTruth(program: Program, { fn, factory, isStream }: Invocation, test: ValueId, truth: boolean): boolean {
  return atomsOf(fn.unit.facts, test, truth).every((atom) => {
    const value = program.evaluate({ unit: fn.unit, id: atom.value });
    const isFlag = value.is === 'parameter' && isParameterOf(value, fn.unit, fn.function) && value.path.join('.') === factory.streamFlag;
    return !isFlag || atom.truth === isStream;
  });
}
