/** Uses function types to infer the parameters of unannotated functions and the results of functions that have no body. */
import type { FunctionId, TypeFacts } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import type { Abstract, CallRef } from './abstract.ts';
import { annotationsIn, containingObjectOf } from './annotations.ts';
import { calleeOf } from './callee.ts';
import type { Program } from './program.ts';
import { declarationOf, typedValue } from './typed.ts';

/** A type annotation, with the file in which its names are resolved. */
interface TypeInFile {
  readonly unit: FileUnit;
  readonly type: TypeFacts | undefined;
}

/**
 * Infers a parameter's type from the function's context: `tx` in `inTransaction(async (tx) => …)`, `const save: Work = async (tx) => …` and
 * `const job: Job = { run(tx) { … } }`.
 */
export function contextualParameter(program: Program, unit: FileUnit, id: FunctionId, index: number): Abstract | undefined {
  const signature = signatureOf(program, expectedFunctionType(program, unit, id));
  const type = signature?.type?.parameters?.[index];
  return signature && type && typedValue(program, signature.unit, type);
}

function expectedFunctionType(program: Program, unit: FileUnit, id: FunctionId): TypeInFile | undefined {
  const passed = unit.passedTo(id);
  if (passed !== undefined) {
    const callee = calleeOf(program, { unit, call: passed.call });
    return callee.is === 'function' ? parameterOf(callee.fn, passed.position) : undefined;
  }
  const value = unit.function(id)?.value ?? -1;
  const annotations = annotationsIn(unit);
  const holder = annotations.has(value) ? undefined : containingObjectOf(unit, value);
  if (holder === undefined) return { unit, type: annotations.get(value) };
  const around = annotations.get(holder.object);
  return around && memberOf(typedValue(program, unit, around), holder.key);
}

/**
 * The result of calling a function that is known only by its type: `constructor(private readonly db: () => Knex)`,
 * `interface Apis { of(chain: string): Api }`.
 */
export function signatureResult(program: Program, ref: CallRef): Abstract | undefined {
  const signature = signatureOf(program, calledType(program, ref));
  const type = signature?.type?.returns;
  return signature && type && typedValue(program, signature.unit, type);
}

function calledType(program: Program, { unit, call, frame }: CallRef): TypeInFile | undefined {
  const called = program.evaluate({ unit, id: call.callee, frame });
  if (called.is === 'parameter' && called.path.length === 0) return parameterOf(called, called.index);
  const callee = unit.callee(call);
  if (callee?.kind !== 'member' || typeof callee.property !== 'string') return undefined;
  const object = program.evaluate({ unit, id: callee.object, frame });
  return memberOf(object.is === 'parameter' || object.is === 'unknown' ? object.type : object, callee.property);
}

function parameterOf({ unit, function: id }: { readonly unit: FileUnit; readonly function: FunctionId }, index: number): TypeInFile {
  return { unit, type: unit.function(id)?.parameters[index]?.type };
}

function memberOf(shape: Abstract | undefined, name: string): TypeInFile | undefined {
  if (shape?.is !== 'interface' && shape?.is !== 'typed') return undefined;
  const declared = shape.is === 'typed' ? shape.type : declarationOf(shape);
  return { unit: shape.unit, type: declared?.members.find((one) => one.name === name)?.type };
}

/** Resolves a type alias to the function type that it names. An inline function type is returned unchanged. */
function signatureOf(program: Program, written: TypeInFile | undefined): TypeInFile | undefined {
  if (written?.type === undefined || written.type.returns !== undefined) return written;
  const alias = typedValue(program, written.unit, written.type);
  return alias?.is === 'interface' ? { unit: alias.unit, type: declarationOf(alias)?.extends[0] } : undefined;
}
