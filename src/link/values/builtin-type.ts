/** Recognises parameters that are annotated with a built-in type. */
import type { ParameterValue } from './abstract.ts';

const BUILTIN_TYPE = /^(?:string|number|bigint|boolean|(?:readonly )?\w+\[\])$/;

/** Whether the parameter has a type such as `string` or `Order[]`, so that its methods are built in. */
export function hasBuiltinType({ unit, function: id, index }: ParameterValue): boolean {
  const parameter = unit.function(id)?.parameters[index];
  return parameter?.rest === false && BUILTIN_TYPE.test(parameter.type?.text ?? '');
}
