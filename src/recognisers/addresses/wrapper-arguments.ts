/** Arguments of project functions that become the address of a remote call: `createClient({ baseUrl })`. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { POSSIBLE_ADDRESS_OPTION } from '../../link/heuristics/index.ts';
import {
  argumentIds,
  callsWithin,
  literalProperties,
  type FileUnit,
  type FunctionId,
  type Value,
  type ValueId,
} from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { callees, type CallRef, type Program } from '../../link/values/index.ts';

/** A parameter, or a member of it. */
interface AddressParameter {
  readonly index: number;
  readonly member?: string;
}

/** Whether the call is a request, creates a client, or sets options that a client inherits: `got.extend({ prefixUrl })`. */
export function takesAddress(program: Program, ref: CallRef): boolean {
  return callees(program, ref).some((callee) => {
    if (callee.is !== 'operation') return false;
    const { operation } = callee;
    return operation.is === 'remote-call' || operation.is === 'client' || (operation.is === 'value' && operation.inherits === true);
  });
}

/** Whether the argument is data and not an address: an HTTP body, or any argument of a client that is neither HTTP nor RPC. */
export function isPayloadArgument(program: Program, ref: CallRef, index: number): boolean {
  return callees(program, ref).every((callee) => {
    if (callee.is !== 'operation' || callee.operation.is !== 'remote-call') return false;
    const { operation, library } = callee;
    if (library.category === 'http') return operation.body === index;
    return callee.on !== undefined && library.category !== 'rpc';
  });
}

export function wrapperAddressArguments(program: Program, { unit, call }: CallRef): readonly ValueId[] {
  return callees(program, { unit, call }).flatMap((callee) => {
    if (callee.is !== 'function') return [];
    return addressParameters(program, callee.fn.unit, callee.fn.function).flatMap(({ index, member }) => {
      const argument = call.arguments.slice(0, index + 1).some(({ spread }) => spread) ? undefined : call.arguments[index];
      return argument === undefined ? [] : argumentValues(unit, argument.value, member);
    });
  });
}

function argumentValues(unit: FileUnit, id: ValueId, member: string | undefined): readonly ValueId[] {
  if (member === undefined) return unit.value(id)?.kind === 'object' ? [] : [id];
  return literalProperties(unit, id).flatMap(({ key, value }) => (key === member ? [value] : []));
}

/** The parameters that reach the address of a request or client, directly or through other project functions. */
const addressParameters = defineQuery(
  (program: Program, unit: FileUnit, id: FunctionId): readonly AddressParameter[] => {
    const addresses = callsWithin(unit, id).flatMap((call) => {
      return takesAddress(program, { unit, call }) ? argumentIds(call) : wrapperAddressArguments(program, { unit, call });
    });
    const { values } = sourcesOf(unit, addresses, { edges: ['choice', 'default'], follow: hostParts });
    return distinctParameters(values.flatMap((value) => asParameter(unit, id, value) ?? []));
  },
  { key: (_program, unit, id) => unit.function(id) ?? unit, initial: [] },
);

/** Without deduplication, mutually recursive functions would grow the list in every round of the fixed-point iteration. */
function distinctParameters(all: readonly AddressParameter[]): readonly AddressParameter[] {
  return all.length < 2 ? all : [...new Map(all.map((one) => [`${String(one.index)} ${one.member ?? ''}`, one])).values()];
}

/** The operands that may hold the host: the start of a text, or an option that is named like an address. */
function hostParts(value: Value): readonly ValueId[] | undefined {
  switch (value.kind) {
    case 'template':
      return value.quasis[0] === '' || /^[a-z]+:\/\/$/.test(value.quasis[0] ?? '') ? value.parts.slice(0, 1) : [];
    case 'binary':
      return value.operator === '+' ? [value.left] : [];
    case 'object':
      return value.members.flatMap((one) => (one.kind === 'property' && POSSIBLE_ADDRESS_OPTION.test(one.key) ? [one.value] : []));
    default:
      return undefined;
  }
}

function asParameter(unit: FileUnit, fn: FunctionId, value: Value): AddressParameter | undefined {
  const parameter = value.kind === 'member' ? unit.value(value.object) : value;
  if (parameter?.kind !== 'parameter' || parameter.function !== fn) return undefined;
  if (value.kind !== 'member') return { index: parameter.index };
  return typeof value.property === 'string' ? { index: parameter.index, member: value.property } : undefined;
}
