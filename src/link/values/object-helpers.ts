/** Evaluates the object helpers of lodash and similar packages (`omit`, `pick`, `merge`), which are often applied to options. */
import { objectHelpers } from '../../catalog/index.ts';
import type { Abstract, CallRef } from './abstract.ts';
import { argument, argumentsFrom } from './arguments.ts';
import type { Program } from './program.ts';

const { packages, single } = objectHelpers;

/** The result of a call to an object helper. Undefined if the callee is not one. */
export function objectHelperResult(program: Program, ref: CallRef): Abstract | undefined {
  switch (objectHelperName(program, ref)) {
    case 'omit':
    case 'pick':
      return { is: 'object', ref: { unit: ref.unit, id: ref.call.result, frame: ref.frame } };
    case 'assign':
    case 'extend':
    case 'merge':
      return { is: 'merged', parts: argumentsFrom(program, ref, 0) };
    case 'defaults':
      return { is: 'merged', parts: [...argumentsFrom(program, ref, 0)].reverse() };
    case 'clone':
    case 'cloneDeep':
      return argument(program, ref, 0);
    default:
      return undefined;
  }
}

/**
 * The source object from which `pick` or `omit` copies the property `name`, or 'left' if the helper leaves that property out. Undefined for
 * any other call, or if the keys are not constants.
 */
export function pickedSource(program: Program, ref: CallRef, name: string): Abstract | 'left' | undefined {
  const keys = selectedKeys(program, ref);
  const kept = objectHelperName(program, ref);
  if (keys === undefined || (kept !== 'omit' && kept !== 'pick')) return undefined;
  return keys.includes(name) === (kept === 'pick') ? argument(program, ref, 0) : 'left';
}

/** `merge` for lodash's `merge`, however it is imported. */
function objectHelperName(program: Program, { unit, call, frame }: CallRef): string | undefined {
  const callee = unit.callee(call);
  if (callee?.kind === 'import') return packages.test(callee.specifier) ? callee.name : single.exec(callee.specifier)?.[1];
  if (callee?.kind === 'module') return single.exec(callee.specifier)?.[1];
  if (callee?.kind !== 'member' || typeof callee.property !== 'string') return undefined;
  const object = program.evaluate({ unit, id: callee.object, frame });
  const isHelpers =
    object.is === 'library'
      ? object.library.packages.some((name) => packages.test(name))
      : object.is === 'external' && packages.test(object.package);
  return isHelpers ? callee.property : undefined;
}

/** The keys in `omit(options, ['a', 'b'])` or `omit(options, 'a', 'b')`. Undefined unless all are constant strings. */
function selectedKeys(program: Program, ref: CallRef): readonly string[] | undefined {
  const given = argumentsFrom(program, ref, 1);
  const texts = given.flatMap((one) => {
    const array = one.is === 'array' ? one.ref.unit.value(one.ref.id) : undefined;
    if (one.is === 'array' && array?.kind === 'array')
      return array.elements.map(({ value }) => program.evaluate({ ...one.ref, id: value }));
    return [one];
  });
  const known = texts.flatMap((one) => (one.is === 'constant' && typeof one.value === 'string' ? [one.value] : []));
  return known.length === texts.length ? known : undefined;
}
