/** Project functions that a call runs indirectly: through the language, a package, an event bus or a table. */
import { dispatchers, type Dispatcher } from '../../catalog/index.ts';
import { allUnits } from '../../link/callgraph/index.ts';
import { INSTRUMENTATION_WRAPPER, WORK_WRAPPER } from '../../link/heuristics/index.ts';
import type { FileUnit, FunctionId, ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { argument, argumentsFrom, exportNamed, possibleValuesOf } from '../../link/values/index.ts';
import type { Abstract, CallRef, FunctionValue, Program } from '../../link/values/index.ts';

/** The functions behind an unresolved callee: the target of `.call`, the handlers of an in-process bus, or a traced function. */
export function functionsBehindCallee(program: Program, ref: CallRef): readonly FunctionValue[] {
  if (ref.unit.callee(ref.call)?.kind !== 'member') return instrumented(program, ref);
  return calleesOfCallOrApply(program, ref) ?? dispatchedTo(program, ref);
}

/** The functions that `send` may be in `this.send.call(undefined, url)`. Undefined unless the method is `call` or `apply`. */
export function calleesOfCallOrApply(program: Program, { unit, call, frame }: CallRef): readonly FunctionValue[] | undefined {
  const callee = unit.callee(call);
  return callee?.kind === 'member' && (callee.property === 'call' || callee.property === 'apply')
    ? possibleValuesOf(program.evaluate({ unit, id: callee.object, frame })).filter(isFunction)
    : undefined;
}

/** Whether the callee is named like a wrapper that only observes its callback: `tracer.startActiveSpan(name, fn)`, `traced(fn)`. */
export function isInstrumentationCall({ unit, call }: CallRef): boolean {
  return INSTRUMENTATION_WRAPPER.test(unit.callName(call));
}

/** Whether the callee is named like a wrapper that runs its callback and passes on the result or the error. */
export function isNamedAsWrapper({ unit, call }: CallRef): boolean {
  return WORK_WRAPPER.test(unit.callName(call));
}

/** The function that a package's tracing wrapper runs: for `charge(order)`, `fn` in `const charge = traced('charge', fn)`. */
function instrumented(program: Program, { unit, call, frame }: CallRef): readonly FunctionValue[] {
  const called = program.evaluate({ unit, id: call.callee, frame });
  return called.is === 'unknown' && called.made !== undefined && isInstrumentationCall(called.made)
    ? argumentsFrom(program, called.made, 0).filter(isFunction)
    : [];
}

function isFunction(value: Abstract | undefined): value is FunctionValue {
  return value?.is === 'function';
}

// Handlers that an in-process bus runs before the dispatching call completes. Only whole-program analysis finds them.

interface Handler {
  readonly topic: unknown;
  readonly fn: FunctionValue;
}

/** The handlers that a bus call runs, as for `events.emitAsync('order.paid', order)` or `bus.execute(new PayOrder(id))`. */
function dispatchedTo(program: Program, ref: CallRef): readonly FunctionValue[] {
  const name = ref.unit.identifier(ref.call.callee);
  const dispatcher = dispatchers.find(({ method }) => method === name);
  const topic = dispatcher && topicOf(argument(program, ref, 0));
  if (dispatcher === undefined || topic === undefined) return [];
  const home = program.binder.packageOf(ref.unit.path);
  // Another service of the repository may use the same name.
  return handlersOf(program, dispatcher)
    .filter((one) => one.topic === topic && (typeof topic !== 'string' || program.binder.packageOf(one.fn.unit.path) === home))
    .map(({ fn }) => fn);
}

function topicOf(value: Abstract | undefined): unknown {
  if (value?.is === 'constant') return value.value;
  return value?.is === 'class' || value?.is === 'instance' ? value.unit.class(value.class) : undefined;
}

const handlersOf = defineQuery(
  (program: Program, dispatcher: Dispatcher): readonly Handler[] => {
    return allUnits(program).flatMap((unit) =>
      unit.facts.classes.flatMap(({ methods, decorators }) =>
        methods.flatMap(({ name, function: id }) => {
          const marks = dispatcher.runs === undefined ? unit.function(id)?.decorators : name === dispatcher.runs ? decorators : undefined;
          return (marks ?? []).flatMap((mark) => marked(program, dispatcher, unit, id, mark));
        }),
      ),
    );
  },
  { initial: [] },
);

/** The handler that a decorator registers. A decorator with options is skipped, because they may defer the handler. */
function marked(program: Program, dispatcher: Dispatcher, unit: FileUnit, id: FunctionId, decorator: ValueId): readonly Handler[] {
  const call = unit.callOf(decorator);
  if (call?.arguments.length !== 1 || !dispatcher.decorators.includes(exportNamed(unit, call.callee, dispatcher.package) ?? '')) return [];
  return [{ topic: topicOf(argument(program, { unit, call }, 0)), fn: { is: 'function', unit, function: id } }];
}
