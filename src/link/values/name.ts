/** Renders callees and values as short names, for messages and name heuristics. */
import type { CallEvent, Value, ValueId } from '../../extract/file-facts.ts';
import { tokenise } from '../heuristics/tokenise.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { variableNamesOf } from './words.ts';

/** The approximate source text of the callee, for a message: `axios.post`, `new Redis`, `this.http.get`. */
export function calleeText(unit: FileUnit, call: CallEvent): string {
  const callee = unit.callee(call);
  const parent = callee?.kind === 'super' ? unit.class(callee.class)?.extends : undefined;
  if (parent !== undefined) return `super(…) of ${nameOf(unit, parent, 0)}`;
  const written = nameOf(unit, call.callee, 0);
  // `(customFetch ?? fetch)(url)` is named after its fallback, `fetch`.
  const name = written === '…' && callee?.kind === 'choice' ? nameOf(unit, callee.options[1], 0) : written;
  return call.construct ? `new ${name}` : name;
}

/** The approximate source text of a value, for a message: `order.lines`. For a member of an unnamed object, only the property name. */
export function valueName(unit: FileUnit, id: ValueId): string {
  return nameOf(unit, id, 0).replace(/^…\./, '');
}

function nameOf(unit: FileUnit, id: ValueId, depth: number): string {
  const value = unit.value(id);
  if (value === undefined || depth > limits.values.nameDepth) return '…';
  const element =
    value.kind === 'member' && typeof value.property === 'string' && /^\d+$/.test(value.property) ? bindingName(unit, id) : undefined;
  if (element !== undefined) return element;
  if (value.kind === 'member' && typeof value.property === 'string' && isDestructuredImport(unit, id, value.object))
    return value.property === 'default' ? (bindingName(unit, id) ?? '…') : value.property;
  if (value.kind !== 'member') return intrinsicName(unit, value) ?? bindingName(unit, id) ?? derivedName(unit, value, depth);
  const object = nameOf(unit, value.object, depth + 1);
  if (typeof value.property !== 'string') return `${object}.[…]`;
  // In `({ fetch }) => fetch(url)`, the parameter has no name of its own.
  const isDestructured = object === '…' && unit.value(value.object)?.kind === 'parameter';
  return isDestructured ? value.property : `${object}.${value.property}`;
}

/** `const { db } = await import('./db')` is named like `import { db } from './db'`. */
function isDestructuredImport(unit: FileUnit, member: ValueId, object: ValueId): boolean {
  return unit.value(object)?.kind === 'module' && bindingName(unit, object) === undefined && bindingName(unit, member) !== undefined;
}

/** The name that the value itself carries, as a variable, import or named function does. Undefined for a compound expression. */
function intrinsicName(unit: FileUnit, value: Value): string | undefined {
  switch (value.kind) {
    case 'global':
      return value.name;
    case 'import':
      return value.name === 'default' || value.name === '*' ? undefined : value.name;
    case 'this':
    case 'super':
      return value.kind;
    case 'variable':
    case 'merge':
      return unit.binding(value.binding)?.name;
    case 'parameter':
      return unit.function(value.function)?.parameters[value.index]?.name;
    case 'function':
      return unit.function(value.function)?.name;
    case 'class':
      return unit.class(value.class)?.name;
    default:
      return undefined;
  }
}

function derivedName(unit: FileUnit, value: Value, depth: number): string {
  if (value.kind === 'awaited') return nameOf(unit, value.value, depth + 1);
  if (value.kind === 'import' || value.kind === 'module') return moduleBaseName(value.specifier);
  const call = value.kind === 'result' ? unit.call(value.call) : undefined;
  return call === undefined ? '…' : `${nameOf(unit, call.callee, depth + 1)}()`;
}

function bindingName(unit: FileUnit, id: ValueId): string | undefined {
  return variableNamesOf(unit, id)[0];
}

export function moduleBaseName(specifier: string): string {
  return (
    specifier
      .replace(/\.[cm]?[jt]sx?$/, '')
      .split('/')
      .filter((part) => part !== 'index')
      .at(-1) ?? specifier
  );
}

const SCALAR_WORDS = new Set([
  'url',
  'uri',
  'dsn',
  'host',
  'hostname',
  'port',
  'address',
  'endpoint',
  'origin',
  'path',
  'key',
  'secret',
  'token',
  'password',
  'username',
  'name',
  'id',
  'string',
  'region',
  'version',
  'email',
  'credential',
]);

/** Whether the value is named like a string or a number: `config.redisUrl`, `API_KEY`. */
export function isNamedAsScalar(unit: FileUnit, id: ValueId): boolean {
  const written = nameOf(unit, id, 0).split('.').at(-1) ?? '';
  const last = tokenise(written).at(-1);
  return last !== undefined && SCALAR_WORDS.has(last);
}

/** The last segment of a dotted path: `lockedAt` for `status.lockedAt`. */
export function lastSegment(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}
