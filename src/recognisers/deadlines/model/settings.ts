/** Recognises values that come from a setting: a member of an object that some code writes. Its written value is only a default. */
import { flowsFromRef } from '../../../link/dataflow/index.ts';
import { ALIAS, argumentId, literalProperties, OPERATOR, type Value, type ValueId } from '../../../link/ir/index.ts';
import { argumentRef, importedExpression, knownPrefix, laterWritesTo, ownersIn } from '../../../link/values/index.ts';
import type { CallRef, Program, Ref } from '../../../link/values/index.ts';

/** `/orders`, `api/` or `http://localhost:`, after which no text changes the host. */
const PAST_HOST = /^(?:\/(?!\/)|[\w.-]+\/|(?:\w+:)?\/\/[^/]+[:/])/;

/** `${settings.bank.url}/pay`, but not `http://localhost:${settings.port}`. */
export function hostIsSetting(program: Program, ref: CallRef, position: number): boolean {
  const address = argumentRef(ref, position);
  return address !== undefined && address !== 'spread' && readsSetting(program, address);
}

export function readsSetting(program: Program, start: Ref): boolean {
  return hostComesFrom(program, start, (ref) => isSetting(program, ref));
}

/** In an address, only the parts that decide its host count. */
export function hostComesFrom(program: Program, start: Ref, matches: (ref: Ref) => boolean): boolean {
  return flowsFromRef(start, {
    edges: [...ALIAS, ...OPERATOR],
    program,
    across: ['passed', 'returned-unbound'],
    follow: (value, ref) => originsOf(program, value, ref),
    matches: (_value, ref) => matches(ref),
  }).found;
}

/** A write to `settings.bank` also changes `settings.bank.url`. */
function isSetting(program: Program, ref: Ref): boolean {
  const value = ref.unit.value(ref.id);
  if (value?.kind !== 'member') return false;
  return laterWritesTo(program, ref).some(({ owner }) => owner.is === 'object') || isSetting(program, { ...ref, id: value.object });
}

function originsOf(program: Program, value: Value, ref: Ref): readonly Ref[] | undefined {
  switch (value.kind) {
    case 'template':
      return hostParts(program, ref, value.parts, value.quasis);
    case 'binary':
      return value.operator === '+' ? hostParts(program, ref, [value.left, value.right], []) : undefined;
    case 'result': {
      const address = encodedAddress(ref);
      return address && [address];
    }
    case 'import':
      return [importedExpression(program, ref) ?? []].flat();
    case 'object':
      return propertyOf(ref, 'url');
    case 'member':
      return ownersIn(program.evaluate({ ...ref, id: value.object })).flatMap((owner) =>
        owner.is === 'object' ? propertyOf(owner.ref, value.property) : [],
      );
    default:
      return undefined;
  }
}

/** The argument of `encodeURI(address)`, which keeps the host. */
export function encodedAddress(ref: Ref): Ref | undefined {
  const call = ref.unit.callOf(ref.id);
  const callee = ref.unit.callee(call);
  const id = callee?.kind === 'global' && callee.name === 'encodeURI' ? argumentId(call, 0) : undefined;
  return id === undefined ? undefined : { ...ref, id };
}

function propertyOf(object: Ref, name: string | ValueId): readonly Ref[] {
  return literalProperties(object.unit, object.id).flatMap(({ key, value: id }) => (key === name ? [{ ...object, id }] : []));
}

function hostParts(program: Program, ref: Ref, parts: readonly ValueId[], texts: readonly string[]): readonly Ref[] {
  const found: Ref[] = [];
  let text = '';
  for (const [index, id] of parts.entries()) {
    text += texts[index] ?? '';
    if (PAST_HOST.test(text)) break;
    found.push({ ...ref, id });
    text += knownPrefix(program, program.evaluate({ ...ref, id }));
  }
  return found;
}
