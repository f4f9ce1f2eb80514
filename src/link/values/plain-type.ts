/** Recognises values that cannot be options objects by their annotations: strings, numbers, URLs and functions. */
import type { TypeFacts } from '../../extract/file-facts.ts';
import { FUNCTION_PARAMETER } from '../heuristics/parameter-roles.ts';
import { isPromiseClass } from '../ir/promise.ts';
import type { FileUnit } from '../ir/unit.ts';
import type { ParameterValue } from './abstract.ts';
import type { Program } from './program.ts';
import { typedValue } from './typed.ts';

const plainGlobals = new Set([
  'URL',
  'URLSearchParams',
  'Buffer',
  'Uint8Array',
  'ArrayBuffer',
  'Blob',
  'FormData',
  'Date',
  'RegExp',
  'Function',
  'String',
  'Number',
  'Map',
  'Set',
]);
const plainWord = /^(?:string|number|boolean|bigint|symbol|null|undefined|void|never|true|false|-?\d[\d_.]*|(['"`]).*)$/s;

/** Whether the parameter, or its selected member, cannot hold options, because of its type or because it is a callback. */
export function isPlainParameter(program: Program, value: ParameterValue): boolean {
  const { unit } = value;
  const parameter = unit.function(value.function)?.parameters[value.index];
  let type = parameter?.type;
  if (
    type === undefined &&
    value.path.length === 0 &&
    (FUNCTION_PARAMETER.test(parameter?.name ?? '') || isPromiseExecutorParameter(value))
  )
    return true;
  let at = unit;
  for (const step of value.path) {
    const found = type && memberType(program, at, type, step);
    if (found === undefined) return false;
    ({ unit: at, type } = found);
  }
  return type !== undefined && isPlain(at, type);
}

/** Whether the parameter belongs to a promise executor: `done` in `new Promise((done) => https.get(url, done))`. */
function isPromiseExecutorParameter({ unit, function: id }: ParameterValue): boolean {
  const call = unit.passedTo(id)?.call;
  const callee = call?.construct === true ? unit.callee(call) : undefined;
  return isPromiseClass(callee);
}

function isPlain(unit: FileUnit, type: TypeFacts): boolean {
  if (type.array) return true;
  if (type.members.length > 0) return false;
  const names = type.references.map((id) => unit.value(id));
  if (!names.every((name) => name?.kind === 'global' && plainGlobals.has(name.name))) return false;
  // Other named types were ruled out above, so a type that starts with a parenthesis is taken to be a function type.
  return type.text.startsWith('(') || type.text.split('|').every((part) => isPlainText(part.trim()));
}

function isPlainText(text: string): boolean {
  return text === '' || plainWord.test(text) || plainGlobals.has(text.replace(/<.*/s, ''));
}

interface TypeIn {
  readonly unit: FileUnit;
  readonly type: TypeFacts;
}

function memberType(program: Program, unit: FileUnit, type: TypeFacts, name: string): TypeIn | undefined {
  const own = type.members.find((member) => member.name === name)?.type;
  if (own !== undefined) return { unit, type: own };
  const named = typedValue(program, unit, type);
  if (named?.is !== 'interface') return undefined;
  const declared = named.unit.facts.interfaces.find((one) => one.name === named.name)?.members.find((member) => member.name === name)?.type;
  return declared && { unit: named.unit, type: declared };
}
