/** Finds hard-coded addresses of other services. */
import { callsTo } from '../../link/callgraph/index.ts';
import { search } from '../../link/dataflow/index.ts';
import { literalAt, locate, OBJECT, operands, type CallEvent, type FileUnit, type Value, type ValueId } from '../../link/ir/index.ts';
import type { AddressLiteral } from '../../link/program-facts.ts';
import { EVIDENCE, inProduction, runsWhenDeployed, type Program } from '../../link/values/index.ts';
import { classify, type ParsedAddress } from './classify.ts';
import { isPayloadArgument, takesAddress, wrapperAddressArguments } from './wrapper-arguments.ts';

export function addressesOf(program: Program, unit: FileUnit): readonly AddressLiteral[] {
  if (unit.facts.addressLiterals.length === 0) return [];
  const dialled = remoteCallLiterals(program, unit);
  return unit.facts.addressLiterals.flatMap((id) => {
    const value = unit.value(id);
    const address = value === undefined ? undefined : classify(textOf(unit, id));
    if (value === undefined || address === undefined) return [];
    const use = dialled.get(id);
    const found = { location: locate(unit, value.span), text: address.text, form: address.form, verdict: verdict(address, use) };
    return [found.verdict === 'env-fallback' && use?.development === true ? { ...found, developmentOnly: true } : found];
  });
}

function verdict(address: ParsedAddress, use: Use | undefined): AddressLiteral['verdict'] {
  if (address.verdict !== undefined) return address.verdict;
  if (use === undefined) return 'unknown';
  if (use.isPayload && isAmbiguousName(address)) return 'not-an-address';
  return use.fallback ? 'env-fallback' : 'hardcoded';
}

/** Text such as `postgres:16` or `user:100` may be a host and port, but also an image, a key or a topic. */
function isAmbiguousName({ text }: ParsedAddress): boolean {
  return !text.includes('://') && !text.includes('.');
}

function textOf(unit: FileUnit, id: ValueId): string {
  const value = unit.value(id);
  if (value?.kind === 'constant') return String(value.value);
  return value?.kind === 'template' ? value.quasis.join('') : '';
}

interface Use {
  /** The literal is a fallback for a missing environment variable or option, or is otherwise only one of several alternatives. */
  readonly fallback: boolean;
  /** The literal is reached only after a condition has ruled out production. */
  readonly development: boolean;
  /** The literal is request data, not the target: `docker.pull('postgres:16')`, `{ attributesToSnippet: ['content:50'] }`. */
  readonly isPayload: boolean;
}

const directUse: Use = { fallback: false, development: false, isPayload: false };
const fallbackUse: Use = { ...directUse, fallback: true };

/** The literals that flow into the arguments of a remote call or client, at any depth, and how each is used. */
export function remoteCallLiterals(program: Program, unit: FileUnit): ReadonlyMap<ValueId, Use> {
  const found = new Map<ValueId, Use>();
  for (const call of callsTo(program, unit, 'operation')) {
    if (!takesAddress(program, { unit, call })) continue;
    for (const [index, { value }] of call.arguments.entries())
      recordLiterals(
        program,
        unit,
        value,
        { ...useAt(program, unit, call), isPayload: isPayloadArgument(program, { unit, call }, index) },
        found,
      );
  }
  for (const call of callsTo(program, unit, 'function')) {
    for (const value of wrapperAddressArguments(program, { unit, call }))
      recordLiterals(program, unit, value, useAt(program, unit, call), found);
  }
  return found;
}

const useAt = (program: Program, unit: FileUnit, call: CallEvent): Use =>
  runsWhenDeployed(program, unit, call, EVIDENCE.stageName) ? directUse : { ...fallbackUse, development: true };

/** Adds the literals that flow into an argument. A property of their use holds only if it holds on every path. */
function recordLiterals(program: Program, unit: FileUnit, argument: ValueId, start: Use, found: Map<ValueId, Use>): void {
  const { visited } = search<ValueWithUse>([{ id: argument, use: start }], {
    key: ({ id, use }) => [id, use.fallback, use.development].join(),
    next: ({ id, use }) =>
      nextValues(program, unit, id).map((next) => ({
        id: next.id,
        use: { ...use, fallback: use.fallback || next.use.fallback, development: use.development || next.use.development },
      })),
  });
  for (const { id, use } of visited) {
    const kind = unit.value(id)?.kind;
    if (kind !== 'constant' && kind !== 'template') continue;
    const known = found.get(id) ?? use;
    found.set(id, {
      fallback: use.fallback && known.fallback,
      development: use.development && known.development,
      isPayload: use.isPayload && known.isPayload,
    });
  }
}

interface ValueWithUse {
  readonly id: ValueId;
  readonly use: Use;
}

function nextValues(program: Program, unit: FileUnit, id: ValueId): readonly ValueWithUse[] {
  const value = unit.value(id);
  if (value === undefined) return [];
  switch (value.kind) {
    case 'choice':
      return choiceAlternatives(program, unit, value);
    case 'default':
      return [
        { id: value.value, use: directUse },
        { id: value.fallback, use: fallbackUse },
      ];
    case 'merge':
      return withUse(value.values, fallbackUse);
    case 'member':
      return withUse(memberValues(unit, value.object, value.property), directUse);
    default:
      return withUse(operands(unit.facts, value, [...OBJECT, 'array', 'template', 'binary']), directUse);
  }
}

function withUse(ids: readonly ValueId[], use: Use): readonly ValueWithUse[] {
  return ids.map((id) => ({ id, use }));
}

/** The alternatives of a choice, which count as fallbacks. If the test checks for production, the production arm is not a fallback. */
function choiceAlternatives(program: Program, unit: FileUnit, value: Extract<Value, { kind: 'choice' }>): readonly ValueWithUse[] {
  const [first] = value.options;
  // In `'10.0.0.1' || process.env.HOST` the variable is never read.
  if ((value.operator === '||' || value.operator === '??') && literalAt(unit, first)) return withUse([first], directUse);
  const truth = value.test === undefined ? undefined : inProduction(program, unit, value.test, EVIDENCE.stageName);
  if (truth === undefined) return withUse(value.options, fallbackUse);
  return value.options.map((id, index) => ({ id, use: (index === 0) === truth ? directUse : { ...fallbackUse, development: true } }));
}

/** The values of a property of an object literal, or of a field of `this`. */
function memberValues(unit: FileUnit, object: ValueId, property: string | ValueId): readonly ValueId[] {
  const value = unit.value(object);
  if (value?.kind === 'object')
    return value.members.flatMap((member) => (member.kind === 'property' && member.key === property ? [member.value] : []));
  if (value?.kind !== 'this' || value.class === undefined) return [];
  return fieldValues(unit, value.class, property);
}

function fieldValues(unit: FileUnit, owner: number, name: string | ValueId): readonly ValueId[] {
  const field = unit.class(owner)?.fields.find((one) => one.name === name);
  if (field === undefined) return [];
  return [...(field.initialiser === undefined ? [] : [field.initialiser]), ...field.writes.map((write) => write.value)];
}
